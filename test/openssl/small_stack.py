"""Loads the engine or the provider, and signs with each key file, on a thread with 32 KiB of stack."""
import os
import sys
import threading

from libcrypto import crypto, load, new, sign


def work():
    if sys.argv[1] == 'engine':
        crypto.ENGINE_load_builtin_engines()
        assert crypto.ENGINE_set_default(new(crypto.ENGINE_by_id, b'cloudhsm'), 0xFFFF)
    else:
        assert new(crypto.OSSL_PROVIDER_load, None, b'cloudhsm')
    for path in sys.argv[2:]:
        sign(path, load(path))


threading.stack_size(max(32 * 1024, os.sysconf('SC_THREAD_STACK_MIN')))
threading.Thread(target=work).start()
