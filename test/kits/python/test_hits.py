"""Runs under hits.int.test.ts, with require-hit. conftest.py creates `early` before it enables the plug-in."""

import boto3
import pytest
from conftest import early

kms = boto3.client("kms")


@pytest.fixture(scope="class")
def outage(hsmlab):
    hsmlab.inject("kill-az", zone="us-east-1a")


@pytest.fixture(scope="class")
def slow_kms(hsmlab):
    hsmlab.inject("aws", action="kms:ListKeys", latency="1ms")


def test_an_early_client_reaches_the_cluster():
    assert early.describe_key(KeyId="alias/hsmlab")


def test_no_call_is_expected(hsmlab):
    hsmlab.inject("aws", action="kms:*", error="ThrotlingException")
    hsmlab.inject("disk-slow", place="audit", millis=1)
    assert hsmlab.missed_faults() == ["aws kms:* --error ThrotlingException", "disk-slow audit --millis 1"]


def test_is_skipped(hsmlab):
    hsmlab.inject("throttle")
    pytest.skip()


class TestHitSetUp:
    def test_without_a_call(self, slow_kms):
        pass

    def test_with_a_call(self, slow_kms):
        kms.list_keys()


class TestMissedSetUp:
    def test_fails_with_a_standard_key(self, outage):
        kms.create_key()


@pytest.mark.hsmlab_shared
class TestShared:
    def test_injects(self, hsmlab):
        hsmlab.inject("aws", action="kms:ListKeys", latency="1ms")

    def test_calls(self):
        kms.list_keys()
