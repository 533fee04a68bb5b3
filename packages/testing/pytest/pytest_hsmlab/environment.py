"""Points the clients of this process, and of its children, at the instance and away from AWS."""

from __future__ import annotations

import atexit
import contextlib
import json
import os
import socket
import sys
from collections.abc import Iterator, Mapping

from .endpoints import ShellEndpoint, address_of, shell_emulators, shell_endpoints
from .guard import GUARD

# Passes the values that the placeholders have replaced from xdist's controller to its workers.
REPLACED = "HSMLAB_PYTEST_REPLACED"
# Passes the shell's endpoints likewise. A worker also inherits the variables of conftest.py, which may name the suite's own servers.
SHELL = "HSMLAB_PYTEST_SHELL"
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
    # boto3's default session keeps the credentials and the profile of its first use.
    if "boto3" in sys.modules:
        sys.modules["boto3"].DEFAULT_SESSION = None
    try:
        yield
    finally:
        _apply(before)
        # The latest handler runs first, so the children of the suite's handlers do not get the shell's account.
        atexit.register(_apply, variables)


def guard_shell() -> None:
    inherited = os.environ.pop(SHELL, None)
    endpoints, emulators = json.loads(inherited) if inherited else (shell_endpoints(), shell_emulators())
    GUARD.add([ShellEndpoint(*each) for each in endpoints], emulators)


@contextlib.contextmanager
def placeholders() -> Iterator[None]:
    """For a process that imports tests but has no instance. The variables exist, and every call fails on this machine."""
    with socket.socket() as closed:
        # A bound port without a listener refuses connections, and no other program can take it.
        closed.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{closed.getsockname()[1]}"
        GUARD.add([ShellEndpoint(address_of(url), "the plug-in's placeholder for AWS_ENDPOINT_URL")])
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
        shell = json.dumps([GUARD.guarded, list(GUARD.emulators)])
        with applied({**variables, REPLACED: json.dumps(_current(variables)), SHELL: shell}):
            yield


def remove_placeholders() -> None:
    _apply(json.loads(os.environ.pop(REPLACED, "{}")))
