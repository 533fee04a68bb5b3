"""Bug: it retries C_GenerateKeyPair without searching for the key. If only the response was lost, the key is generated twice."""

from cryptoki import find_key, log_in, make_key, open_session, sign
from retry import retry


def logged_in():
    session = open_session()
    log_in(session)
    return session


def sign_order():
    session = logged_in()
    return sign(session, find_key(session, b"orders"), b"order 1")


retry(lambda: make_key(logged_in(), b"orders"))
print(retry(sign_order).hex())
