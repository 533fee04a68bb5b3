"""Retries after injected errors, makes one bad call, and prints each error that it got."""
from cryptoki import *

session = open_session()
log_in(session)
key = ensure_key(session, b"orders")


def digest():
    call("C_DigestInit", session, c.byref(Triple(0x250, None, 0)))
    call("C_Digest", session, b"a", ULONG(1), c.create_string_buffer(32), c.byref(ULONG(32)))


for work in [lambda: sign(session, key, b"a"), digest] * 2 + [lambda: call("C_SignInit", session, None, key)]:
    try:
        work()
    except Pkcs11Error as error:
        print(str(error).split(":")[0])
