"""Bug: it logs in only once. After a lost session or login every further attempt fails."""

from cryptoki import ensure_key, log_in, open_session, sign
from retry import retry


def sign_order():
    session = open_session()
    key = ensure_key(session, b"orders")
    return sign(session, key, b"order 1")


retry(lambda: log_in(open_session()))
print(retry(sign_order).hex())
