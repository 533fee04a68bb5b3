"""The few PKCS#11 calls that the signers need, with nothing to install. A real program would use PyKCS11 or python-pkcs11."""

import ctypes as c
import os
import sqlite3
import tempfile
from contextlib import closing

ULONG = c.c_ulong
CODES = {
    0x005: "CKR_GENERAL_ERROR",
    0x006: "CKR_FUNCTION_FAILED",
    0x030: "CKR_DEVICE_ERROR",
    0x060: "CKR_KEY_HANDLE_INVALID",
    0x082: "CKR_OBJECT_HANDLE_INVALID",
    0x0B3: "CKR_SESSION_HANDLE_INVALID",
    0x100: "CKR_USER_ALREADY_LOGGED_IN",
    0x101: "CKR_USER_NOT_LOGGED_IN",
    0x191: "CKR_CRYPTOKI_ALREADY_INITIALIZED",
}
CKA_CLASS, CKA_TOKEN, CKA_LABEL, CKA_SIGN, CKA_EC_PARAMS = 0x0, 0x1, 0x3, 0x108, 0x180
CKM_EC_KEY_PAIR_GEN, CKM_ECDSA_SHA256 = 0x1040, 0x1044
CKO_PRIVATE_KEY, CKU_USER, CKF_SERIAL_RW_SESSION = 3, 1, 6
P256 = bytes.fromhex("06082a8648ce3d030107")

module = c.CDLL(os.environ["HSMLAB_PKCS11_MODULE"])


class Pkcs11Error(Exception):
    def __init__(self, function, value):
        self.code = CODES.get(value, hex(value))
        super().__init__(f"{function}: {self.code}")


class Triple(c.Structure):
    """CK_ATTRIBUTE and CK_MECHANISM have the same layout."""

    _fields_ = [("type", ULONG), ("value", c.c_char_p), ("length", ULONG)]


def call(function, *arguments, harmless=None):
    value = getattr(module, function)(*arguments)
    if value != 0 and CODES.get(value, "") != harmless:
        raise Pkcs11Error(function, value)


def template(attributes):
    triples = [Triple(kind, value, len(value)) for kind, value in attributes.items()]
    return (Triple * len(triples))(*triples), ULONG(len(triples))


def open_session():
    call("C_Initialize", None, harmless="CKR_CRYPTOKI_ALREADY_INITIALIZED")
    slot, session = ULONG(), ULONG()
    call("C_GetSlotList", 1, c.byref(slot), c.byref(ULONG(1)))
    call("C_OpenSession", slot, ULONG(CKF_SERIAL_RW_SESSION), None, None, c.byref(session))
    return session


def log_in(session):
    pin = os.environ.get("CLOUDHSM_PIN", "user1:password1").encode()
    call("C_Login", session, ULONG(CKU_USER), pin, ULONG(len(pin)), harmless="CKR_USER_ALREADY_LOGGED_IN")


def find_key(session, label):
    """The handle of the private key with this label, or None."""
    key, count = ULONG(), ULONG()
    call("C_FindObjectsInit", session, *template({CKA_CLASS: bytes(ULONG(CKO_PRIVATE_KEY)), CKA_LABEL: label}))
    call("C_FindObjects", session, c.byref(key), ULONG(1), c.byref(count))
    call("C_FindObjectsFinal", session)
    return key if count.value else None


def make_key(session, label, token=True):
    public, private = ULONG(), ULONG()
    both = {CKA_TOKEN: bytes([token]), CKA_LABEL: label}
    templates = *template({**both, CKA_EC_PARAMS: P256}), *template({**both, CKA_SIGN: b"\1"})
    mechanism = c.byref(Triple(CKM_EC_KEY_PAIR_GEN, None, 0))
    call("C_GenerateKeyPair", session, mechanism, *templates, c.byref(public), c.byref(private))
    return private


def ensure_key(session, label):
    """Finds the key, or generates it. PKCS#11 allows two keys with one label, so copies that start together need a lock."""
    if key := find_key(session, label):
        return key
    # SQLite locks a file on every system. Copies on several machines need a lock that they share.
    path = os.path.join(os.environ.get("HSMLAB_DATA") or tempfile.gettempdir(), "signers.lock")
    with closing(sqlite3.connect(path, timeout=60)) as lock:
        lock.execute("BEGIN EXCLUSIVE")
        return find_key(session, label) or make_key(session, label)


def sign(session, key, message):
    signature = c.create_string_buffer(64)
    call("C_SignInit", session, c.byref(Triple(CKM_ECDSA_SHA256, None, 0)), key)
    call("C_Sign", session, message, ULONG(len(message)), signature, c.byref(ULONG(64)))
    return signature.raw
