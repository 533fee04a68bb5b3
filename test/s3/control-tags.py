"""Tags a bucket at argv[1] through S3 Control as boto3 does, and prints what each call came to."""
import json
import socket
import sys
from os.path import dirname, join
from urllib.parse import urlsplit

sys.path.insert(0, join(dirname(__file__), '../support'))
from botocore_s3 import outcome, s3_client, session

# The client puts the account before the host name. Not every system resolves names below localhost.
resolve = socket.getaddrinfo
socket.getaddrinfo = lambda _host, *rest, **named: resolve('127.0.0.1', *rest, **named)

ACCOUNT, OTHER = '000000000000', '111122223333'
endpoint = f'http://localhost:{urlsplit(sys.argv[1]).port}'


def control_client(key_id):
    keys = {'aws_access_key_id': key_id, 'aws_secret_access_key': 'hsmlab'}
    return session.get_session().create_client('s3control', 'us-east-1', endpoint_url=endpoint, **keys)


def tags(**pairs):
    return [{'Key': key, 'Value': value} for key, value in pairs.items()]


s3, control = s3_client(endpoint), control_client(ACCOUNT)
bucket = {'AccountId': ACCOUNT, 'ResourceArn': 'arn:aws:s3:::tagged'}
s3.create_bucket(Bucket='tagged', CreateBucketConfiguration={'Tags': tags(a='1')})
seen = {'created': outcome(control.list_tags_for_resource, 'Tags', **bucket)}
control.tag_resource(**bucket, Tags=tags(a='2', b='', c='3'))
control.untag_resource(**bucket, TagKeys=['c', 'never'])
seen['changed'] = outcome(s3.get_bucket_tagging, 'TagSet', Bucket='tagged')
seen['wrong tags'] = [
    outcome(control.tag_resource, **bucket, Tags=wrong)[0]
    for wrong in [tags(a='1') * 2, tags(**{'aws:a': ''}), tags(a='1,2'), tags(**{f'k{n}': '' for n in range(49)})]
]
control.untag_resource(**bucket, TagKeys=['a', 'b'])
seen['none'] = [outcome(control.list_tags_for_resource, 'Tags', **bucket), outcome(s3.get_bucket_tagging, Bucket='tagged')]
seen['refused'] = [
    outcome(control.list_tags_for_resource, AccountId=ACCOUNT, ResourceArn='arn:aws:s3:::missing'),
    outcome(control_client(OTHER).tag_resource, **bucket, Tags=tags(a='1')),
    outcome(control.get_public_access_block, AccountId=ACCOUNT),
]

# A bucket with the name of the account, and a key with the path of S3 Control.
hosted = s3_client(endpoint, addressing_style='virtual')
hosted.create_bucket(Bucket=ACCOUNT)
place = {'Bucket': ACCOUNT, 'Key': 'v20180820/tags/arn:aws:s3:::tagged'}
hosted.put_object(**place, Body=b'an object')
seen['object'] = hosted.get_object(**place)['Body'].read().decode()
print(json.dumps(seen))
