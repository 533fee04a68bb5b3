"""Asks a PKCS#11 library a fixed list of questions, and compares recordings of the answers.

It needs only Python 3.8 or newer, on 64-bit Linux or macOS. These rules make it safe on a real cluster:

- It logs in once, as a crypto user, and stops if that fails.
- It creates only session objects: `template` adds CKA_TOKEN false to every template.
- It cannot find existing keys: `FUNCTIONS` has no search.
- It records return codes and public properties, but no PIN, key value or serial number.
"""

import argparse
import configparser
import ctypes as c
import datetime
import functools
import getpass
import os
import struct
import sys
import time

# The only functions that the probe calls, with their positions in CK_FUNCTION_LIST.
FUNCTIONS = dict(
    Initialize=0, Finalize=1, GetInfo=2, GetSlotList=4, GetSlotInfo=5, GetTokenInfo=6, GetMechanismList=7, GetMechanismInfo=8,
    OpenSession=12, CloseSession=13, Login=18, CreateObject=20, CopyObject=21, GetObjectSize=23, GetAttributeValue=24,
    EncryptInit=29, Encrypt=30, EncryptUpdate=31, DecryptInit=33, Decrypt=34, SignInit=42, Sign=43, SignUpdate=44, VerifyInit=48,
    Verify=49, GenerateKey=58, GenerateKeyPair=59, WrapKey=60, UnwrapKey=61, DeriveKey=62)
CKA = dict(
    CLASS=0x0, TOKEN=0x1, PRIVATE=0x2, VALUE=0x11, TRUSTED=0x86, KEY_TYPE=0x100, SENSITIVE=0x103, ENCRYPT=0x104, DECRYPT=0x105, WRAP=0x106,
    UNWRAP=0x107, SIGN=0x108, VERIFY=0x10a, DERIVE=0x10c, MODULUS=0x120, MODULUS_BITS=0x121, PUBLIC_EXPONENT=0x122, PRIVATE_EXPONENT=0x123,
    PRIME_1=0x124, PRIME_2=0x125, EXPONENT_1=0x126, EXPONENT_2=0x127, COEFFICIENT=0x128, VALUE_LEN=0x161, EXTRACTABLE=0x162, LOCAL=0x163,
    NEVER_EXTRACTABLE=0x164, ALWAYS_SENSITIVE=0x165, KEY_GEN_MECHANISM=0x166, EC_PARAMS=0x180, EC_POINT=0x181,
    ALLOWED_MECHANISMS=0x40000600)
CKF = dict(
    HW=0x1, ENCRYPT=0x100, DECRYPT=0x200, SIGN=0x800, VERIFY=0x2000, GENERATE=0x8000, GENERATE_KEY_PAIR=0x10000, WRAP=0x20000,
    UNWRAP=0x40000, DERIVE=0x80000)
CKK = dict(
    RSA=0x0, EC=0x3, GENERIC_SECRET=0x10, DES3=0x15, AES=0x1f, SHA_1_HMAC=0x28, SHA224_HMAC=0x2e, SHA256_HMAC=0x2b, SHA384_HMAC=0x2c,
    SHA512_HMAC=0x2d, EC_EDWARDS=0x40)
CKM = dict(
    AES_CBC=0x1082, AES_CBC_PAD=0x1085, AES_CMAC=0x108a, AES_CTR=0x1086, AES_ECB=0x1081, AES_GCM=0x1087, AES_KEY_GEN=0x1080,
    AES_KEY_WRAP=0x2109, AES_KEY_WRAP_KWP=0x210b, AES_KEY_WRAP_PAD=0x210a, CLOUDHSM_AES_GCM=0x80001087,
    CLOUDHSM_AES_KEY_WRAP_NO_PAD=0x80002109, CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD=0x8000210a, CLOUDHSM_AES_KEY_WRAP_ZERO_PAD=0x8000216f,
    CLOUDHSM_EDDSA=0x80001057, CLOUDHSM_EXT_MU_ML_DSA=0x8000001e, CLOUDHSM_ML_DSA=0x8000001d, CLOUDHSM_ML_DSA_KEY_PAIR_GEN=0x8000001c,
    CLOUDHSM_SP800_108_COUNTER_KDF=0x80000001, DES3_CBC=0x133, DES3_CBC_PAD=0x136, DES3_ECB=0x132, DES3_KEY_GEN=0x131, ECDH1_DERIVE=0x1050,
    ECDSA=0x1041, ECDSA_SHA1=0x1042, ECDSA_SHA224=0x1043, ECDSA_SHA256=0x1044, ECDSA_SHA384=0x1045, ECDSA_SHA512=0x1046,
    EC_KEY_PAIR_GEN=0x1040, GENERIC_SECRET_KEY_GEN=0x350, RSA_AES_KEY_WRAP=0x1054, RSA_PKCS=0x1, RSA_PKCS_KEY_PAIR_GEN=0x0,
    RSA_PKCS_OAEP=0x9, RSA_PKCS_PSS=0xd, RSA_X9_31_KEY_PAIR_GEN=0xa, RSA_X_509=0x3, SHA1_RSA_PKCS=0x6, SHA1_RSA_PKCS_PSS=0xe, SHA224=0x255,
    SHA224_HMAC=0x256, SHA224_RSA_PKCS=0x46, SHA224_RSA_PKCS_PSS=0x47, SHA256=0x250, SHA256_HMAC=0x251, SHA256_RSA_PKCS=0x40,
    SHA256_RSA_PKCS_PSS=0x43, SHA384=0x260, SHA384_HMAC=0x261, SHA384_RSA_PKCS=0x41, SHA384_RSA_PKCS_PSS=0x44, SHA512=0x270,
    SHA512_HMAC=0x271, SHA512_RSA_PKCS=0x42, SHA512_RSA_PKCS_PSS=0x45, SHA_1=0x220, SHA_1_HMAC=0x221, SP800_108_COUNTER_KDF=0x3ac)
