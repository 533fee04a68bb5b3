"""Prints what botocore gets at the endpoint argv[1] under the fault short-session, with a static and a renewed session."""
import sys
from concurrent.futures import ThreadPoolExecutor
from os.path import dirname, join

sys.path.insert(0, join(dirname(__file__), '../support'))
from botocore_s3 import Config, outcome, session

ROLE = 'arn:aws:iam::000000000000:role/'
settings = {'region_name': 'us-east-1', 'endpoint_url': sys.argv[1], 'config': Config(proxies={})}
aws = session.get_session()
role = aws.create_client('sts', **settings).assume_role(RoleArn=ROLE + 'static', RoleSessionName='test')['Credentials']
static = aws.create_client(
    'kms', aws_access_key_id=role['AccessKeyId'], aws_secret_access_key=role['SecretAccessKey'],
    aws_session_token=role['SessionToken'], **settings)
renewed = session.Session(profile='renewed').create_client('kms', **settings)

with ThreadPoolExecutor() as pool:
    for results in pool.map(lambda kms: [outcome(kms.list_keys) for _ in range(2)], [static, renewed, renewed]):
        print(*results)
