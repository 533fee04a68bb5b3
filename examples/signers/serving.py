import os
from http.server import BaseHTTPRequestHandler, HTTPServer

from cryptoki import Pkcs11Error, ensure_key, log_in, module, open_session


def connect():
    session = open_session()
    try:
        log_in(session)
        return session, ensure_key(session, b"orders")
    except Pkcs11Error:
        module.C_CloseSession(session)
        raise


def serve(sign_order):
    """Answers each GET on the port in PORT with a signature, or with 503."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            try:
                status, body = 200, sign_order().hex()
            except Pkcs11Error as error:
                status, body = 503, str(error)
            self.send_response(status)
            self.end_headers()
            self.wfile.write(body.encode())

    HTTPServer((os.environ.get("LISTEN_ADDRESS", "127.0.0.1"), int(os.environ["PORT"])), Handler).serve_forever()
