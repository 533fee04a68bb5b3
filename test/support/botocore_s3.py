"""Clients of S3 as boto3 makes them, and what calls came to."""
from botocore import session
from botocore.config import Config
from botocore.exceptions import ClientError


def s3_client(endpoint, key_id='000000000000', secret='hsmlab', region='us-east-1', **s3):
    config = Config(s3={'addressing_style': 'path', **s3}, signature_version='s3v4', retries={'total_max_attempts': 1})
    keys = {'aws_access_key_id': key_id, 'aws_secret_access_key': secret}
    return session.get_session().create_client('s3', region, endpoint_url=endpoint, config=config, **keys)


def outcome(call, *names, **members):
    """`accepted`, the member of the answer that `names` lead to, or the code of an error with its status."""
    try:
        answer = call(**members)
    except ClientError as error:
        return [error.response['Error']['Code'], error.response['ResponseMetadata']['HTTPStatusCode']]
    for name in names:
        answer = answer.get(name)
    return answer if names else 'accepted'
