#!/bin/sh
set -eu

echo "${HSM_CA:?}" > /opt/cloudhsm/etc/customerCA.crt
# The tool gets the current addresses of the HSMs from DescribeClusters.
/opt/cloudhsm/bin/configure-pkcs11 --cluster-id "${HSM_CLUSTER_ID:?}"
exec node /app/src/main.ts
