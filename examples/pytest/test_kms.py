import os

import boto3
import pytest
from botocore.config import Config


@pytest.fixture
def kms():
    return boto3.client("kms", endpoint_url=os.environ["AWS_ENDPOINT_URL"], config=Config(retries={"mode": "standard"}))


def test_boto3_repeats_a_throttled_call(hsmlab, kms):
    hsmlab("POST", "faults", {"fault": "aws", "action": "kms:GenerateRandom", "error": "ThrottlingException", "times": 1})
    assert kms.generate_random(NumberOfBytes=16)["ResponseMetadata"]["RetryAttempts"] == 1


def test_a_key_is_gone_after_its_waiting_period(hsmlab, kms):
    key = kms.create_key()["KeyMetadata"]["KeyId"]
    kms.schedule_key_deletion(KeyId=key, PendingWindowInDays=7)
    hsmlab("POST", "clock/forward", {"millis": 9 * 24 * 3600 * 1000, "confirm": True})
    with pytest.raises(kms.exceptions.NotFoundException):
        kms.describe_key(KeyId=key)