CKR = dict(
    SLOT_ID_INVALID=0x3, GENERAL_ERROR=0x5, FUNCTION_FAILED=0x6, ARGUMENTS_BAD=0x7, ATTRIBUTE_READ_ONLY=0x10, ATTRIBUTE_SENSITIVE=0x11,
    ATTRIBUTE_TYPE_INVALID=0x12, ATTRIBUTE_VALUE_INVALID=0x13, DATA_INVALID=0x20, DATA_LEN_RANGE=0x21, DEVICE_ERROR=0x30,
    DEVICE_REMOVED=0x32, ENCRYPTED_DATA_INVALID=0x40, FUNCTION_NOT_SUPPORTED=0x54, KEY_HANDLE_INVALID=0x60, KEY_SIZE_RANGE=0x62,
    KEY_TYPE_INCONSISTENT=0x63, KEY_FUNCTION_NOT_PERMITTED=0x68, KEY_NOT_WRAPPABLE=0x69, KEY_UNEXTRACTABLE=0x6a, MECHANISM_INVALID=0x70,
    MECHANISM_PARAM_INVALID=0x71, PIN_INCORRECT=0xa0, PIN_LOCKED=0xa4, SESSION_HANDLE_INVALID=0xb3, SESSION_READ_ONLY=0xb5,
    SIGNATURE_INVALID=0xc0, TEMPLATE_INCOMPLETE=0xd0, TEMPLATE_INCONSISTENT=0xd1, TOKEN_NOT_PRESENT=0xe0, USER_NOT_LOGGED_IN=0x101,
    WRAPPED_KEY_INVALID=0x110, WRAPPED_KEY_LEN_RANGE=0x112, WRAPPING_KEY_TYPE_INCONSISTENT=0x115)
DATA, PUBLIC_KEY, PRIVATE_KEY, SECRET_KEY = 0, 2, 3, 4
READ_ONLY, READ_WRITE, CKU_USER, CKF_TOKEN_INITIALIZED, CKD_NULL, CKD_SHA256_KDF = 4, 6, 1, 0x400, 1, 6
MGF1 = dict(SHA_1=1, SHA256=2, SHA384=3, SHA512=4)
# For each curve: its CKA_EC_PARAMS, and the bytes of a private key.
CURVES = dict(
    secp256r1=("06082a8648ce3d030107", 32), secp384r1=("06052b81040022", 48), secp521r1=("06052b81040023", 66),
    secp256k1=("06052b8104000a", 32), brainpoolP256r1=("06092b2403030208010107", 32), brainpoolP384r1=("06092b240303020801010b", 48),
    edwards25519=("06032b6570", 32), edwards448=("06032b6571", 57))
# The RSA keys for imports are public. Their primes are 6 * 2^k and 7 * 2^k, plus these offsets.
PRIME_OFFSETS = {1024: (761, 15), 1536: (65, 75), 2048: (1037, 309), 3072: (1837, 3069), 4096: (439, 263), 6144: (1319, 1583), 8192: (3389, 135)}
# These codes describe the connection, and not the question.
OUTAGES = ("CKR_DEVICE_ERROR", "CKR_DEVICE_REMOVED", "CKR_SESSION_HANDLE_INVALID", "CKR_TOKEN_NOT_PRESENT", "CKR_USER_NOT_LOGGED_IN")
PAUSES_SECONDS = (0.05, 0.2)
OUTPUT_BYTES_MAX = 128 * 1024


