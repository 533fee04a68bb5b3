import test from 'ava'
import { startWithClients } from './with-clients.ts'

const REGION = 'us-east-1'
const JSON_TYPE = 'application/x-amz-json-1.1'
const FORM_TYPE = 'application/x-www-form-urlencoded'

/** Without an IAM file, a signature only has to be well formed. */
const authorizationFor = (service: string): string =>
  `AWS4-HMAC-SHA256 Credential=000000000000/20261124/${REGION}/${service}/aws4_request, ` +
  `SignedHeaders=host;x-amz-date, Signature=${'0a'.repeat(32)}`

type RawRequest = Readonly<{ service: string; path?: string; type: string; target?: string; body: string }>

const json = (service: string, target: string, input: object): RawRequest => ({
  service,
  type: JSON_TYPE,
  target,
  body: JSON.stringify(input),
})
const form = (service: string, parameters: Readonly<Record<string, string>>): RawRequest => ({
  service,
  type: FORM_TYPE,
  body: new URLSearchParams(parameters).toString(),
})
const ram = (operation: string, input: object): RawRequest => ({
  service: 'ram',
  path: operation,
  type: 'application/json',
  body: JSON.stringify(input),
})

test('every paginated service refuses a NextToken that belongs to another list', async (t) => {
  const instance = await startWithClients(t)
  const ask = async ({ service, path = '', type, target, body }: RawRequest) => {
    const named = target === undefined ? {} : { 'x-amz-target': target }
    const headers = { 'content-type': type, authorization: authorizationFor(service), ...named }
    const answer = await fetch(`${instance.endpoint}/${path}`, { method: 'POST', headers, body })
    return { status: answer.status, text: await answer.text() }
  }
  const describe = (Action: string, more: Readonly<Record<string, string>>) =>
    form('ec2', { Action, Version: '2016-11-15', ...more })

  const create = { HsmType: 'hsm2m.medium', Mode: 'FIPS', SubnetIds: instance.subnetIds.slice(0, 1) }
  for (const _each of [1, 2]) await ask(json('cloudhsm', 'BaldrApiService.CreateCluster', create))
  const clusters = await ask(json('cloudhsm', 'BaldrApiService.DescribeClusters', { MaxResults: 1 }))
  const { NextToken: ofClusters } = JSON.parse(clusters.text) as { NextToken: string }
  // The minimum page size is five.
  const [subnetId = ''] = instance.subnetIds
  const tags = [1, 2, 3, 4, 5, 6].map((i) => [`Tag.${i}.Key`, `key${i}`] as const)
  await ask(describe('CreateTags', { 'ResourceId.1': subnetId, ...Object.fromEntries(tags) }))
  const { text: page } = await ask(describe('DescribeTags', { MaxResults: '5' }))
  const [, ofTags = ''] = /<nextToken>(.*)<\/nextToken>/.exec(page) ?? []
  t.regex((await ask(describe('DescribeTags', { MaxResults: '5', NextToken: ofTags }))).text, /key6/)

  for (const [asked, code] of [
    [json('cloudhsm', 'BaldrApiService.DescribeClusters', { NextToken: 'x' }), 'CloudHsmInvalidRequestException'],
    [json('cloudhsm', 'BaldrApiService.DescribeBackups', { NextToken: ofClusters }), 'CloudHsmInvalidRequestException'],
    [json('logs', 'Logs_20140328.DescribeLogGroups', { nextToken: 'x' }), 'InvalidParameterException'],
    [describe('DescribeVpcs', { NextToken: 'x' }), 'InvalidParameterValue'],
    [describe('DescribeSubnets', { NextToken: ofTags }), 'InvalidParameterValue'],
    [describe('DescribeInstances', { NextToken: ofTags }), 'InvalidParameterValue'],
    [ram('getresourceshares', { resourceOwner: 'SELF', nextToken: 'x' }), 'InvalidNextTokenException'],
    [form('iam', { Action: 'ListAccountAliases', Version: '2010-05-08', Marker: 'x' }), 'ValidationError'],
  ] as const) {
    const { status, text } = await ask(asked)
    t.is(status, 400, asked.body)
    t.regex(text, /token|marker/i, asked.body)
    if (asked.service !== 'ram') t.true(text.includes(code), text)
  }
})
