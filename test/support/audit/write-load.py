"""Generates, wraps and destroys keys under the wrapping key `wrapper` until it is killed. Prints a line for each acknowledged wrap."""
import os

import PyKCS11 as p

library = p.PyKCS11Lib()
library.load(os.environ['HSMLAB_PKCS11_MODULE'])
session = library.openSession(library.getSlotList(tokenPresent=True)[0], p.CKF_RW_SESSION)
session.login('user1:password1')


def generate(*attributes):
    return session.generateKey([(p.CKA_TOKEN, True), (p.CKA_VALUE_LEN, 32), *attributes], p.Mechanism(p.CKM_AES_KEY_GEN))


CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD = 0x80002109
found = session.findObjects([(p.CKA_LABEL, 'wrapper')])
wrapping = found[0] if found else generate((p.CKA_LABEL, 'wrapper'), (p.CKA_WRAP, True))
while True:
    key = generate((p.CKA_EXTRACTABLE, True))
    session.wrapKey(wrapping, key, p.Mechanism(CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD))
    print('wrapped', flush=True)
    session.destroyObject(key)
