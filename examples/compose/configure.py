"""Writes the client's settings file, with the HSM addresses in the arguments, or else with the current ones of the first cluster.

It stands for `configure-pkcs11 -a` and `configure-pkcs11 --cluster-id`, whose versions in hsmlab's client need Node.
"""

import json
import subprocess
import sys
from os import environ


def current_addresses():
    request = [
        *("curl", "--silent", "--show-error", "--fail", "--max-time", "10", "--retry", "5", "--data", "{}"),
        *("--aws-sigv4", f"aws:amz:{environ['AWS_REGION']}:cloudhsm"),
        *("--user", f"{environ['AWS_ACCESS_KEY_ID']}:{environ['AWS_SECRET_ACCESS_KEY']}"),
        *("--header", "Content-Type: application/x-amz-json-1.1"),
        *("--header", "X-Amz-Target: BaldrApiService.DescribeClusters"),
        environ["AWS_ENDPOINT_URL"],
    ]
    response = subprocess.run(request, stdout=subprocess.PIPE, check=False)
    if response.returncode != 0:
        sys.exit("DescribeClusters has failed")
    return [hsm["EniIp"] for hsm in json.loads(response.stdout)["Clusters"][0]["Hsms"]]


servers = [{"hostname": address, "port": 2223, "enable": True} for address in sys.argv[1:] or current_addresses()]
cluster = {"hsm_ca_file": "/opt/cloudhsm/etc/customerCA.crt", "servers": servers}
with open(environ["CLOUDHSM_CONFIG_FILENAME"], "w") as file:
    json.dump({"clusters": [{"type": "hsm1", "cluster": cluster}], "logging": {"log_type": "term"}}, file)
