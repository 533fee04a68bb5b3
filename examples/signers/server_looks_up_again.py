"""Bug: after any error it connects again and looks its key up, so it is down for as long as only one HSM is left."""

from cryptoki import module, sign
from retry import retry
from serving import connect, serve

connection = retry(connect)


def sign_order():
    global connection
    session, key = connection or connect()
    connection = None
    try:
        signature = sign(session, key, b"order 1")
    except Exception:
        module.C_CloseSession(session)
        raise
    connection = session, key
    return signature


serve(sign_order)
