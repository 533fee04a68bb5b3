import hashlib
import os
import time

import pytest

pytestmark = pytest.mark.skipif(
    "not config.getoption('hsmlab', False)",
    reason="needs hsmlab: run this file with pytest --hsmlab",
)

ATTEMPTS = 3


# Replace this function with your own code.
def sign_order(key, order):  # pragma: no cover
    import pkcs11  # A run that skips this file may not have the binding.

    for attempt in range(1, ATTEMPTS + 1):
        try:
            return key.sign(order, mechanism=pkcs11.Mechanism.SHA256_RSA_PKCS)
        except pkcs11.DeviceError:
            if attempt == ATTEMPTS:
                raise
            time.sleep(0.1 * attempt)


def test_signing_survives_a_failed_call(hsmlab, request):  # pragma: no cover
    import pkcs11

    library = pkcs11.lib(os.environ["HSMLAB_PKCS11_MODULE"])  # On AWS: /opt/cloudhsm/lib/libcloudhsm_pkcs11.so
    session = library.get_slots()[0].get_token().open(rw=True, user_pin="user1:password1")
    request.addfinalizer(session.close)
    public, private = session.generate_keypair(pkcs11.KeyType.RSA, 2048)
    modulus = public[pkcs11.Attribute.MODULUS]
    # CloudHSM's library returns this error when an HSM fails during a call.
    hsmlab.inject("call", function="C_Sign", error="CKR_DEVICE_ERROR", times=1)
    signature = sign_order(private, b"an order")
    # The public RSA operation recovers the digest, without the HSM.
    padded = pow(int.from_bytes(signature, "big"), 65537, int.from_bytes(modulus, "big"))
    assert padded.to_bytes(256, "big").endswith(hashlib.sha256(b"an order").digest())
