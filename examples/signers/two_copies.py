"""Bug: nothing keeps two copies from both finding no key, and each generating one."""

from cryptoki import find_key, log_in, make_key, open_session, sign
from retry import retry


def sign_order():
    session = open_session()
    log_in(session)
    key = find_key(session, b"orders") or make_key(session, b"orders")
    return sign(session, key, b"order 1")


print(retry(sign_order).hex())
