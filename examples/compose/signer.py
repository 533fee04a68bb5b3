"""Signs with a key in CloudHSM, using PyKCS11. POST /sign returns the ECDSA signature of its body, in hex."""

import hashlib
import os
import random
import sys
import time
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, HTTPServer

import PyKCS11 as p11

START_SECONDS = 300
REQUEST_SECONDS = 8
LABEL = (p11.CKA_LABEL, "orders")
P256 = bytes.fromhex("06082a8648ce3d030107")
NO_LIBRARY = -1
# A retry cannot fix these errors, and repeating a wrong password locks the user for every program.
FATAL = {NO_LIBRARY, p11.CKR_PIN_INCORRECT, p11.CKR_PIN_INVALID, p11.CKR_PIN_LEN_RANGE, p11.CKR_PIN_LOCKED}
# These errors say nothing about the session or the key: an HSM was lost, was busy, or took a backup.
PASSING = {p11.CKR_FUNCTION_FAILED, p11.CKR_DEVICE_ERROR}


def retry(action, seconds):
    """Repeats the action with exponential backoff and jitter, until it succeeds or the time is up."""
    deadline, pause = time.monotonic() + seconds, 0.05
    while True:
        try:
            return action()
        except p11.PyKCS11Error as error:
            if error.value in FATAL:
                sys.exit(f"giving up: {error}")
            if time.monotonic() >= deadline:
                raise
            print(f"retrying: {error}", file=sys.stderr)
        time.sleep(random.uniform(pause / 2, pause))
        pause = min(2 * pause, 2)


class Library(p11.PyKCS11Lib):
    def load(self, path):
        """Loading calls C_Initialize, which can fail while no HSM answers or many clients start."""
        self.path = path
        retry(self.initialize, START_SECONDS)

    def initialize(self):
        super().load(self.path)

    def first_slot(self):
        """The slots are fixed by C_Initialize. If no HSM answered then, only a new initialization finds the cluster."""
        with suppress(p11.PyKCS11Error, IndexError):
            return self.getSlotList(tokenPresent=True)[0]
        self.initialize()
        slots = self.getSlotList(tokenPresent=True)
        if not slots:
            raise p11.PyKCS11Error(p11.CKR_TOKEN_NOT_PRESENT)
        return slots[0]


library = Library()
library.load("/opt/cloudhsm/lib/libcloudhsm_pkcs11.so")


class Signer:
    """Finds its key once and keeps it. With one HSM left, a key that is in use still works, but a new look-up fails."""

    def __init__(self):
        self.session = self.key = None

    def connect(self):
        slot = library.first_slot()
        library.closeAllSessions(slot)
        self.session = library.openSession(slot, p11.CKF_RW_SESSION)
        self.session.login(os.environ["CLOUDHSM_PIN"])
        # A failed generation may have created the key, so every attempt searches first.
        found = self.session.findObjects([(p11.CKA_CLASS, p11.CKO_PRIVATE_KEY), LABEL])
        self.key = found[0] if found else self.make_key()

    def make_key(self):
        both = [(p11.CKA_TOKEN, True), LABEL]
        public, private = [*both, (p11.CKA_EC_PARAMS, P256)], [*both, (p11.CKA_SIGN, True)]
        return self.session.generateKeyPair(public, private, p11.MechanismECGENERATEKEYPAIR)[1]

    def sign_once(self, digest):
        if self.key is None:
            self.connect()
        try:
            return bytes(self.session.sign(self.key, digest, p11.Mechanism(p11.CKM_ECDSA)))
        except p11.PyKCS11Error as error:
            if error.value not in PASSING or not self.is_logged_in():
                self.key = None
            raise

    def is_logged_in(self):
        try:
            return self.session.getSessionInfo().state == p11.CKS_RW_USER_FUNCTIONS
        except p11.PyKCS11Error:
            return False

    def sign(self, message, seconds=REQUEST_SECONDS):
        return retry(lambda: self.sign_once(hashlib.sha256(message).digest()), seconds)


signer = Signer()


class Handler(BaseHTTPRequestHandler):
    def answer(self, status, text):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(f"{text}\n".encode())

    def do_GET(self):
        self.answer(200 if self.path == "/health" else 404, self.path)

    def do_POST(self):
        message = self.rfile.read(int(self.headers.get("content-length", 0)))
        try:
            self.answer(200, signer.sign(message).hex())
        except p11.PyKCS11Error as error:
            self.answer(503, error)

    def log_message(self, *_):
        pass


signer.sign(b"makes the key before the first request", START_SECONDS)
HTTPServer(("", 8080), Handler).serve_forever()
