"""
Puts the guard into botocore and aiobotocore.

A client calls `Endpoint._send` only if no mock, such as moto or a Stubber, has answered. The HTTP session below it has the guard too, for
code that signs its own requests. That place alone would not do, because suites replace its method.
"""

from __future__ import annotations

import functools
import os
from collections.abc import Callable
from copy import copy
from typing import Any
from urllib.parse import urlsplit

from .after_import import AfterImport
from .guard import GUARD


def _replaying_cassette() -> Any:
    """The active cassette of vcr, which works below botocore, unless that cassette may record."""
    from botocore.awsrequest import AWSHTTPSConnectionPool

    cassette = getattr(AWSHTTPSConnectionPool.ConnectionCls, "cassette", None)
    return cassette if getattr(cassette, "write_protected", None) is True else None


def _is_replayed(request: Any) -> bool:
    """A replaying cassette still sends the requests that its filters ignore."""
    cassette = _replaying_cassette()
    if cassette is None:
        return False
    from vcr.request import Request

    body = request.body if isinstance(request.body, (bytes, str)) else None
    return bool(cassette.filter_request(Request(request.method, request.url, body, dict(request.headers))))


def _redirected(request: Any, url: str) -> Any:
    original = urlsplit(request.url)
    result = copy(request)
    result.url, result.headers = url, request.headers.copy()
    # The signature covers the host in lower case and without a default port, and the host may name a bucket.
    host = original.netloc.rpartition("@")[2].lower()
    has_default_port = (original.scheme, original.port) in [("http", 80), ("https", 443)]
    result.headers.setdefault("Host", host.rpartition(":")[0] if has_default_port else host)
    return result


def _guard(owner: type, method: str, is_mocked: Callable[[Any], bool] = _is_replayed) -> None:
    send = getattr(owner, method)

    @functools.wraps(send)
    def guarded(self: Any, request: Any) -> Any:
        __tracebackhide__ = True
        url = GUARD.destination(request) if GUARD.covers(request.url) and not is_mocked(request) else request.url
        return send(self, request if url == request.url else _redirected(request, url))

    setattr(owner, method, guarded)


def _patch_http_session(module: Any) -> None:
    _guard(module.URLLib3Session, "send")
    original = module.ProxyConfiguration.proxy_url_for

    def proxy_url_for(self: Any, url: str) -> str | None:
        # An older vcr, such as 4.2, would apply its filters to the proxy's address, and might then send the request.
        is_direct = GUARD.is_cluster(url) or (GUARD.covers(url) and _replaying_cassette() is not None)
        return None if is_direct else original(self, url)

    module.ProxyConfiguration.proxy_url_for = proxy_url_for


def _read_endpoint_variables(module: Any) -> None:
    """botocore before 1.31, as in Debian 12, ignores AWS_ENDPOINT_URL. Its presigned URLs, and services that go elsewhere, would name AWS."""
    if [int(number) for number in module.__version__.split(".")[:2]] >= [1, 31]:
        return
    original = module.Session.create_client

    def create_client(
        self, service_name, region_name=None, api_version=None, use_ssl=True, verify=None, endpoint_url=None, *args, **kwargs
    ):
        service = self.get_service_model(service_name, api_version).service_id.upper().replace(" ", "_")
        url = endpoint_url or os.environ.get(f"AWS_ENDPOINT_URL_{service}") or os.environ.get("AWS_ENDPOINT_URL")
        return original(self, service_name, region_name, api_version, use_ssl, verify, url, *args, **kwargs)

    module.Session.create_client = create_client


BOTOCORE_PATCHES = AfterImport(
    {
        "botocore.endpoint": lambda module: _guard(module.Endpoint, "_send"),
        "botocore.httpsession": _patch_http_session,
        "botocore.session": _read_endpoint_variables,
        "aiobotocore.endpoint": lambda module: _guard(module.AioEndpoint, "_send", is_mocked=lambda _: False),
    }
)
