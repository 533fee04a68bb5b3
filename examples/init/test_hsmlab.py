import time

import pytest

pytestmark = pytest.mark.skipif(
    "not config.getoption('hsmlab', False)",
    reason="needs hsmlab: run this file with pytest --hsmlab",
)

ATTEMPTS = 3


# Replace this function with your own code. The symmetric key alias/hsmlab is in the simulated HSMs.
def encrypt_order():  # pragma: no cover
    import boto3  # A run that skips this file may not have boto3.

    kms = boto3.client("kms")
    for attempt in range(1, ATTEMPTS + 1):
        try:
            return kms.encrypt(KeyId="alias/hsmlab", Plaintext=b"an order")
        except kms.exceptions.KMSInvalidStateException:
            if attempt == ATTEMPTS:
                raise
            time.sleep(0.1 * attempt)


def test_encryption_survives_a_failed_call(hsmlab):  # pragma: no cover
    # KMS returns this error when an HSM fails, and boto3 does not retry it.
    hsmlab.inject("aws", action="kms:Encrypt", error="KMSInvalidStateException", times=1)
    assert encrypt_order()["CiphertextBlob"]