class Refusal(Exception):
    """A function has returned an error. The arguments are the code and the function."""


class NotAsked(Exception):
    """A question could not be prepared."""


class Failure(Exception):
    """The probe cannot go on."""


# Calls

functions, sessions, buffers = {}, [], []


def word(value):
    """Converts a number to itself, and anything else to its address."""
    if isinstance(value, int):
        return value
    buffers.append(c.create_string_buffer(value) if isinstance(value, bytes) else value)
    return c.addressof(buffers[-1])


def words(*values):
    return struct.pack(f"{len(values)}L", *map(word, values))


def call(name, *arguments):
    code = functions[name](*(c.c_ulong(word(each)) for each in arguments))
    if code != 0:
        raise Refusal(next((f"CKR_{each}" for each in CKR if CKR[each] == code), f"CKR_{code:#x}"), f"C_{name}")


def call_for(layout, name, *arguments):
    """Calls a function whose last argument receives a structure."""
    result = c.create_string_buffer(256)
    call(name, *arguments, result)
    return struct.unpack_from(layout, result)


def call_for_list(name, argument):
    values, count = (c.c_ulong * 1024)(), c.c_ulong(1024)
    call(name, argument, values, count)
    return values[:count.value]


def call_for_bytes(name, *arguments):
    output, length = c.create_string_buffer(OUTPUT_BYTES_MAX), c.c_ulong(OUTPUT_BYTES_MAX)
    call(name, sessions[-1], *arguments, output, length)
    return output.raw[:length.value]


def template(attributes):
    entries = []
    for name, value in {**attributes, "TOKEN": False}.items():
        value = bytes([value]) if isinstance(value, bool) else words(value) if isinstance(value, int) else value
        entries.append(words(CKA[name], value, len(value)))
    return b"".join(entries), len(entries)


def new_key(name, *arguments, **attributes):
    return call_for("L", name, sessions[-1], *arguments, *template(attributes))[0]


def read(key, name):
    value = c.create_string_buffer(1024)
    entry = (c.c_ulong * 3)(CKA[name], word(value), len(value))
    call("GetAttributeValue", sessions[-1], key, entry, 1)
    return value.raw[:entry[2]]


def mechanism(name, parameter=b""):
    return words(CKM[name], parameter or 0, len(parameter))


def oaep(digest="SHA256", label=0, size=0):
    return mechanism("RSA_PKCS_OAEP", words(CKM[digest], MGF1[digest], 1, label, size))


def gcm(iv=bytes(12), aad=b"aad"):
    return mechanism("AES_GCM", words(iv, 12, 96, aad, len(aad), 128))


def operate(operation, how, key, data=bytes(32), step=""):
    call(f"{operation}Init", sessions[-1], how, key)
    return call_for_bytes(operation + step, data, len(data))


def round_trip(how, key, data=bytes(32)):
    return None if operate("Decrypt", how, key, operate("Encrypt", how, key, data)) == data else "wrong plaintext"


def wrap(how, wrapping_key, key):
    return call_for_bytes("WrapKey", how, wrapping_key, key)


def unwrap(how, unwrapping_key, wrapped, kind="AES", **attributes):
    key_class = PRIVATE_KEY if kind in ("RSA", "EC") else SECRET_KEY
    return new_key("UnwrapKey", how, unwrapping_key, wrapped, len(wrapped), CLASS=key_class, KEY_TYPE=CKK[kind], **attributes)


# Keys

def given(prepare, *arguments, **attributes):
    """Runs a step that only prepares a question, so that its error is not mistaken for the answer."""
    try:
        return prepare(*arguments, **attributes)
    except Refusal as refusal:
        if refusal.args[0] in OUTAGES:
            raise
        raise NotAsked("{1} returned {0}".format(*refusal.args)) from refusal


def generate(kind="AES", size=32, **attributes):
    return new_key("GenerateKey", mechanism(f"{kind}_KEY_GEN"), **({} if kind == "DES3" else {"VALUE_LEN": size}), **attributes)


def generate_pair(size, public=(), **private):
    """`size` is a curve, or the bits of an RSA key."""
    if size in CURVES:
        how, shape = "EC", dict(EC_PARAMS=bytes.fromhex(CURVES[size][0]))
    else:
        how, shape = "RSA_PKCS", dict(MODULUS_BITS=size, PUBLIC_EXPONENT=b"\1\0\1")
    keys = c.c_ulong(), c.c_ulong()
    call("GenerateKeyPair", sessions[0], mechanism(f"{how}_KEY_PAIR_GEN"), *template(dict(public, **shape)), *template(private), *keys)
    return keys[0].value, keys[1].value


