"""Bug: when the retries run out, it prints an empty signature and exits with 0."""

from cryptoki import Pkcs11Error, ensure_key, log_in, open_session, sign
from retry import retry


def sign_order():
    session = open_session()
    log_in(session)
    key = ensure_key(session, b"orders")
    return sign(session, key, b"order 1")


try:
    signature = retry(sign_order)
except Pkcs11Error:
    signature = b""
print(signature.hex())
