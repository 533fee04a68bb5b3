"""Resets hsmlab under a PKCS#11 program, once between its calls and once during one: logins.py MODULE"""
import json
import os
import sys
import threading
import urllib.request

import PyKCS11 as p


def api(path, body=None):
    headers = {'Authorization': 'Bearer ' + os.environ['HSMLAB_API_TOKEN'], 'Content-Type': 'application/json'}
    data = json.dumps(body).encode() if body else None
    request = urllib.request.Request(f"{os.environ['HSMLAB_API_URL']}/v1/{path}", data, headers, method='POST')
    urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request).read()


def outcome(call):
    try:
        call()
        return 'CKR_OK'
    except p.PyKCS11Error as error:
        return p.CKR[error.value]


def log_in():
    session = library.openSession(slot, p.CKF_RW_SESSION)
    print('logged in before:', session.getSessionInfo().state == p.CKS_RW_USER_FUNCTIONS)
    session.login('user1:password1')
    session.digest(b'x', p.Mechanism(p.CKM_SHA256))
    return session


library = p.PyKCS11Lib()
library.load(sys.argv[1])
slot = library.getSlotList()[0]
old = log_in()
api('reset')
old, older = log_in(), old
print('old session:', outcome(older.getSessionInfo))

api('reset')
print('old session first:', outcome(lambda: old.digest(b'x', p.Mechanism(p.CKM_SHA256))))
old = log_in()

# PyKCS11 keeps Python's lock during a call, so another process asks for the reset.
api('faults', {'fault': 'call', 'function': 'C_GenerateRandom', 'hang': True})
reader, writer = os.pipe()
if os.fork() == 0:
    threading.Event().wait(0.3)
    api('reset')
    os.write(writer, b'.')
    os._exit(0)
outcome(lambda: old.generateRandom(8))
print('the held call has returned')
os.read(reader, 1)
log_in()
