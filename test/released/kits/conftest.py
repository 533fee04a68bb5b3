"""Fixtures for the hsmlab instance that `hsmlab run` or `hsmlab env` selected."""

import json
import os
import urllib.error
import urllib.request

import pytest


def call(method, path, body=None):
    """Calls hsmlab's HTTP API. A rejected request fails the test with its reason."""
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
        pytest.fail(json.load(refusal)["message"])


@pytest.fixture(scope="session")
def checkpoint():
    """Create the keys and users that all tests share before this call."""
    call("POST", "checkpoint")


@pytest.fixture(autouse=True)
def hsmlab(checkpoint):
    """The API client. Every test starts from the checkpoint."""
    call("POST", "reset")
    return call
