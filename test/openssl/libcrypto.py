"""The calls of OpenSSL that the test programs share."""
import ctypes

crypto = ctypes.CDLL('libcrypto.so.3', ctypes.RTLD_GLOBAL)


def new(function, *arguments):
    function.restype = ctypes.c_void_p
    return ctypes.c_void_p(function(*arguments))


def load(path):
    return new(crypto.PEM_read_bio_PrivateKey, new(crypto.BIO_new_file, path.encode(), b'r'), None, None, None)


def sign(who, key):
    context, signature, length = new(crypto.EVP_MD_CTX_new), ctypes.create_string_buffer(512), ctypes.c_size_t(512)
    signs = (crypto.EVP_DigestSignInit_ex(context, None, b'SHA256', None, None, key, None) == 1
             and crypto.EVP_DigestSign(context, signature, ctypes.byref(length), b'x', ctypes.c_size_t(1)) == 1)
    print(who, 'signs' if signs else 'fails', flush=True)
