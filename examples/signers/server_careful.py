"""It retries its start and every call, keeps the handle of its token key, and replaces only what an error says is lost."""

from cryptoki import Pkcs11Error, ensure_key, log_in, make_key, module, open_session, sign
from retry import retry
from serving import connect, serve

session, order_key = retry(connect)
is_logged_in = True
ticket_session = ticket_key = None


def sign_order():
    global session, is_logged_in, order_key
    try:
        session = session or open_session()
        if not is_logged_in:
            log_in(session)
            is_logged_in = True
        order_key = order_key or ensure_key(session, b"orders")
        return sign(session, order_key, b"order 1")
    except Pkcs11Error as error:
        if error.code == "CKR_SESSION_HANDLE_INVALID":
            session, is_logged_in = None, False
        elif error.code == "CKR_USER_NOT_LOGGED_IN":
            is_logged_in = False
        # The handle stays after other errors, because a key that is looked up while only one HSM is left cannot be used.
        elif error.code == "CKR_KEY_HANDLE_INVALID":
            order_key = None
        raise


def sign_ticket():
    global ticket_session, ticket_key
    try:
        if ticket_session is None:
            ticket_session = open_session()
            log_in(ticket_session)
            ticket_key = make_key(ticket_session, b"tickets", token=False)
        return sign(ticket_session, ticket_key, b"ticket 1")
    except Pkcs11Error:
        # A session key is on one HSM only, which may be the one that has failed. Closing its session destroys it.
        if ticket_session is not None:
            module.C_CloseSession(ticket_session)
        ticket_session = None
        raise


serve(lambda: retry(sign_order) + retry(sign_ticket))
