"""Points the clients of this process, and of its children, at the instance and away from AWS."""

from __future__ import annotations

import contextlib
import gc
import json
import os
import socket
import sys
from collections.abc import Collection, Iterator, Mapping

from .instance import HsmlabError

# Passes the values that the placeholders have replaced from xdist's controller to its workers.
REPLACED = "HSMLAB_PYTEST_REPLACED"
NO_PATH = "hsmlab-runs-only-in-processes-that-run-tests"


def _apply(variables: Mapping[str, str]) -> None:
    for name, value in variables.items():
        if value:
            os.environ[name] = value
        else:
            os.environ.pop(name, None)


def _current(variables: Mapping[str, str]) -> dict[str, str]:
    return {name: os.environ.get(name, "") for name in variables}


@contextlib.contextmanager
def applied(variables: Mapping[str, str]) -> Iterator[None]:
    """Sets the variables, and unsets those that are empty."""
    before = _current(variables)
    _apply(variables)
    try:
        yield
    finally:
        _apply(before)


@contextlib.contextmanager
def placeholders() -> Iterator[None]:
    """For a process that imports tests but has no instance. The variables exist, and every call fails on this machine."""
    with socket.socket() as closed:
        # A bound port without a listener refuses connections, and no other program can take it.
        closed.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{closed.getsockname()[1]}"
        variables = {
            **{name: "" for name in os.environ if name.startswith("AWS_ENDPOINT_URL_")},
            **dict.fromkeys(["AWS_PROFILE", "AWS_DEFAULT_PROFILE", "HSMLAB_URL"], ""),
            **dict.fromkeys(["AWS_ENDPOINT_URL", "HSMLAB_API_URL"], url),
            **dict.fromkeys(["AWS_REGION", "AWS_DEFAULT_REGION"], "us-east-1"),
            **dict.fromkeys(["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "HSMLAB_API_TOKEN"], "none"),
            **dict.fromkeys(["HSMLAB_DATA", "HSMLAB_PKCS11_MODULE", "HSMLAB_PKCS11_SOCKET"], NO_PATH),
            "P11_KIT_SERVER_ADDRESS": f"unix:path={NO_PATH}",
            **{name: "" for name in os.environ if name.lower() in ("http_proxy", "all_proxy")},
            "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS": "false",
        }
        with applied({**variables, REPLACED: json.dumps(_current(variables))}):
            yield


def remove_placeholders() -> None:
    _apply(json.loads(os.environ.pop(REPLACED, "{}")))


def _refusal(service: str):
    def refuse(**_):
        __tracebackhide__ = True
        raise HsmlabError(
            f"This {service} client was created before hsmlab started, so its call would not reach hsmlab. "
            "Add --hsmlab to addopts instead of enabling it in conftest.py, and create no client while a plug-in is imported."
        )

    return refuse


@contextlib.contextmanager
def early_clients_refused(endpoints: Collection[str]) -> Iterator[None]:
    """A botocore client keeps the endpoint and credentials of its creation. Clients of other services may belong to a plug-in."""
    if "boto3" in sys.modules:
        sys.modules["boto3"].DEFAULT_SESSION = None
    base = getattr(sys.modules.get("botocore.client"), "BaseClient", None)
    clients = [each for each in gc.get_objects() if issubclass(type(each), base)] if base else []
    with contextlib.ExitStack() as cleanup:
        for meta in (client.meta for client in clients):
            service = meta.service_model.service_name
            if service in ("kms", "cloudhsmv2") and meta.endpoint_url not in endpoints:
                refuse = _refusal(service)
                meta.events.register_last("before-sign", refuse)
                cleanup.callback(meta.events.unregister, "before-sign", refuse)
        yield


@contextlib.contextmanager
def botocore_redirected() -> Iterator[None]:
    """botocore before 1.31, as in Debian 12, ignores AWS_ENDPOINT_URL and would call AWS. This makes it read the variable."""
    try:
        from botocore import __version__ as version
    except ImportError:
        version = None
    if version is None or [int(number) for number in version.split(".")[:2]] >= [1, 31]:
        yield
        return
    from botocore.session import Session

    original = Session.create_client

    def create_client(
        self, service_name, region_name=None, api_version=None, use_ssl=True, verify=None, endpoint_url=None, *args, **kwargs
    ):
        service = self.get_service_model(service_name, api_version).service_id.upper().replace(" ", "_")
        url = endpoint_url or os.environ.get(f"AWS_ENDPOINT_URL_{service}") or os.environ.get("AWS_ENDPOINT_URL")
        return original(self, service_name, region_name, api_version, use_ssl, verify, url, *args, **kwargs)

    Session.create_client = create_client
    try:
        yield
    finally:
        Session.create_client = original
