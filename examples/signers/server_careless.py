"""Bugs: no retry at the start or in a request, a look-up for each request, and a session key that is never created again."""

from cryptoki import find_key, make_key, sign
from serving import connect, serve

session, _ = connect()
ticket_key = make_key(session, b"tickets", token=False)


def sign_order():
    return sign(session, find_key(session, b"orders"), b"order 1") + sign(session, ticket_key, b"ticket 1")


serve(sign_order)
