"""Wraps a key, unwraps it as a readable session key, and prints its length, without reading it. Usage: unwrap-readable.py PIN KEK KEY"""
import os
import sys

import PyKCS11 as p

NO_PAD = p.Mechanism(0x80002109)
READABLE = [(p.CKA_CLASS, p.CKO_SECRET_KEY), (p.CKA_KEY_TYPE, p.CKK_AES), (p.CKA_EXTRACTABLE, True), (p.CKA_SENSITIVE, False)]

library = p.PyKCS11Lib()
library.load(os.environ["HSMLAB_PKCS11_MODULE"])
session = library.openSession(library.getSlotList()[0], p.CKF_RW_SESSION)
session.login(sys.argv[1])
kek, key = (session.findObjects([(p.CKA_LABEL, label)])[0] for label in sys.argv[2:])
copy = session.unwrapKey(kek, session.wrapKey(kek, key, NO_PAD), READABLE, NO_PAD)
print(session.getAttributeValue(copy, [p.CKA_VALUE_LEN])[0])
