"""
Sends requests to the HTTP API of the instance, whatever a suite has mocked.

The plug-in calls the instance while a test's fixtures are active, and these may replace parts of `urllib`, `http.client` and `socket`.
This file therefore uses the C module below `socket`, and binds its functions at the import. HTTP/1.0 needs no parser, because the response
has no chunks and ends with the connection.
"""

from __future__ import annotations

from _socket import SOCK_STREAM, getaddrinfo, socket
from json import dumps, loads
from string import punctuation
from typing import Any
from urllib.parse import quote, urlsplit

CALL_SECONDS_MAX = 300
READ_BYTES_MAX = 65536


class Channel:
    def __init__(self, url: str, token: str):
        parts = urlsplit(url)
        self._family, *_, self._address = getaddrinfo(parts.hostname, parts.port, 0, SOCK_STREAM)[0]
        self._headers = f"Host: {parts.netloc}\r\nAuthorization: Bearer {token}\r\nContent-Type: application/json"

    def call(self, method: str, path: str, body: Any) -> tuple[int, Any]:
        """Returns the status and the JSON of the response. Raises `OSError` if there is no complete response."""
        content = "" if body is None else dumps(body)
        request = f"{method} /v1/{quote(path, punctuation)} HTTP/1.0\r\n{self._headers}\r\nContent-Length: {len(content)}\r\n\r\n{content}"
        connection = socket(self._family, SOCK_STREAM)
        try:
            connection.settimeout(CALL_SECONDS_MAX)
            connection.connect(self._address)
            connection.sendall(request.encode())
            response = b"".join(iter(lambda: connection.recv(READ_BYTES_MAX), b""))
        finally:
            connection.close()
        head, _, result = response.partition(b"\r\n\r\n")
        try:
            return int(head.split()[1]), loads(result)
        except (IndexError, ValueError):
            raise OSError(f"the response to {method} {path} is incomplete, or is not JSON") from None
