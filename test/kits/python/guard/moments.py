"""A conftest.py that calls the function of init's template at each moment, after each change of the environment, and records the outcomes."""

import atexit
import json
import os
import threading
from pathlib import Path
from unittest import mock

import boto3
import botocore.loaders
import botocore.session
import pytest
from test_hsmlab import encrypt_order

PROCESS = os.environ.get("PYTEST_XDIST_WORKER", "main")
CHANGES = json.loads(Path("changes.json").read_text())
# Each new loader would read botocore's models again.
LOADER = botocore.loaders.create_loader()


def call(moment: str) -> None:
    for name, change in CHANGES.items():
        with mock.patch.dict(os.environ, **change), mock.patch("boto3.DEFAULT_SESSION"):
            session = botocore.session.get_session()
            session.register_component("data_loader", LOADER)
            boto3.setup_default_session(botocore_session=session)
            try:
                outcome = encrypt_order()["CiphertextBlob"] and "encrypted"
            except Exception as error:
                outcome = f"{type(error).__name__}: {error}"
        with open("outcomes", "a") as file:
            file.write(json.dumps({"process": PROCESS, "moment": moment, "change": name, "outcome": outcome}) + "\n")


def fixture_of(scope: str):
    @pytest.fixture(scope=scope, autouse=True, name=f"around_{scope}")
    def around():
        call(f"{scope} set-up")
        yield
        call(f"{scope} teardown")

    return around


def hook_of(name: str):
    return lambda: call(name)


def late() -> None:
    threading.main_thread().join()
    call("late timer")


for scope in ["session", "package", "module", "class", "function"]:
    globals()[f"around_{scope}"] = fixture_of(scope)
for hook in ["configure", "sessionstart", "runtest_setup", "runtest_teardown", "sessionfinish", "unconfigure"]:
    globals()[f"pytest_{hook}"] = hook_of(hook)
call("import")
atexit.register(call, "atexit")
threading.Timer(0, late).start()
