#!/bin/sh
# Writes the time of its start to a file and to an object, and then runs a program.
date +%s%N >"${HSMLAB_DATA:?}/last-start"
curl -sf --noproxy '*' --aws-sigv4 aws:amz:us-east-1:s3 -u test:test -H 'X-Amz-Content-Sha256: UNSIGNED-PAYLOAD' \
  -H 'Content-Type: text/plain' -X PUT -d "$(date +%s%N)" "${AWS_ENDPOINT_URL:?}/app/last-start" || exit
exec "$@"
