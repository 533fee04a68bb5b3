"""Signs for each request, and exits for its supervisor. The arguments are tenacity's attempts, and the failed requests before the exit."""

import os
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

from cryptoki import Pkcs11Error, ensure_key, log_in, open_session, sign
from tenacity import retry, stop_after_attempt, wait_exponential

attempts, failures_max = map(int, sys.argv[1:])
sign_with_retries = retry(stop=stop_after_attempt(attempts), wait=wait_exponential(0.1), reraise=True)(sign)
session = open_session()
log_in(session)
key = ensure_key(session, b"orders")
failures = 0


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        global failures
        try:
            sign_with_retries(session, key, b"an order")
            failures = 0
        except Pkcs11Error:
            failures += 1
        self.send_response(503 if failures else 200)
        self.end_headers()
        if failures == failures_max:
            os._exit(1)


HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
