"""Makes the requests of request-cases.ts with PyKCS11. Arguments: pairs of a user and a case. Prints `done` or `refused` for each."""
import os
import ssl
import sys

import PyKCS11 as P

WRAP = P.Mechanism(0x8000210A)  # CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD
ECB = P.Mechanism(P.CKM_AES_ECB)
CMAC = P.Mechanism(P.CKM_AES_CMAC)
SECRET = [(P.CKA_CLASS, P.CKO_SECRET_KEY), (P.CKA_KEY_TYPE, P.CKK_AES)]
P256 = bytes.fromhex("06082a8648ce3d030107")

library = P.PyKCS11Lib()
library.load(os.environ["HSMLAB_PKCS11_MODULE"])


def find(label):
    return session.findObjects([(P.CKA_LABEL, label)])[0]


def named(label):
    return [(P.CKA_TOKEN, True), (P.CKA_LABEL, label)]


def read(label):
    if session.getAttributeValue(find(label), [P.CKA_VALUE])[0] is None:
        raise P.PyKCS11Error(P.CKR_ATTRIBUTE_SENSITIVE)


def query_length(label):
    template = P.LowLevel.ckattrlist(1)
    template[0].SetType(P.CKA_VALUE)
    assert library.lib.C_GetAttributeValue(session.session, find(label), template) == P.CKR_OK
    wrapped = P.ckbytelist()
    assert library.lib.C_WrapKey(session.session, WRAP.to_native(), find("kek"), find(label), wrapped) == P.CKR_OK
    assert len(wrapped) == 48


def store_certificate():
    with open(os.environ["CERTIFICATE"]) as file:
        value = ssl.PEM_cert_to_DER_cert(file.read())
    kind = [(P.CKA_CLASS, P.CKO_CERTIFICATE), (P.CKA_CERTIFICATE_TYPE, P.CKC_X_509), (P.CKA_SUBJECT, b"\x30\x00")]
    session.createObject(kind + named("certificate") + [(P.CKA_VALUE, value)])


CASES = {
    "browse": lambda: [session.getAttributeValue(key, [P.CKA_LABEL]) for key in session.findObjects()] + [session.generateRandom(8)],
    "sign": lambda label: session.sign(find(label), b"x", CMAC),
    "verify": lambda label: session.verify(find(label), b"x", session.sign(find("kek"), b"x", CMAC), CMAC),
    "encrypt": lambda label: session.encrypt(find(label), bytes(16), ECB),
    "decrypt": lambda label: session.decrypt(find(label), bytes(16), ECB),
    "generate": lambda size: session.generateKey(named("generated") + [(P.CKA_VALUE_LEN, int(size))]),
    "pair": lambda curve: session.generateKeyPair(
        named("pair") + [(P.CKA_EC_PARAMS, P256 if curve == "p256" else b"x")], named("pair"), P.MechanismECGENERATEKEYPAIR
    ),
    "import": lambda size: session.createObject(SECRET + named("imported") + [(P.CKA_VALUE, bytes(int(size)))]),
    "wrap": lambda label: session.wrapKey(find("kek"), find(label), WRAP),
    "length": query_length,
    "read": read,
    "change": lambda label: session.setAttributeValue(find(label), [(P.CKA_ID, b"\x01")]),
    "delete": lambda label: session.destroyObject(find(label)),
    "store": store_certificate,
}

slot = library.getSlotList()[0]
for user, case in zip(sys.argv[1::2], sys.argv[2::2]):
    session = library.openSession(slot, P.CKF_RW_SESSION)
    session.login(f"{user}:password1")
    name, *arguments = case.removeprefix("read-only ").split()
    if case.startswith("read-only "):
        session = library.openSession(slot)
    try:
        CASES[name](*arguments)
        print("done")
    except P.PyKCS11Error:
        print("refused")
    session.logout()
    library.closeAllSessions(slot)
