"""Tries every known way to the value of each key that a user sees, with PyKCS11.

Usage: extract-keys.py PIN KNOWN_KEY_IN_HEX. Prints JSON: by label and way, what came out in hexadecimal. The ways `read` and
`decrypt` give the value. The ways `known` and `unwrap` give lists of wrapped keys, for the caller to open with the known key.
"""
import json
import os
import sys

import PyKCS11 as p

CKM_CLOUDHSM_AES_GCM = 0x80001087
AES = [(p.CKA_CLASS, p.CKO_SECRET_KEY), (p.CKA_KEY_TYPE, p.CKK_AES)]

library = p.PyKCS11Lib()
library.load(os.environ["HSMLAB_PKCS11_MODULE"])
session = library.openSession(library.getSlotList()[0], p.CKF_RW_SESSION)
session.login(sys.argv[1])


def gcm():
    """The HSM draws the IV, and puts it before the ciphertext."""
    mechanism = p.AES_GCM_Mechanism(b"", b"", 128)
    mechanism.to_native().mechanism = CKM_CLOUDHSM_AES_GCM
    return mechanism


def tried(attempt, *arguments):
    try:
        return [bytes(attempt(*arguments)).hex()]
    except p.PyKCS11Error:
        return []


def wrap(under, key):
    return session.wrapKey(under, key, gcm())


def wrap_and_decrypt(under, key):
    return session.decrypt(under, wrap(under, key), gcm())


def wrap_and_unwrap(under, key):
    copy = session.unwrapKey(under, wrap(under, key), AES + [(p.CKA_EXTRACTABLE, True)], gcm())
    return wrap(known, copy)


keys = [key for kind in (p.CKO_SECRET_KEY, p.CKO_PRIVATE_KEY) for key in session.findObjects([(p.CKA_CLASS, kind)])]
wrapping = session.findObjects(AES + [(p.CKA_WRAP, True)])
known = session.createObject(AES + [(p.CKA_VALUE, bytes.fromhex(sys.argv[2])), (p.CKA_WRAP, True)])
own = session.generateKey([(p.CKA_VALUE_LEN, 32), (p.CKA_WRAP, True), (p.CKA_DECRYPT, True)])

results = {}
for key in keys:
    label, value = (session.getAttributeValue(key, [name])[0] for name in (p.CKA_LABEL, p.CKA_VALUE))
    results[label] = {
        "read": [bytes(value).hex()] if value else [],
        "known": [out for under in [known] + wrapping for out in tried(wrap, under, key)],
        "decrypt": [out for under in [own] + wrapping for out in tried(wrap_and_decrypt, under, key)],
        "unwrap": [out for under in wrapping for out in tried(wrap_and_unwrap, under, key)],
    }
session.closeSession()
print(json.dumps(results))
