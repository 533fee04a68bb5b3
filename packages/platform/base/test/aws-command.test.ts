import test from 'ava'
import { awsCommand } from '../src/aws-command.ts'

test('an AWS CLI command ends with an endpoint that must have a value', (t) => {
  t.is(awsCommand('kms list-keys'), 'aws kms list-keys --endpoint-url "${AWS_ENDPOINT_URL:?}"')
  t.is(awsCommand('kms list-keys', 'powershell'), 'aws kms list-keys --endpoint-url $env:AWS_ENDPOINT_URL')
})
