"""Each attempt starts over: it opens a session, logs in, and searches for the key before generating it."""

from cryptoki import ensure_key, log_in, module, open_session, sign
from retry import retry


def sign_order():
    session = open_session()
    try:
        log_in(session)
        return sign(session, ensure_key(session, b"orders"), b"order 1")
    except Exception:
        module.C_CloseSession(session)
        raise


print(retry(sign_order).hex())
