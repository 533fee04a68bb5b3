"""The programs of examples/data-key with boto3. The argument is buggy or corrected."""

import os
import sys

import boto3
from botocore.config import Config
from botocore.exceptions import ClientError

IS_CORRECTED = sys.argv[1] == "corrected"
PLACE = {"Bucket": "app", "Key": "data-key"}
config = Config(retries={"total_max_attempts": 2})
s3, kms = (boto3.client(name, endpoint_url=os.environ["AWS_ENDPOINT_URL"], config=config) for name in ("s3", "kms"))


def read_key():
    try:
        return s3.get_object(**PLACE)["Body"].read()
    except ClientError as error:
        if IS_CORRECTED and error.response["Error"]["Code"] != "NoSuchKey":
            raise


def create_key():
    key = kms.generate_data_key_without_plaintext(KeyId="alias/app", KeySpec="AES_256")["CiphertextBlob"]
    try:
        s3.put_object(**PLACE, Body=key, **({"IfNoneMatch": "*"} if IS_CORRECTED else {}))
    except ClientError as error:
        if error.response["Error"]["Code"] != "PreconditionFailed":
            raise
        return read_key()
    return key


kms.decrypt(CiphertextBlob=read_key() or create_key())
