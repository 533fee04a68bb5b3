"""Points the clients of this process, and of its children, at the instance and away from AWS."""

from __future__ import annotations

import contextlib
import json
import os
import socket
from collections.abc import Iterator, Mapping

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
