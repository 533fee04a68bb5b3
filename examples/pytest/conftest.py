"""
Fixtures for an hsmlab instance that is already running, such as a container. They read the variables of `hsmlab env` or `hsmlab run`.
To let pytest start its own instances, use the plug-in instead: docs/testing/pytest.md.
"""

import json
import os
import urllib.error
import urllib.request
import warnings

import pytest


def call(method, path, body=None, allowed=()):
    """Calls hsmlab's HTTP API. A rejected request fails the test with its reason, unless its code is allowed."""
    request = urllib.request.Request(
        f"{os.environ['HSMLAB_API_URL']}/v1/{path}",
        method=method,
        data=None if body is None else json.dumps(body).encode(),
        headers={"Authorization": f"Bearer {os.environ['HSMLAB_API_TOKEN']}", "Content-Type": "application/json"},
    )
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as answer:
            return json.load(answer)
    except urllib.error.HTTPError as refusal:
        error = json.load(refusal)
    if error["code"] not in allowed:
        pytest.fail(error["message"])
    return None


@pytest.fixture(scope="session")
def checkpoint():
    """Only the first run on an instance takes the checkpoint. Later runs return to it, which also cleans up after an interrupted run."""
    if call("POST", "reset", allowed=["NoCheckpoint"]) is None:
        # Create the keys and users that all tests share here.
        call("POST", "checkpoint")


@pytest.fixture(autouse=True)
def hsmlab(checkpoint, request):
    """The API client. Every test starts from the checkpoint, and leaves nothing behind."""
    # hsmlab chaos explore names the test in each finding, and sets HSMLAB_TEST to run only that test again.
    name = request.node.nodeid[:500]
    if os.environ.get("HSMLAB_TEST", "") not in ("", name):
        pytest.skip("HSMLAB_TEST names another test")
    if os.environ.get("HSMLAB_RUN"):
        call("POST", "test", {"name": name})
    yield call
    missed = call("POST", "missed-faults")
    call("POST", "reset")
    if missed["isFailure"]:
        pytest.fail(missed["summary"])
    if missed["summary"]:
        warnings.warn(missed["summary"])
