"""Each attempt starts over: it opens a session, logs in, and searches for the key before generating it."""

from cryptoki import ensure_key, log_in, open_session, sign
from retry import retry


def sign_order():
    session = open_session()
    log_in(session)
    key = ensure_key(session, b"orders")
    return sign(session, key, b"order 1")


print(retry(sign_order).hex())
