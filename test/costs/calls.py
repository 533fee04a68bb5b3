"""Reads the name of one kind of call from each line of its input, makes the call, and prints a line."""

import sys

import PyKCS11 as p11

PIN = "user1:password1"
library = p11.PyKCS11Lib()
library.load(sys.argv[1])
slot = library.getSlotList()[0]
session = library.openSession(slot, p11.CKF_RW_SESSION)
session.login(PIN)


def generate(*attributes, mechanism=p11.CKM_AES_KEY_GEN):
    return session.generateKey([(p11.CKA_VALUE_LEN, 32), *attributes], p11.Mechanism(mechanism))


def flags(*names):
    return [(getattr(p11, "CKA_" + name), True) for name in names]


AES = [(p11.CKA_CLASS, p11.CKO_SECRET_KEY), (p11.CKA_KEY_TYPE, p11.CKK_AES)]
P256 = (p11.CKA_EC_PARAMS, bytes.fromhex("06082a8648ce3d030107"))
WRAP = p11.Mechanism(0x80002109)  # CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD
aes = generate((p11.CKA_LABEL, "aes"), *flags("TOKEN", "ENCRYPT", "WRAP", "UNWRAP"))
data_key = generate(*flags("TOKEN"))
hmac = generate(*flags("TOKEN", "SIGN"), mechanism=p11.CKM_GENERIC_SECRET_KEY_GEN)
_, ec = session.generateKeyPair([P256, *flags("TOKEN")], flags("TOKEN", "SIGN"), p11.MechanismECGENERATEKEYPAIR)
wrapped = session.wrapKey(aes, data_key, WRAP)

CALLS = {
    "a signature": lambda: session.sign(ec, bytes(32), p11.Mechanism(p11.CKM_ECDSA)),
    "an HMAC": lambda: session.sign(hmac, bytes(32), p11.Mechanism(p11.CKM_SHA256_HMAC)),
    "an encryption": lambda: session.encrypt(aes, bytes(32), p11.Mechanism(p11.CKM_AES_ECB)),
    "a search by label": lambda: session.findObjects([(p11.CKA_LABEL, "aes")]),
    "an attribute read": lambda: session.getAttributeValue(aes, [p11.CKA_LABEL]),
    "a further session": lambda: library.openSession(slot).closeSession(),
    "a session key": lambda: session.destroyObject(generate()),
    "a token key": lambda: session.destroyObject(generate(*flags("TOKEN"))),
    "a wrap": lambda: session.wrapKey(aes, data_key, WRAP),
    "an unwrapped key": lambda: session.destroyObject(session.unwrapKey(aes, wrapped, AES, WRAP)),
    "a logout and login": lambda: (session.logout(), session.login(PIN)),
}

for line in sys.stdin:
    CALLS[line.strip()]()
    print("done", flush=True)
