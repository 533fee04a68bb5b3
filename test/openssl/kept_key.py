"""Signs with the key in a file, runs a command, and signs again: in a forked child, after a second load, and with the kept key."""
import ctypes
import os
import sys

crypto = ctypes.CDLL('libcrypto.so.3', ctypes.RTLD_GLOBAL)


def new(function, *arguments):
    function.restype = ctypes.c_void_p
    return ctypes.c_void_p(function(*arguments))


def load():
    return new(crypto.PEM_read_bio_PrivateKey, new(crypto.BIO_new_file, sys.argv[1].encode(), b'r'), None, None, None)


def sign(who, key):
    context, signature, length = new(crypto.EVP_MD_CTX_new), ctypes.create_string_buffer(200), ctypes.c_size_t(200)
    signs = (crypto.EVP_DigestSignInit_ex(context, None, b'SHA256', None, None, key, None) == 1
             and crypto.EVP_DigestSign(context, signature, ctypes.byref(length), b'x', ctypes.c_size_t(1)) == 1)
    print(who, 'signs' if signs else 'fails', flush=True)


for name in b'cloudhsm', b'default':
    assert new(crypto.OSSL_PROVIDER_load, None, name)
kept = load()
sign('before', kept)
assert os.system(sys.argv[2]) == 0
if os.fork() == 0:
    sign('child', kept)
    os._exit(0)
os.wait()
sign('reloaded', load())
sign('kept', kept)
