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

from .endpoints import SERVICES, address_of, is_among, is_aws
from .instance import HsmlabError

SCOPE = re.compile(r"Credential=[^\s&,]*/([\w-]+)/aws4_request")

NO_INSTANCE = (
    "This process has no cluster, because it only lists tests or controls xdist's workers, or because hsmlab has not started. "
    "Move the call into a fixture or a test."
)
STOPPED = "The cluster has stopped with its pytest session. Move the call into a fixture, or into another program if it is meant for AWS."
NO_SERVICE = (
    "hsmlab does not have this service. Mock it, or send it elsewhere by naming the services that hsmlab should serve "
    "in pytest's configuration: hsmlab_options = --services kms,cloudhsmv2"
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


class Guard:
    def __init__(self) -> None:
        # The addresses that are guarded beside AWS's: those of the shell, of placeholders and of all clusters so far.
        self.addresses: frozenset[str] = frozenset()
        # Services that hsmlab lacks may go to these addresses.
        self.emulators: frozenset[str] = frozenset()
        # The endpoint variables of the latest cluster.
        self._endpoints: dict[str, str] = {}
        # Why no request can go to a cluster. `None` while one runs.
        self._refusal: str | None = NO_INSTANCE

    def add(self, addresses: Iterable[str], emulators: Iterable[str] = ()) -> None:
        self.emulators = self.emulators.union(emulators)
        self.addresses = self.addresses.union(addresses)

    @contextlib.contextmanager
    def cluster(self, variables: Mapping[str, str]) -> Iterator[None]:
        # A test may run a pytest session of its own.
        outer = self._endpoints if self._refusal is None else None
        self._endpoints = {name: url for name, url in variables.items() if url and name.startswith("AWS_ENDPOINT_URL")}
        self._refusal = None
        self.add(map(address_of, self._endpoints.values()))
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
        return (is_aws(address) or is_among(address, self.addresses)) and not self.is_cluster(url)

    def destination(self, request: Any) -> str:
        """Returns the URL to which a request for a covered URL must go. Raises `HsmlabError`, which botocore does not retry."""
        __tracebackhide__ = True
        address, service = address_of(request.url), signed_service(request)
        if service is None or (service not in SERVICES and is_among(address, self.emulators)):
            return request.url
        endpoint = self._endpoints.get("AWS_ENDPOINT_URL") or self._endpoints.get(f"AWS_ENDPOINT_URL_{SERVICES.get(service)}")
        # With --services, a cluster has no common endpoint, and the other services stay where the user has them.
        if self._endpoints and endpoint is None:
            return request.url
        if self._refusal or service not in SERVICES:
            raise HsmlabError(f"hsmlab refused a signed request for {service} at {address}. {self._refusal or NO_SERVICE}")
        cluster = urlsplit(endpoint)
        return urlsplit(request.url)._replace(scheme=cluster.scheme, netloc=cluster.netloc).geturl()


GUARD = Guard()
