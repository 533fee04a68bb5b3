"""Runs a command beside a stand-in for AWS, for the shell's endpoints and for its proxy. Needs a network namespace of its own."""

import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

PORTS = {443: "aws", 3128: "proxy", 4566: "variable", 4567: "file", 4568: "sqs", 5000: "own"}


class Handler(BaseHTTPRequestHandler):
    def handle(self) -> None:
        with open("received", "a") as file:
            file.write(f"{PORTS[self.server.server_port]}\n")
        if self.server.server_port != 443:
            super().handle()

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.wfile.write(b"HTTP/1.0 400 Bad Request\r\n\r\n<Response><Error><Code>400</Code></Error></Response>")

    def log_message(self, *_: object) -> None:
        pass


open("received", "w").close()
for port in PORTS:
    threading.Thread(target=ThreadingHTTPServer(("127.0.0.1", port), Handler).serve_forever, daemon=True).start()
sys.exit(subprocess.call(sys.argv[1:]))
