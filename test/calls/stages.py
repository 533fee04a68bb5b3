"""Signs once with the key in argv[1]. It also provokes two errors that are no failures. With "length", it asks only for the length of a wrapped key."""

import sys

from cryptoki import ULONG, Triple, c, call, find_key, log_in, open_session, sign

open_session()
session = open_session()
log_in(session)
log_in(session)
key = find_key(session, sys.argv[1].encode())
if sys.argv[2:] == ["length"]:
    call("C_WrapKey", session, c.byref(Triple(0x2109, None, 0)), key, key, None, c.byref(ULONG()))
elif sys.argv[2:] == ["unsupported"]:
    call("C_DigestKey", session, key)
else:
    sign(session, key, b"confidential message")
