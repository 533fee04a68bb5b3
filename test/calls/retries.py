"""Calls each `SERVICE_ID,ENDPOINT_PREFIX,ACTION` at the endpoint argv[1] twice in each retry mode, and prints how botocore treated the errors."""
import json
import socket
import sys
import time
from os.path import dirname, join
from urllib.parse import urlsplit

sys.path.insert(0, join(dirname(__file__), '../support'))
from botocore_s3 import ClientError, Config, session
from botocore.retries import standard

# The client of S3 Control puts the account before the host name. Not every system resolves names below localhost.
resolve = socket.getaddrinfo
socket.getaddrinfo = lambda _host, *rest, **named: resolve('127.0.0.1', *rest, **named)
time.sleep = lambda _seconds: None

ACCOUNT = '000000000000'
# Required members select the route of a REST operation.
SAMPLES = {'string': ACCOUNT, 'integer': 1}
MODES = ['legacy', 'standard']
endpoint = f'http://localhost:{urlsplit(sys.argv[1]).port}'
aws = session.get_session()
known = aws.get_available_services()


def client_of(name, mode):
    config = Config(retries={'mode': mode, 'total_max_attempts': 2}, parameter_validation=False, s3={'addressing_style': 'path'})
    keys = {'aws_access_key_id': ACCOUNT, 'aws_secret_access_key': 'hsmlab'}
    return aws.create_client(name, 'us-east-1', endpoint_url=endpoint, config=config, **keys)


def outcome(client, operation):
    shape = client.meta.service_model.operation_model(operation).input_shape
    types = {name: shape.members[name].type_name for name in shape.required_members}
    members = {name: SAMPLES[kind] for name, kind in types.items() if kind in SAMPLES}
    method = next(name for name, each in client.meta.method_to_api_mapping.items() if each == operation)
    try:
        getattr(client, method)(**members)
    except ClientError as error:
        response = error.response
        metadata = response['ResponseMetadata']
        is_throttling = standard.ThrottledRetryableChecker().is_retryable(standard.RetryContext(1, parsed_response=response))
        treatment = ('retried' if metadata['RetryAttempts'] == 1 else 'not retried') + (' as throttling' if is_throttling else '')
        return f"{response['Error']['Code']}, {metadata['HTTPStatusCode']} {treatment}"
    return 'accepted'


seen = {}
for call in sys.argv[2:]:
    service_id, prefix, action = call.split(',')
    name = next(name for name in [service_id.lower().replace(' ', ''), prefix] if name in known)
    clients = [client_of(name, mode) for mode in MODES]
    seen[service_id] = [outcome(client, action.split(':')[1]) for client in clients * 2]
print(json.dumps(seen))
