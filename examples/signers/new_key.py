"""Signs with a new key. Bug, without --retry: the key may not have reached the HSM that gets the call."""

import sys

from cryptoki import log_in, make_key, open_session, sign
from retry import retry

session = open_session()
log_in(session)
key = make_key(session, b"customer")


def sign_order():
    return sign(session, key, b"order 1")


print((retry(sign_order) if "--retry" in sys.argv else sign_order()).hex())
