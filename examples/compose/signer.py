"""Signs with a key in CloudHSM, using PyKCS11. POST /sign returns the ECDSA signature of its body, in hex."""

import hashlib
import os
import time
from http.server import BaseHTTPRequestHandler, HTTPServer

import PyKCS11 as p11

ATTEMPTS = int(os.environ.get("ATTEMPTS", "5"))
LABEL = (p11.CKA_LABEL, "orders")
P256 = bytes.fromhex("06082a8648ce3d030107")

library = p11.PyKCS11Lib()
library.load("/opt/cloudhsm/lib/libcloudhsm_pkcs11.so")


class Signer:
    def __init__(self):
        self.session = self.key = None

    def connect(self):
        slot = library.getSlotList(tokenPresent=True)[0]
        library.closeAllSessions(slot)
        self.session = library.openSession(slot, p11.CKF_RW_SESSION)
        self.session.login(os.environ["CLOUDHSM_PIN"])
        found = self.session.findObjects([(p11.CKA_CLASS, p11.CKO_PRIVATE_KEY), LABEL])
        self.key = found[0] if found else self.make_key()

    def make_key(self):
        both = [(p11.CKA_TOKEN, True), LABEL]
        public, private = [*both, (p11.CKA_EC_PARAMS, P256)], [*both, (p11.CKA_SIGN, True)]
        return self.session.generateKeyPair(public, private, p11.MechanismECGENERATEKEYPAIR)[1]

    def sign(self, message):
        """A call that is in flight on a lost HSM fails. Each retry opens a new session."""
        for attempt in range(1, ATTEMPTS + 1):
            try:
                if self.key is None:
                    self.connect()
                return bytes(self.session.sign(self.key, hashlib.sha256(message).digest(), p11.Mechanism(p11.CKM_ECDSA)))
            except p11.PyKCS11Error as error:
                print(f"attempt {attempt}: {error}")
                self.key = None
                if attempt == ATTEMPTS:
                    raise
                time.sleep(0.1 * attempt)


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


signer.sign(b"makes the key before the first request")
HTTPServer(("", 8080), Handler).serve_forever()
