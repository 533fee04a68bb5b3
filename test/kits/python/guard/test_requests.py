"""Runs under pytest-guard.ts. The stand-in must receive only the requests of the tests that are named test_passes_*."""

import os
from unittest import mock

import boto3
import pytest
from botocore import UNSIGNED
from botocore.awsrequest import AWSRequest, AWSResponse
from botocore.config import Config
from botocore.exceptions import ClientError
from botocore.httpsession import URLLib3Session
from botocore.loaders import create_loader
from botocore.stub import Stubber
from pytest_hsmlab import HsmlabError
from pytest_hsmlab.endpoints import shell_endpoints

pytestmark = pytest.mark.hsmlab_shared
KMS = "https://kms.us-east-1.amazonaws.com"
SQS = "https://sqs.us-east-1.amazonaws.com"
# Only the profile "gateway" names this address, and the shell does not select it.
GATEWAY = "http://127.0.0.1:4567"
PARTITIONS = [each["outputs"] for each in create_loader().load_data("partitions")["partitions"]]
GUARDED = [
    *sorted({f"https://kms-fips.region.{each[name]}" for each in PARTITIONS for name in ["dnsSuffix", "dualStackDnsSuffix"]}),
    "https://vpce-1.kms.us-east-1.vpce.amazonaws.com",
    "https://KMS.us-east-1.AMAZONAWS.com.:443",
    "http://localhost:4566",
    "http://127.0.0.1:4568",
]


@pytest.mark.parametrize("url", [*GUARDED, None])
def test_a_request_reaches_the_cluster_without_its_proxy(url):
    config = Config(proxies=dict.fromkeys(["http", "https"], "http://127.0.0.1:3128"))
    assert boto3.client("kms", endpoint_url=url, config=config).describe_key(KeyId="alias/hsmlab")


@pytest.mark.parametrize("version", ["s3", "s3v4"])
@pytest.mark.parametrize("host", ["https://s3.amazonaws.com", "https://s3-fips.dualstack.us-east-1.amazonaws.com", "http://localhost:4566"])
def test_a_bucket_in_the_host_and_a_presigned_url(host, version):
    def client(version):
        return boto3.client("s3", endpoint_url=host, config=Config(signature_version=version, s3={"addressing_style": "virtual"}))

    boto3.client("s3").create_bucket(Bucket="orders")
    client("s3v4").put_object(Bucket="orders", Key="a b", Body=host)
    assert boto3.client("s3").get_object(Bucket="orders", Key="a b")["Body"].read().decode() == host
    url = client(version).generate_presigned_url("get_object", {"Bucket": "orders", "Key": "a b"})
    assert URLLib3Session().send(AWSRequest("GET", url).prepare()).text == host


@pytest.mark.parametrize("mode", ["legacy", "standard"])
@pytest.mark.parametrize("url", [SQS, "http://127.0.0.1:4566"])
def test_another_service_is_refused_without_a_retry(url, mode):
    sqs, attempts = boto3.client("sqs", endpoint_url=url, config=Config(retries={"mode": mode, "max_attempts": 3})), []
    sqs.meta.events.register("before-send", lambda **_: attempts.append(1))
    with pytest.raises(HsmlabError, match="for sqs at .*an emulator's address"):
        sqs.list_queues()
    assert attempts == [1]


def list_tables(url, key="local"):
    boto3.client("dynamodb", endpoint_url=url, aws_access_key_id=key, aws_secret_access_key="x").list_tables()


@pytest.mark.parametrize(
    "url, key, origin",
    [
        (SQS, "local", "is one of AWS's own hosts"),
        ("http://127.0.0.1:4566", "local", "comes from AWS_ENDPOINT_URL"),
        ("http://gateway.test:4567", "local", r"comes from \[profile remote] in /.*/\.aws/config"),
        (GATEWAY, "AKIAOFTHEUSER", r"comes from \[profile gateway] in .*, and the access key looks like a real one"),
        (GATEWAY, "ASIAOFTHEUSER", "comes from .* a real one"),
    ],
)
def test_a_refusal_names_the_origin_of_its_address(url, key, origin):
    with pytest.raises(HsmlabError, match=rf"The address {origin}\. "):
        list_tables(url, key)


def test_a_profile_is_guarded_when_a_test_selects_it(monkeypatch):
    monkeypatch.setenv("AWS_PROFILE", "gateway")
    with pytest.raises(HsmlabError, match=r"\[profile gateway]"):
        list_tables(GATEWAY)


@pytest.mark.parametrize("variable, unselected", [("OTHER", ["work"]), ("AWS_PROFILE", None), ("AWS_DEFAULT_PROFILE", None)])
def test_an_endpoint_has_the_unselected_profiles_that_use_it(monkeypatch, tmp_path, variable, unselected):
    (tmp_path / "config").write_text(
        '[default]\nendpoint_url = http://a\n[profile "work"]\nservices = team\nendpoint_url = http://b\n'
        "[services team]\ns3 =\n  endpoint_url = http://c\n"
    )
    monkeypatch.setenv("AWS_CONFIG_FILE", str(tmp_path / "config"))
    monkeypatch.setenv(variable, "work")
    found = {each.address: each.unselected_profiles for each in shell_endpoints()}
    assert [found[f"{host}:80"] for host in "abc"] == [None, unselected, unselected]


def test_mocks_answer_first():
    client = boto3.client("dynamodb", endpoint_url="https://dynamodb.us-east-1.amazonaws.com")
    with Stubber(client) as stubber:
        stubber.add_response("list_tables", {"TableNames": ["stubbed"]})
        assert client.list_tables()["TableNames"] == ["stubbed"]
    client.meta.events.register("before-send", lambda **_: AWSResponse("", 200, {}, mock.Mock(stream=lambda: [b'{"TableNames": []}'])))
    assert client.list_tables()["TableNames"] == []


def test_a_replaced_transport_is_guarded():
    with mock.patch.object(URLLib3Session, "send", side_effect=LookupError) as send, pytest.raises(LookupError):
        boto3.client("kms", endpoint_url=KMS).list_keys()
    assert send.call_args[0][0].url == f"{os.environ['AWS_ENDPOINT_URL']}/"


def test_passes_to_the_own_server():
    with pytest.raises(ClientError, match="400"):
        boto3.client("kms", endpoint_url="http://127.0.0.1:5000").list_keys()


def test_passes_to_the_emulator_of_another_service():
    with pytest.raises(ClientError, match="400"):
        boto3.client("sqs", endpoint_url="http://127.0.0.1:4568").list_queues()


def test_passes_without_a_signature():
    with pytest.raises(ClientError, match="400"):
        boto3.client("kms", endpoint_url="http://127.0.0.1:4566", config=Config(signature_version=UNSIGNED)).list_keys()


@pytest.mark.parametrize("key", ["local", "AKIAIOSFODNN7EXAMPLE"])
def test_passes_to_the_loopback_address_of_an_unselected_profile(key):
    with pytest.raises(ClientError, match="400"):
        list_tables(GATEWAY, key)
