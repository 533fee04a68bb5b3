"""Bug: the first error ends the program. It passes every test in which no HSM fails."""

from cryptoki import ensure_key, log_in, open_session, sign

session = open_session()
log_in(session)
key = ensure_key(session, b"orders")
print(sign(session, key, b"order 1").hex())
