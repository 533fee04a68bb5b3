"""Makes the calls in the table of docs/testing/softhsm.md, in its order, and prints their return values.

Arguments: the library, the PIN, and the security officer's PIN.
"""

import os
import sys

import PyKCS11 as P

path, pin, officer_pin = sys.argv[1:]
library = P.PyKCS11Lib()
library.load(path)
session = library.openSession(library.getSlotList(True)[0], P.CKF_RW_SESSION)
AES = [(P.CKA_VALUE_LEN, 32), (P.CKA_ENCRYPT, True)]
NAME = bytes.fromhex("300e310c300a06035504030c03416e6e")
CERTIFICATE = [(P.CKA_CLASS, P.CKO_CERTIFICATE), (P.CKA_CERTIFICATE_TYPE, P.CKC_X_509), (P.CKA_SUBJECT, NAME)]


def report(call):
    try:
        call()
        print("CKR_OK")
    except P.PyKCS11Error as error:
        print(P.CKR[error.value])


session.login(pin)
bare = session.createObject([(P.CKA_CLASS, P.CKO_SECRET_KEY), (P.CKA_KEY_TYPE, P.CKK_AES), (P.CKA_VALUE, bytes(32))])
key = session.generateKey(AES)
report(lambda: session.encrypt(bare, bytes(16), P.Mechanism(P.CKM_AES_ECB)))
report(lambda: session.generateKeyPair([(P.CKA_MODULUS_BITS, 1024), (P.CKA_PUBLIC_EXPONENT, (1, 0, 1))], []))
report(lambda: session.generateKey([*AES, (P.CKA_PRIVATE, False)]))
report(lambda: session.generateKey([*AES, (P.CKA_SENSITIVE, False)]))
report(lambda: session.encrypt(key, b"data", P.AES_GCM_Mechanism(os.urandom(12), b"", 128)))
report(lambda: session.setAttributeValue(key, [(P.CKA_LABEL, "renamed")]))
report(lambda: session.createObject([*CERTIFICATE, (P.CKA_TOKEN, True), (P.CKA_VALUE, NAME)]))
report(lambda: session.createObject([(P.CKA_CLASS, P.CKO_DATA), (P.CKA_VALUE, b"data")]))
report(lambda: session.generateKey([], P.Mechanism(P.CKM_DES3_KEY_GEN)))
session.logout()
report(lambda: session.generateRandom(16))
report(lambda: session.login(officer_pin, P.CKU_SO))
