"""
Decides where a request may go.

Variables cannot protect the user's account: tests clear and restore them, and a client keeps the endpoint of its creation. The guard
therefore has its own state, which lasts until the process exits. A signed request for a guarded address goes to the cluster while one runs,
and is refused at all other times.
"""

from __future__ import annotations

import contextlib
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any
from urllib.parse import unquote, urlsplit

from .endpoints import SERVICES, ShellEndpoint, address_of, is_among, is_aws, is_loopback, is_selected
from .instance import HsmlabError

SCOPE = re.compile(r"Credential=[^\s&,]*/([\w-]+)/aws4_request")
# AWS's access keys have one of two prefixes. The keys in its documentation, which emulators often use, are not valid.
# Any bearer token may be valid.
AWS_KEY = re.compile(r"(^AWS |Credential=|AWSAccessKeyId=)A[KS]IA(?!\w*EXAMPLE)|^Bearer ")

NO_INSTANCE = (
    "This process has no cluster, because it only lists tests or controls xdist's workers, or because hsmlab has not started. "
    "Move the call into a fixture or a test."
)
STOPPED = "The cluster has stopped with its pytest session. Move the call into a fixture, or into another program if it is meant for AWS."
NO_SERVICE = (
    "hsmlab does not have this service. Mock it, or start the tests with an emulator's address in AWS_ENDPOINT_URL, "
    "under: hsmlab run --services NAMES"
)


def _text(value: object) -> str:
    return value.decode("latin-1") if isinstance(value, bytes) else value if isinstance(value, str) else ""


def signed_service(request: Any) -> str | None:
    """Returns the service of a signed botocore request, and `None` for an unsigned one."""
    authorization, query = _text(request.headers.get("Authorization")), unquote(urlsplit(request.url).query)
    scope = SCOPE.search(f"{authorization} {query}")
    if scope:
        return "s3control" if scope[1] == "s3" and "x-amz-account-id" in request.headers else scope[1]
    # S3's older signature is still the default for presigned URLs.
    if authorization.startswith("AWS ") or "AWSAccessKeyId=" in query:
        return "s3"
    # Bearer tokens and Signature Version 2 name no service.
    return "an AWS service" if authorization or "AWSAccessKeyId=" in _text(request.body) else None


def _has_aws_key(request: Any) -> bool:
    parts = [request.headers.get("Authorization"), unquote(urlsplit(request.url).query), request.body]
    return any(AWS_KEY.search(_text(part)) for part in parts)


class Guard:
    def __init__(self) -> None:
        # The endpoints that are guarded beside AWS's: those of the shell, of placeholders and of all clusters so far.
        self.guarded: list[ShellEndpoint] = []
        # Services that hsmlab lacks may go to these addresses.
        self.emulators: frozenset[str] = frozenset()
        # The endpoint variables of the latest cluster.
        self._endpoints: dict[str, str] = {}
        # Why no request can go to a cluster. `None` while one runs.
        self._refusal: str | None = NO_INSTANCE

    def add(self, endpoints: Iterable[ShellEndpoint], emulators: Iterable[str] = ()) -> None:
        self.emulators = self.emulators.union(emulators)
        self.guarded = self.guarded + [each for each in endpoints if each not in self.guarded]

    @contextlib.contextmanager
    def cluster(self, variables: Mapping[str, str]) -> Iterator[None]:
        # A test may run a pytest session of its own.
        outer = self._endpoints if self._refusal is None else None
        self._endpoints = {name: url for name, url in variables.items() if url and name.startswith("AWS_ENDPOINT_URL")}
        self._refusal = None
        self.add(ShellEndpoint(address_of(url), f"the cluster's {name}") for name, url in self._endpoints.items())
        try:
            yield
        finally:
            if outer is None:
                self._refusal = STOPPED
            else:
                self._endpoints = outer

    def is_cluster(self, url: str) -> bool:
        return self._refusal is None and is_among(address_of(url), map(address_of, self._endpoints.values()))

    def covers(self, url: str) -> bool:
        address = address_of(url)
        return (is_aws(address) or is_among(address, (each.address for each in self.guarded))) and not self.is_cluster(url)

    def _origin(self, address: str, request: Any) -> str | None:
        """
        Says why a covered address is guarded, or returns `None` if this request may go there.

        A loopback address in a profile that nothing selects is usually a local emulator. It can also be a tunnel to AWS, and a session can
        select its profile in code. The address therefore stays guarded for the access keys that AWS could accept.
        """
        endpoints = [each for each in self.guarded if is_among(address, [each.address])]
        if not endpoints:
            return "The address is one of AWS's own hosts."
        selected = [each for each in endpoints if each.unselected_profiles is None or is_selected(each.unselected_profiles)]
        origin = f"The address comes from {(selected or endpoints)[0].source}"
        if selected or not is_loopback(address):
            return f"{origin}."
        return f"{origin}, and the access key looks like a real one." if _has_aws_key(request) else None

    def destination(self, request: Any) -> str:
        """Returns the URL to which a request for a covered URL must go. Raises `HsmlabError`, which botocore does not retry."""
        __tracebackhide__ = True
        address, service = address_of(request.url), signed_service(request)
        origin = service and self._origin(address, request)
        if origin is None or (service not in SERVICES and is_among(address, self.emulators)):
            return request.url
        endpoint = self._endpoints.get("AWS_ENDPOINT_URL") or self._endpoints.get(f"AWS_ENDPOINT_URL_{SERVICES.get(service)}")
        # With --services, a cluster has no common endpoint, and the other services stay where the user has them.
        if self._endpoints and endpoint is None:
            return request.url
        if self._refusal or service not in SERVICES:
            raise HsmlabError(f"hsmlab refused a signed request for {service} at {address}. {origin} {self._refusal or NO_SERVICE}")
        cluster = urlsplit(endpoint)
        return urlsplit(request.url)._replace(scheme=cluster.scheme, netloc=cluster.netloc).geturl()


GUARD = Guard()
