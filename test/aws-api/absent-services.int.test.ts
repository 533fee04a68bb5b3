import test from 'ava'
import { requireTool } from '../support/tools.ts'
import { refusal, startWithClients } from './with-clients.ts'

const CALLS = [
  ['dynamodb', 'DYNAMODB', 'list-tables'],
  ['sns', 'SNS', 'list-topics'],
  ['lambda', 'LAMBDA', 'list-functions'],
  ['route53', 'ROUTE_53', 'list-hosted-zones'],
  ['cloudformation', 'CLOUDFORMATION', 'list-stacks'],
  ['sesv2', 'SESV2', 'list-email-identities'],
] as const

test('the AWS CLI shows which service hsmlab lacks, and how to send its calls elsewhere', async (t) => {
  const command = requireTool(t, 'aws')
  if (command === undefined) return
  const instance = await startWithClients(t)
  for (const [service, id, operation] of CALLS) {
    const message = await refusal(instance.aws(command, service), operation)
    t.regex(message, new RegExp(`operation: hsmlab does not have .*, set AWS_ENDPOINT_URL_${id}=https://`), service)
  }
})
