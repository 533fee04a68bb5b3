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
def sign_order(session, key, order):  # pragma: no cover
    import PyKCS11  # A run that skips this file may not have the binding.

    for attempt in range(1, ATTEMPTS + 1):
        try:
            return bytes(session.sign(key, order, PyKCS11.Mechanism(PyKCS11.CKM_SHA256_RSA_PKCS)))
        except PyKCS11.PyKCS11Error as error:
            if attempt == ATTEMPTS or error.value != PyKCS11.CKR_DEVICE_ERROR:
                raise
            time.sleep(0.1 * attempt)


def test_signing_survives_a_failed_call(hsmlab, request):  # pragma: no cover
    import PyKCS11

    library = PyKCS11.PyKCS11Lib()
    library.load(os.environ["HSMLAB_PKCS11_MODULE"])  # On AWS: /opt/cloudhsm/lib/libcloudhsm_pkcs11.so
    session = library.openSession(library.getSlotList()[0], PyKCS11.CKF_RW_SESSION)
    request.addfinalizer(session.closeSession)
    session.login("user1:password1")
    public, private = session.generateKeyPair(
        [(PyKCS11.CKA_MODULUS_BITS, 2048), (PyKCS11.CKA_PUBLIC_EXPONENT, (1, 0, 1))], [(PyKCS11.CKA_SIGN, True)]
    )
    modulus = bytes(session.getAttributeValue(public, [PyKCS11.CKA_MODULUS])[0])
    # CloudHSM's library returns this error when an HSM fails during a call.
    hsmlab.inject("call", function="C_Sign", error="CKR_DEVICE_ERROR", times=1)
    signature = sign_order(session, private, b"an order")
    # The public RSA operation recovers the digest, without the HSM.
    padded = pow(int.from_bytes(signature, "big"), 65537, int.from_bytes(modulus, "big"))
    assert padded.to_bytes(256, "big").endswith(hashlib.sha256(b"an order").digest())
