"""It retries its start and every call, keeps the handle of its token key, and replaces a lost session key."""

from cryptoki import Pkcs11Error, make_key, sign
from retry import retry
from serving import connect, serve

session, order_key = retry(connect)
ticket_key = None


def sign_ticket():
    global ticket_key
    ticket_key = ticket_key or make_key(session, b"tickets", token=False)
    try:
        return sign(session, ticket_key, b"ticket 1")
    except Pkcs11Error:
        ticket_key = None
        raise


serve(lambda: retry(lambda: sign(session, order_key, b"order 1")) + retry(sign_ticket))
