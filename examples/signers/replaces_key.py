"""Bug: it takes a failed search for a missing key, removes what is left of that key, and generates a new one."""

from cryptoki import Pkcs11Error, call, find_key, log_in, make_key, open_session, sign
from retry import retry


def usable_key(session):
    try:
        return find_key(session, b"orders")
    except Pkcs11Error:
        return None


def sign_order():
    session = open_session()
    log_in(session)
    key = usable_key(session)
    if key is None:
        while leftover := find_key(session, b"orders"):
            call("C_DestroyObject", session, leftover)
        key = make_key(session, b"orders")
    return sign(session, key, b"order 1")


print(retry(sign_order).hex())
