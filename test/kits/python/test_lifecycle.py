"""Runs in this order under pytest.int.test.ts, which checks the failures of the tests that are named test_fails_*."""

import json
import os
import signal
from datetime import timedelta
from pathlib import Path

import boto3
import PyKCS11
import pytest
from pytest_hsmlab import HsmlabError

MODULE = os.environ["HSMLAB_PKCS11_MODULE"]
kms = boto3.client("kms")


def create(alias):
    kms.create_alias(AliasName=f"alias/{alias}", TargetKeyId=kms.create_key()["KeyMetadata"]["KeyId"])


def aliases():
    names = [each["AliasName"][len("alias/") :] for each in kms.list_aliases()["Aliases"]]
    return {name for name in names if not name.startswith(("aws/", "hsmlab"))}


@pytest.fixture(scope="session", autouse=True)
def early():
    create("early")


@pytest.fixture(scope="session")
def late():
    create("late")


@pytest.fixture(scope="session")
def broken():
    create("half-done")
    kms.describe_key(KeyId="alias/of-a-session-fixture")


@pytest.fixture
def refused():
    kms.describe_key(KeyId="alias/of-a-fixture")


def test_leaves_a_mess(hsmlab):
    create("mess")
    assert aliases() == {"early", "mess"}
    with pytest.raises(kms.exceptions.NotFoundException):
        kms.describe_key(KeyId="alias/expected")
    hsmlab.inject("aws", action="kms:*", error="AccessDeniedException")


def test_a_late_session_fixture_gets_a_fresh_cluster(late):
    assert aliases() == {"early", "late"}


def test_fails_in_a_session_fixture(broken):
    pass


def test_session_keys_stay():
    assert aliases() == {"early", "late"}


def test_faults(hsmlab):
    first = hsmlab.inject("kill-az", zone="us-east-1a", duration=timedelta(hours=1))
    hsmlab.inject("cut", places=["us-east-1b", "us-east-1c"], one_way=True)
    hsmlab.heal(first)
    assert [each["fault"]["oneWay"] for each in hsmlab("GET", "faults")["active"]] == [True]
    hsmlab.heal()
    assert hsmlab("GET", "faults")["active"] == []
    with pytest.raises(HsmlabError, match="us-east-1z"):
        hsmlab.inject("kill-az", zone="us-east-1z")


@pytest.mark.hsmlab_shared
class TestShared:
    def test_creates(self):
        create("shared")

    def test_finds(self):
        assert "shared" in aliases()


def test_the_group_is_reset():
    assert "shared" not in aliases()


def test_fails_with_pkcs11():
    library = PyKCS11.PyKCS11Lib()
    library.load(MODULE)
    library.openSession(library.getSlotList()[0]).login("user1:password2")


def test_fails_in_a_fixture(refused):
    pass


def test_fails_without_a_refusal():
    assert aliases() == set()


def test_the_options_apply(hsmlab):
    assert hsmlab("GET", "status")["clusters"][0]["mode"] == "NON_FIPS"


def test_fails_if_the_instance_dies(hsmlab):
    os.kill(json.loads(Path(os.environ["HSMLAB_DATA"], "instance.json").read_text())["pid"], signal.SIGKILL)
    hsmlab._process.wait()


def test_fails_without_an_instance():
    pass
