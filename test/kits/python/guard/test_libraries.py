"""Runs under pytest-guard.long.ts, with the real mocking libraries. The stand-in must receive nothing."""

import asyncio
import json
import os
from unittest import mock

import aiobotocore.session
import boto3
import freezegun
import httpretty
import pytest
import responses
import vcr
from moto import mock_aws
from pyfakefs.fake_filesystem_unittest import Patcher
from pytest_hsmlab import HsmlabError

KMS = "https://kms.us-east-1.amazonaws.com/"
SQS = "https://sqs.us-east-1.amazonaws.com/"
MOCKS = {
    "freezegun": lambda: freezegun.freeze_time("2001-01-01"),
    "httpretty": lambda: httpretty.enabled(allow_net_connect=False),
    "moto": mock_aws,
    "pyfakefs": Patcher,
    "responses": responses.RequestsMock,
    "vcr that records": lambda: vcr.use_cassette("unused.yaml"),
    "vcr that replays": lambda: vcr.use_cassette("unused.yaml", record_mode="none"),
}


@pytest.fixture(scope="class", params=MOCKS)
def library(request):
    with MOCKS[request.param]():
        yield
    assert not os.path.exists("unused.yaml")


class TestChannel:
    @pytest.mark.parametrize("_", range(2))
    def test_calls_and_resets_work(self, library, hsmlab, _):
        hsmlab.inject("throttle")
        assert len(hsmlab.missed_faults()) == 1


def test_without_sockets(socket_disabled, hsmlab):
    assert hsmlab("GET", "status")["clusters"]


@pytest.mark.allow_hosts(["127.0.0.1"])
def test_with_sockets_for_loopback():
    assert boto3.client("kms").describe_key(KeyId="alias/hsmlab")


def test_moto_answers_only_while_it_is_active(monkeypatch):
    monkeypatch.setenv("AWS_ENDPOINT_URL_SQS", SQS)
    with mock_aws(config={"core": {"mock_credentials": False}}):
        sqs = boto3.client("sqs")
        assert sqs.create_queue(QueueName="orders")["QueueUrl"]
        assert boto3.client("kms").describe_key(KeyId="alias/hsmlab")
    with pytest.raises(HsmlabError):
        sqs.list_queues()


@pytest.mark.parametrize(
    ("options", "is_replayed"),
    [({}, True), ({"ignore_localhost": True}, True), ({"record_mode": "all"}, False), ({"before_record_request": lambda _: None}, False)],
)
def test_vcr_replays_but_does_not_reach_aws(tmp_path, options, is_replayed):
    request = {"method": "POST", "uri": KMS, "body": "{}", "headers": {}}
    response = {"status": {"code": 200, "message": "OK"}, "headers": {}, "body": {"string": '{"NextMarker": "recorded"}'}}
    (tmp_path / "kms.yaml").write_text(json.dumps({"version": 1, "interactions": [{"request": request, "response": response}]}))
    with vcr.use_cassette(tmp_path / "kms.yaml", **options):
        assert (boto3.client("kms", endpoint_url=KMS).list_keys().get("NextMarker") == "recorded") == is_replayed


@mock.patch.dict(os.environ, {name: os.environ[name] for name in ["HOME", "HTTP_PROXY"]}, clear=True)
def test_aiobotocore():
    async def calls():
        session = aiobotocore.session.get_session()
        async with session.create_client("kms") as kms, session.create_client("sqs") as sqs:
            assert await kms.describe_key(KeyId="alias/hsmlab")
            with pytest.raises(HsmlabError):
                await sqs.list_queues()

    asyncio.run(calls())
