"""A PKCS#11 program that runs one command for each line of its input, and prints one line with the result."""
import ctypes
import os
import signal
import sys

import PyKCS11 as p

MODULE = os.environ["HSMLAB_PKCS11_MODULE"]
module = ctypes.CDLL(MODULE)
functions = ctypes.POINTER(ctypes.c_void_p)()
module.C_GetFunctionList(ctypes.byref(functions))
# The list begins with its version, and then has C_Initialize.
initialize = ctypes.CFUNCTYPE(ctypes.c_ulong, ctypes.c_void_p)(functions[1])
library = p.PyKCS11Lib()
NAMES = p.CKR
session = key = None
workers = []


def start():
    """Prints the id of the cluster."""
    global session
    # PyKCS11Lib.load would hide the return value of C_Initialize.
    check(initialize(None))
    library.load(MODULE)
    slot = library.getSlotList(True)[0]
    session = library.openSession(slot, p.CKF_SERIAL_SESSION | p.CKF_RW_SESSION)
    session.login("user1:password1")
    return library.getSlotInfo(slot).slotDescription.split()[1]


def check(code):
    if code != 0:
        raise p.PyKCS11Error(code)


def generate(is_token):
    template = [(p.CKA_VALUE_LEN, 32), (p.CKA_TOKEN, is_token), (p.CKA_ENCRYPT, True), (p.CKA_LABEL, "payload")]
    return session.generateKey(template, p.Mechanism(p.CKM_AES_KEY_GEN))


def session_key():
    global key
    key = generate(False)


def find():
    global key
    key = session.findObjects([(p.CKA_LABEL, "payload")])[0]


def fork(count):
    """Forks workers that initialize the library and stay. Prints how many were admitted."""
    admitted = 0
    for _ in range(int(count)):
        result, report = os.pipe()
        child = os.fork()
        if child == 0:
            os.write(report, bytes([initialize(None) == 0]))
            signal.pause()
        workers.append(child)
        admitted += os.read(result, 1)[0]
        os.close(result)
        os.close(report)
    return str(admitted)


def kill_worker():
    child = workers.pop(0)
    os.kill(child, signal.SIGKILL)
    os.waitpid(child, 0)


COMMANDS = {
    "start": start,
    "random": lambda: session.generateRandom(8),
    "token-key": lambda: generate(True),
    "session-key": session_key,
    "find": find,
    "encrypt": lambda: session.encrypt(key, bytes(16), p.Mechanism(p.CKM_AES_ECB)),
    "relabel": lambda: session.setAttributeValue(key, [(p.CKA_LABEL, "new")]),
    "fork": fork,
    "kill-worker": kill_worker,
}

for line in sys.stdin:
    name, *arguments = line.split()
    try:
        result = COMMANDS[name](*arguments)
        print(result if isinstance(result, str) else "ok", flush=True)
    except p.PyKCS11Error as error:
        print(NAMES.get(error.value, error), flush=True)
