"""Prints what role sessions of botocore get at the endpoint argv[1]. A fault expires them before the second kms:ListKeys."""
import json
import os
import sys
from datetime import datetime, timezone
from os.path import dirname, join
from urllib.request import ProxyHandler, Request, build_opener

sys.path.insert(0, join(dirname(__file__), '../support'))
from botocore_s3 import ClientError, Config, session

ACCESS_KEY = {'AccessKeyId': '000000000000', 'SecretAccessKey': 'x'}
aws = session.get_session()


def client(name, credentials):
    return aws.create_client(
        name, 'us-east-1', endpoint_url=sys.argv[1], config=Config(retries={'total_max_attempts': 1}, proxies={}),
        aws_access_key_id=credentials['AccessKeyId'], aws_secret_access_key=credentials['SecretAccessKey'],
        aws_session_token=credentials.get('SessionToken'))


def assume_role():
    return client('sts', ACCESS_KEY).assume_role(RoleArn='arn:aws:iam::000000000000:role/app', RoleSessionName='test')['Credentials']


def result(credentials):
    try:
        client('kms', credentials).list_keys()
        return 'OK'
    except ClientError as error:
        return error.response['Error']['Code']


def operator(method, path, **body):
    headers = {'Authorization': f'Bearer {os.environ["HSMLAB_API_TOKEN"]}'}
    content = json.dumps(body).encode() if body else None
    build_opener(ProxyHandler({})).open(Request(os.environ['HSMLAB_API_URL'] + path, content, headers, method=method)).close()


role = assume_role()
print('before the fault:', result(role))
for name, operation in [('kms', 'list_keys'), ('sts', 'get_caller_identity'), ('s3', 'list_buckets'), ('ec2', 'describe_vpcs')]:
    try:
        getattr(client(name, role), operation)()
    except ClientError as error:
        print(f'{name}:', error.response['ResponseMetadata']['HTTPStatusCode'], '{Code}: {Message}'.format(**error.response['Error']))
operator('DELETE', '/v1/faults')
print('after heal:', result(role))
print('access key:', result(ACCESS_KEY))
role = assume_role()
print('new session:', result(role))
operator('POST', '/v1/faults', fault='expire-credentials')
print('after expire-credentials:', result(role))

role = assume_role()
operator('POST', '/v1/clock/forward', millis=50 * 60_000)
print('after 50 minutes:', result(role))
operator('POST', '/v1/clock/forward', millis=120 * 60_000, keepSessions=True)
print('after a jump that keeps sessions:', result(role))
operator('POST', '/v1/clock/forward', millis=11 * 60_000)
print('after 61 minutes:', result(role))
role = assume_role()
hours = round((role['Expiration'] - datetime.now(timezone.utc)).total_seconds() / 3600)
print(f'issued after the jump: {result(role)}, expires in {hours} h')
