"""Prints what boto3 and the AWS CLI get with the settings of the environment alone."""

import os
import subprocess
import sys

import boto3

key = boto3.client("kms").describe_key(KeyId="alias/hsmlab")["KeyMetadata"]
caller = boto3.client("sts").get_caller_identity()
clusters = boto3.client("cloudhsmv2").describe_clusters()["Clusters"]
buckets = boto3.client("s3").list_buckets()["Buckets"]
print(key["Origin"], caller["Account"], len(clusters), len(buckets), flush=True)

aws = os.path.join(os.path.dirname(sys.executable), "aws")
subprocess.run([aws, "kms", "describe-key", "--key-id", "alias/hsmlab", "--query", "KeyMetadata.Origin", "--output", "text"], check=True)
