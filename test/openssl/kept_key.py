"""Signs with the key in a file, runs a command, and signs again: in a forked child, after a second load, and with the kept key."""
import os
import sys

from libcrypto import crypto, load, new, sign

for name in b'cloudhsm', b'default':
    assert new(crypto.OSSL_PROVIDER_load, None, name)
kept = load(sys.argv[1])
sign('before', kept)
assert os.system(sys.argv[2]) == 0
if os.fork() == 0:
    sign('child', kept)
    os._exit(0)
os.wait()
sign('reloaded', load(sys.argv[1]))
sign('kept', kept)
