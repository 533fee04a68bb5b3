"""Runs in this order under pytest.int.test.ts. All tests pass."""

import unittest
from datetime import timedelta

import boto3
import pytest

kms = boto3.client("kms")
created = []
twice = pytest.mark.parametrize("run", [1, 2])


def create(name):
    created.append(name)
    kms.create_alias(AliasName=f"alias/x-{name}", TargetKeyId=kms.create_key()["KeyMetadata"]["KeyId"])


def keys():
    return {each["AliasName"][len("alias/x-") :] for each in kms.list_aliases()["Aliases"] if "/x-" in each["AliasName"]}


def faults_and_hours(hsmlab):
    return len(hsmlab("GET", "faults")["active"]), round(hsmlab("GET", "clock")["aheadMicros"] / 3.6e9)


def role_client():
    role = boto3.client("sts").assume_role(RoleArn="arn:aws:iam::000000000000:role/app", RoleSessionName="test")["Credentials"]
    return boto3.Session(role["AccessKeyId"], role["SecretAccessKey"], role["SessionToken"]).client("kms")


@pytest.fixture(scope="session")
def late(hsmlab):
    assert faults_and_hours(hsmlab) == (0, 0)
    create("late")


@pytest.fixture(scope="session")
def unrelated():
    pass


@pytest.fixture(scope="session")
def by_name():
    create("by-name")


@pytest.fixture(scope="module")
def after_a_change():
    create("after-a-change")


class TestOutage:
    @pytest.fixture(scope="class", autouse=True)
    def roles(self, hsmlab):
        create("class")
        expired = role_client()
        hsmlab.inject("expire-credentials")
        kept = role_client()
        hsmlab.forward_clock(timedelta(hours=2), keep_sessions=True)
        fault = hsmlab.inject("kill-az", zone=f"{hsmlab.region}a")
        yield expired, kept
        hsmlab.heal(fault)
        kms.delete_alias(AliasName="alias/x-class")

    @twice
    def test_lasts(self, hsmlab, roles, run):
        assert (faults_and_hours(hsmlab), keys()) == ((1, 2), {"class"})
        expired, kept = roles
        kept.list_keys()
        with pytest.raises(Exception, match="ExpiredToken"):
            expired.list_keys()
        assert "--keep-sessions" in hsmlab("GET", "refusals")["summary"]
        create("own")

    def test_a_fixture_without_effect_repeats_no_set_up(self, hsmlab, unrelated):
        assert (faults_and_hours(hsmlab), created.count("class")) == ((1, 2), 1)

    def test_a_late_session_fixture(self, hsmlab, late):
        assert (faults_and_hours(hsmlab), keys()) == ((1, 2), {"class", "late"})


class TestParameters:
    @pytest.fixture(scope="class", params=["a", "b"])
    def parameter(self, request):
        create(request.param)
        return request.param

    @pytest.fixture(scope="class")
    def above(self):
        create("above")

    def test_only_the_current_one_lasts(self, parameter, above):
        assert keys() == {"late", parameter, "above"}


class TestUnittest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        create("unittest")

    def test_first(self):
        assert keys() == {"late", "unittest"}

    test_second = test_first


@twice
def test_requests_by_name(hsmlab, request, run):
    request.getfixturevalue("by_name")
    assert (faults_and_hours(hsmlab), keys()) == ((0, 0), {"late", "by-name"})
    create("own")
    request.getfixturevalue("after_a_change")
    assert "after-a-change" in keys()
    assert (created.count("late"), created.count("by-name")) == (1, 1)