@functools.lru_cache(None)
def shared_pair(size):
    if size in CURVES:
        return generate_pair(size, dict(VERIFY=True), SIGN=True, DERIVE=not size.startswith("edwards"))
    return generate_pair(size, dict(VERIFY=True, ENCRYPT=True, WRAP=True), SIGN=True, DECRYPT=True, UNWRAP=True)


def public_key(size=2048):
    return given(shared_pair, size)[0]


def private_key(size=2048):
    return given(shared_pair, size)[1]


def secret_key(kind="AES", size=32):
    usage = ["SIGN"] if kind == "GENERIC_SECRET" else ["SIGN", "ENCRYPT", "DECRYPT", "WRAP", "UNWRAP"]
    return given(generate, kind, size, EXTRACTABLE=True, **dict.fromkeys(usage, True))


def rsa_numbers(bits):
    p, q = ((factor << bits // 2 - 3) + offset for factor, offset in zip((6, 7), PRIME_OFFSETS[bits]))
    d = pow(65537, -1, (p - 1) * (q - 1))
    numbers = dict(MODULUS=p * q, PUBLIC_EXPONENT=65537, PRIVATE_EXPONENT=d, PRIME_1=q, PRIME_2=p,
                   EXPONENT_1=d % (q - 1), EXPONENT_2=d % (p - 1), COEFFICIENT=pow(p, -1, q))
    return {name: number.to_bytes((number.bit_length() + 7) // 8, "big") for name, number in numbers.items()}


def import_key(kind, size, sensitive=True):
    if kind == "RSA":
        value = dict(CLASS=PRIVATE_KEY, **rsa_numbers(size))
    elif size in CURVES:
        value = dict(CLASS=PRIVATE_KEY, EC_PARAMS=bytes.fromhex(CURVES[size][0]), VALUE=b"\1" * CURVES[size][1])
    else:
        value = dict(CLASS=SECRET_KEY, VALUE=bytes(range(size)))
    return new_key("CreateObject", KEY_TYPE=CKK[kind], SIGN=True, SENSITIVE=sensitive, EXTRACTABLE=True, **value)


def import_public_key(kind, size):
    if kind == "RSA":
        value = dict(MODULUS=rsa_numbers(size)["MODULUS"], PUBLIC_EXPONENT=b"\1\0\1")
    else:
        value = dict(EC_PARAMS=bytes.fromhex(CURVES[size][0]), EC_POINT=given(read, public_key(size), "EC_POINT"))
    return new_key("CreateObject", CLASS=PUBLIC_KEY, KEY_TYPE=CKK[kind], VERIFY=True, **value)


def derive(curve="secp256r1", kdf=CKD_NULL, **attributes):
    point = given(read, public_key(curve), "EC_POINT")[-1 - 2 * CURVES[curve][1]:]
    how = mechanism("ECDH1_DERIVE", words(kdf, 0, 0, len(point), point))
    return new_key("DeriveKey", how, private_key(curve), CLASS=SECRET_KEY, KEY_TYPE=CKK["GENERIC_SECRET"], **attributes)


# Questions. Each is a name, a function, and optionally the flags of its session. A function's result is recorded only if it is text.

def text(field):
    return field.decode(errors="replace").strip(" \0")


def token_info(slot):
    names = "label manufacturer model flags sessions rw_sessions pin_max pin_min major minor".split()
    return dict(zip(names, call_for("32s32s16s16xLL8xL8xLL34xBB", "GetTokenInfo", slot)))


def token_questions(slot):
    def describe(number):
        if number not in call_for_list("GetMechanismList", slot):
            return "not listed"
        smallest, largest, flags = call_for("3L", "GetMechanismInfo", slot, number)
        return " ".join([f"{smallest}-{largest}", *(name.lower() for name in CKF if flags & CKF[name])])

    token = token_info(slot)
    yield "library manufacturer", lambda: text(call_for("BB32s", "GetInfo")[2])
    yield "slot number", lambda: hex(slot)
    yield "use slot 1", lambda: call_for("", "GetSlotInfo", 1)
    for name in ("label", "manufacturer", "model"):
        yield f"token {name}", lambda: text(token[name])
    yield "token flags", lambda: hex(token["flags"])
    yield "token limits", lambda: "{sessions} sessions, {rw_sessions} read-write, PINs of {pin_min}-{pin_max}".format(**token)
    for name, number in CKM.items():
        yield f"mechanism {name}", lambda: describe(number)


def creation_questions(slot):
    def oversized_pair(bits):
        if bits <= call_for("3L", "GetMechanismInfo", slot, CKM["RSA_PKCS_KEY_PAIR_GEN"])[1]:
            raise NotAsked("the library lists this size, and could take minutes")
        generate_pair(bits)

    for kind, sizes in dict(AES=(8, 16, 24, 32, 48, 64), DES3=(24,), GENERIC_SECRET=(1, 16, 32, 64, 128, 256, 512, 801, 1024)).items():
        for size in sizes:
            yield f"generate {kind} {size}", lambda: generate(kind, size)
    for curve in CURVES:
        yield f"generate EC {curve}", lambda: shared_pair(curve)
    for bits in (512, 1024, 1536, 2048, 3072, 4096, 6144, 8192, 12288, 16384):
        yield f"generate RSA {bits}", lambda: shared_pair(bits) if bits <= 4096 else oversized_pair(bits)
    common = [("AES", 16), ("AES", 24), ("AES", 32), ("DES3", 24), ("GENERIC_SECRET", 32)]
    common += [("EC", curve) for curve in CURVES if curve.startswith("secp")] + [("RSA", bits) for bits in PRIME_OFFSETS if bits <= 4096]
    rare = [("EC", "brainpoolP256r1"), ("EC", "brainpoolP384r1"), ("EC", "edwards25519"), ("EC_EDWARDS", "edwards25519"), ("RSA", 6144)]
    rare += [("RSA", 8192), ("SHA_1_HMAC", 32), ("SHA224_HMAC", 32), ("SHA256_HMAC", 32), ("SHA384_HMAC", 48), ("SHA512_HMAC", 64)]
    for kind, size in common + rare:
        yield f"import {kind} {size}", lambda: import_key(kind, size)
        if kind == "RSA" or str(size).startswith("secp"):
            yield f"import public {kind} {size}", lambda: import_public_key(kind, size)
    rsa_aes = mechanism("RSA_AES_KEY_WRAP", words(256, words(CKM["SHA256"], MGF1["SHA256"], 1, 0, 0)))
    for kind, size in common:
        how = rsa_aes if kind in ("RSA", "EC") else oaep()
        yield f"wrap and unwrap {kind} {size}", lambda: unwrap(how, private_key(), wrap(how, public_key(), given(import_key, kind, size)), kind)
    yield "create a data object", lambda: new_key("CreateObject", CLASS=DATA, VALUE=b"data")
    yield "generate in a read-only session", generate, READ_ONLY
    yield "copy a key", lambda: new_key("CopyObject", secret_key())
    yield "get the size of a key", lambda: call_for("L", "GetObjectSize", sessions[-1], secret_key())


def attribute_questions():
    def flag(key, name):
        return "true" if any(read(key, name)) else "false"

    def derived():
        return given(derive, VALUE_LEN=32, SENSITIVE=True, EXTRACTABLE=True)

    yield "generate AES with SENSITIVE true", lambda: generate(SENSITIVE=True)
    yield "generate AES with SENSITIVE false", lambda: generate(SENSITIVE=False, EXTRACTABLE=True)
    yield "generate AES with ALLOWED_MECHANISMS", lambda: generate(ENCRYPT=True, ALLOWED_MECHANISMS=CKM["AES_ECB"])
    yield "generate RSA with SENSITIVE false", lambda: generate_pair(2048, SENSITIVE=False)
    yield "generate EC with SENSITIVE false", lambda: generate_pair("secp256r1", SENSITIVE=False)
    yield "generate public EC with PRIVATE false", lambda: generate_pair("secp256r1", dict(PRIVATE=False))
    yield "generate public EC with DERIVE true", lambda: generate_pair("secp256r1", dict(DERIVE=True))
    yield "generate public RSA with EXTRACTABLE true", lambda: generate_pair(2048, dict(EXTRACTABLE=True))
    for name in ("ENCRYPT", "DECRYPT", "WRAP", "UNWRAP"):
        yield f"generate GENERIC_SECRET with {name} false", lambda: generate("GENERIC_SECRET", **{name: False})
    yield "generate AES with TRUSTED false", lambda: generate(TRUSTED=False)
    yield "import GENERIC_SECRET with SENSITIVE false", lambda: import_key("GENERIC_SECRET", 32, sensitive=False)
    yield "import EC with SENSITIVE false", lambda: import_key("EC", "secp256r1", sensitive=False)
    for name in ("LOCAL", "ALWAYS_SENSITIVE", "EXTRACTABLE"):
        yield f"read {name} of AES", lambda: flag(given(generate, SENSITIVE=True), name)
    for name in ("NEVER_EXTRACTABLE", "KEY_GEN_MECHANISM", "VALUE"):
        yield f"read {name} of AES", lambda: read(secret_key(), name)
    yield "read PRIVATE of public EC", lambda: flag(public_key("secp256r1"), "PRIVATE")
    yield "read EC_POINT of edwards25519", lambda: f"{len(read(public_key('edwards25519'), 'EC_POINT'))} bytes"
    yield "read EXTRACTABLE of a derived key", lambda: flag(given(derive, VALUE_LEN=32, SENSITIVE=True), "EXTRACTABLE")
    yield "read VALUE of a derived key", lambda: read(derived(), "VALUE")
    yield "derive with SENSITIVE false", lambda: derive(VALUE_LEN=32, SENSITIVE=False, EXTRACTABLE=True)
    yield "derive with EXTRACTABLE false and no VALUE_LEN", lambda: derive(SENSITIVE=True, EXTRACTABLE=False, SIGN=True)
    yield "derive with CKD_SHA256_KDF", lambda: derive(kdf=CKD_SHA256_KDF, VALUE_LEN=32)
    yield "derive in a read-only session", lambda: derive(VALUE_LEN=32), READ_ONLY
    short_gcm = words(CKM["AES_GCM"], words(bytes(12), 12, 0, 0, 128, 0), len(words(0)) * 5)
    for name, how in {"AES_CBC": mechanism("AES_CBC", bytes(16)), "AES_GCM": gcm(), "AES_GCM without ulIvBits": short_gcm}.items():
        yield f"wrap a derived key with {name}", lambda: wrap(how, secret_key(), derived())


def signing_questions():
    def sign(name, key, size=32):
        return operate("Sign", mechanism(name), key, b"\1" * size)

    def begin(operation, name, key):
        call(f"{operation}Init", sessions[-1], mechanism(name), key)

    for curve in ("secp256r1", "secp384r1", "secp521r1", "secp256k1"):
        yield f"sign ECDSA, {curve}", lambda: sign("ECDSA", private_key(curve), min(CURVES[curve][1], 64))
        yield f"derive on {curve}", lambda: derive(curve, VALUE_LEN=CURVES[curve][1], SENSITIVE=True, SIGN=True)
    for digest in ("SHA1", "SHA224", "SHA256", "SHA384", "SHA512"):
        yield f"sign ECDSA_{digest}, secp256r1", lambda: sign(f"ECDSA_{digest}", private_key("secp256r1"))
        yield f"sign {digest}_RSA_PKCS", lambda: sign(f"{digest}_RSA_PKCS", private_key())
        hmac = digest.replace("SHA1", "SHA_1") + "_HMAC"
        for size in (16, 32, 64, 128):
            yield f"sign {hmac}, key of {size}", lambda: sign(hmac, secret_key("GENERIC_SECRET", size))
    for digest, curve in (("SHA256", "secp384r1"), ("SHA256", "secp521r1"), ("SHA384", "secp521r1")):
        yield f"sign ECDSA_{digest}, {curve}", lambda: sign(f"ECDSA_{digest}", private_key(curve))
    for bits in (1024, 1536, 3072, 4096):
        yield f"sign with imported RSA {bits}", lambda: sign("SHA256_RSA_PKCS", given(import_key, "RSA", bits))
    for size in (16, 24, 32):
        yield f"sign AES_CMAC, key of {size}", lambda: sign("AES_CMAC", secret_key("AES", size))
    yield "sign CLOUDHSM_EDDSA", lambda: sign("CLOUDHSM_EDDSA", private_key("edwards25519"))
    yield "sign SHA256_HMAC with an AES key", lambda: sign("SHA256_HMAC", secret_key())
    yield "sign 70000 bytes with SHA256_RSA_PKCS", lambda: sign("SHA256_RSA_PKCS", private_key(), 70000)
    for size in (16288, 16289):
        yield f"sign {size} bytes with AES_CMAC", lambda: sign("AES_CMAC", secret_key(), size)
    yield "start ECDSA with a weak hash", lambda: begin("Sign", "ECDSA_SHA1", private_key("secp256r1"))
    yield "start signing with SIGN false", lambda: begin("Sign", "AES_CMAC", given(generate, SIGN=False))
    yield "sign RSA_X_509 in parts", lambda: (begin("Sign", "RSA_X_509", private_key()), call("SignUpdate", sessions[-1], b"1", 1))
    yield "verify bad padding", lambda: (begin("Verify", "RSA_PKCS", public_key()), call("Verify", sessions[-1], b"1", 1, b"\1" * 256, 256))


def cipher_questions():
    def wrapped(digest="SHA256"):
        return given(wrap, oaep(digest), public_key(), secret_key())

    def pkcs1_ciphertext():
        """FIPS mode does not encrypt with this padding, so the probe does it."""
        modulus = int.from_bytes(given(read, public_key(), "MODULUS"), "big")
        return pow(int.from_bytes(b"\2" + b"\1" * 249 + b"\0data", "big"), 65537, modulus).to_bytes(256, "big")

    for kind, size in (("AES", 16), ("AES", 24), ("AES", 32), ("DES3", 24)):
        yield f"encrypt and decrypt {kind}_ECB, key of {size}", lambda: round_trip(mechanism(f"{kind}_ECB"), secret_key(kind, size))
    for name, parameter in dict(AES_CBC=b"\7" * 16, AES_CBC_PAD=b"\7" * 16, AES_CTR=words(32) + b"\7" * 16).items():
        yield f"encrypt and decrypt {name}", lambda: round_trip(mechanism(name, parameter), secret_key())
        yield f"encrypt 32000 bytes with {name}", lambda: operate("Encrypt", mechanism(name, parameter), secret_key(), bytes(32000))
    yield "encrypt AES_GCM with an own IV", lambda: operate("Encrypt", gcm(b"\x09" * 12), secret_key())
    yield "encrypt AES_GCM with 16225 bytes of AAD", lambda: operate("Encrypt", gcm(aad=bytes(16225)), secret_key())
    for digest in ("SHA_1", "SHA256", "SHA512"):
        yield f"decrypt OAEP {digest}", lambda: operate("Decrypt", oaep(digest), private_key(), given(operate, "Encrypt", oaep(digest), public_key()))
    yield "encrypt OAEP with a label", lambda: operate("Encrypt", oaep(label=b"label", size=5), public_key())
    yield "decrypt RSA_PKCS", lambda: operate("Decrypt", mechanism("RSA_PKCS"), private_key(), pkcs1_ciphertext())
    yield "decrypt bad OAEP padding", lambda: operate("Decrypt", oaep(), private_key(), b"\1" * 256)
    yield "encrypt RSA_X_509 in parts", lambda: operate("Encrypt", mechanism("RSA_X_509"), public_key(), step="Update")
    yield "encrypt with a private key", lambda: operate("Encrypt", oaep(), private_key())
    for name in ("AES_KEY_WRAP", "AES_KEY_WRAP_PAD", "AES_KEY_WRAP_KWP"):
        yield f"wrap with {name}", lambda: wrap(mechanism(name), secret_key(), secret_key())
    no_pad = mechanism("CLOUDHSM_AES_KEY_WRAP_NO_PAD")
    yield "wrap with a private key", lambda: wrap(oaep(), private_key(), secret_key())
    yield "wrap a key with EXTRACTABLE false", lambda: wrap(oaep(), public_key(), given(generate, EXTRACTABLE=False))
    yield "wrap 17 bytes without padding", lambda: wrap(no_pad, secret_key(), secret_key("GENERIC_SECRET", 17))
    yield "length of a wrapped key", lambda: "%d" % call_for("L", "WrapKey", sessions[-1], no_pad, secret_key(), secret_key(), 0)
    for size in (39, 40):
        yield f"unwrap {size} invalid bytes", lambda: unwrap(no_pad, secret_key(), bytes(size))
    yield "unwrap with OAEP SHA_1", lambda: unwrap(oaep("SHA_1"), private_key(), wrapped("SHA_1"))
    yield "unwrap with a pointer to an empty label", lambda: unwrap(oaep(label=b""), private_key(), wrapped())
    yield "unwrap with VALUE_LEN", lambda: unwrap(oaep(), private_key(), wrapped(), VALUE_LEN=32)
    yield "unwrap with SENSITIVE false", lambda: unwrap(oaep(), private_key(), wrapped(), SENSITIVE=False)


# Commands

def answer_once(slot, question, flags=READ_WRITE):
    """Asks in a new session. Closing it ends its operations and destroys its keys."""
    sessions.extend(call_for("L", "OpenSession", slot, flags, 0, 0))
    try:
        result = question()
        return result if isinstance(result, str) else "CKR_OK"
    except NotAsked as reason:
        return f"not asked: {reason}"
    except Refusal as refusal:
        if refusal.args[0] in OUTAGES:
            raise
        return refusal.args[0]
    finally:
        call("CloseSession", sessions.pop())


def answer(slot, *question):
    """CKR_FUNCTION_FAILED is also AWS's code for throttling, so it counts only if it comes again after each pause."""
    for seconds in PAUSES_SECONDS:
        result = answer_once(slot, *question)
        if not result.endswith("CKR_FUNCTION_FAILED"):
            return result
        time.sleep(seconds)
    return answer_once(slot, *question)


def load(path):
    library, table = c.CDLL(path), c.POINTER(c.c_void_p)()
    if not hasattr(library, "C_GetFunctionList") or library.C_GetFunctionList(c.byref(table)) != 0:
        raise Failure(f"{path} is not a PKCS#11 library. AWS's is /opt/cloudhsm/lib/libcloudhsm_pkcs11.so.")
    functions.update({name: c.CFUNCTYPE(c.c_ulong)(table[1 + position]) for name, position in FUNCTIONS.items()})


def log_in(slot):
    """Returns the slot. The probe does not guess among several, because the PIN would be wrong in another cluster."""
    slots = [each for each in call_for_list("GetSlotList", 1) if token_info(each)["flags"] & CKF_TOKEN_INITIALIZED]
    if slot is None and len(slots) == 1:
        slot = slots[0]
    if slot not in slots:
        raise Failure(f"Choose a slot with --slot: {', '.join(map(hex, slots))}" if slots else "There is no token. Configure the client.")
    pin = (os.environ.get("PKCS11_PIN") or (getpass.getpass("PIN (USER:PASSWORD): ") if sys.stdin.isatty() else "")).encode()
    if not pin:
        raise Failure("The PIN is missing. Set PKCS11_PIN to USER:PASSWORD, or run the probe in a terminal.")
    sessions.extend(call_for("L", "OpenSession", slot, READ_WRITE, 0, 0))
    call("Login", sessions[0], CKU_USER, pin, len(pin))
    return slot


def new_recording():
    recording = configparser.ConfigParser(delimiters="=", interpolation=None)
    recording.optionxform = str
    return recording


def record(options):
    load(options.library)
    call("Initialize", 0)
    try:
        slot, recording = log_in(options.slot), new_recording()
        info = call_for("BB32sL32sBB", "GetInfo")
        recording["about"] = dict(
            mode=options.mode, date=datetime.date.today(), cryptoki=f"{info[0]}.{info[1]}",
            library=f"{text(info[2])} {info[5]}.{info[6]}, {text(info[4])}", firmware="{major}.{minor}".format(**token_info(slot)))
        groups = token_questions(slot), creation_questions(slot), attribute_questions(), signing_questions(), cipher_questions()
        # Each question is asked as soon as it is yielded, because its function reads the variables of a loop.
        recording[options.mode] = {name: answer(slot, *question) for group in groups for name, *question in group}
    finally:
        call("Finalize", 0)
    with open(options.file, "w", encoding="utf-8") as file:
        recording.write(file)
    print(f"{len(recording[options.mode])} questions recorded in {options.file}")
    return 0


def compare(options):
    expected, actual = new_recording(), new_recording()
    for recording, path in ((expected, options.expected), (actual, options.actual)):
        with open(path, encoding="utf-8") as file:
            recording.read_file(file)
    mode = actual.get("about", "mode", fallback="")
    if mode not in actual:
        raise Failure(f"{options.actual} is not a recording of this probe. Give the known answers first.")
    # A section's name is its modes, and optionally a colon and its source.
    sections = [section for section in expected if mode in section.partition(":")[0].split()]
    answers = [(name, value) for section in sections for name, value in expected[section].items() if not value.startswith("not asked")]
    if not answers:
        raise Failure(f"{options.expected} has no answers for the mode {mode}. Record both files in the same mode.")
    matches = unasked = 0
    for name, value in answers:
        found = actual[mode].get(name, "not asked")
        if found == value or (value == "refused" and found.startswith("CKR_") and found != "CKR_OK"):
            matches += 1
        else:
            unasked += found.startswith("not asked")
            print(f"{name}: expected {value}, got {found}")
    print(f"{mode}: {matches} of {len(answers)} answers match, {len(answers) - matches - unasked} differ, {unasked} not asked")
    return 0 if matches == len(answers) else 1


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    commands = parser.add_subparsers(dest="command", required=True)
    command = commands.add_parser("record", help="ask the questions. The PIN comes from PKCS11_PIN or a prompt")
    command.add_argument("library", help="the path of the PKCS#11 library")
    command.add_argument("file", help="the recording to write")
    command.add_argument("--mode", choices=("FIPS", "NON_FIPS"), required=True, help="the cluster's mode, which PKCS#11 does not report")
    command.add_argument("--slot", type=functools.partial(int, base=0), help="needed if the library has several tokens")
    command = commands.add_parser("compare", help="list the differences, and exit with 1 if there are any")
    command.add_argument("expected", help="a recording, or known-answers.ini")
    command.add_argument("actual", help="a recording")
    options = parser.parse_args()
    try:
        return record(options) if options.command == "record" else compare(options)
    except Refusal as refusal:
        print("{1} returned {0}, so nothing was recorded. Check the PIN and the client's log.".format(*refusal.args), file=sys.stderr)
    except (Failure, OSError, UnicodeError, configparser.Error) as error:
        print(error, file=sys.stderr)
    return 2


if __name__ == "__main__":
    sys.exit(main())
