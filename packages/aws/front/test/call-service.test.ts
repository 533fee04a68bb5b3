import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import {
  type Ask,
  type CallRecord,
  type Caller,
  type Service,
  serviceCaller,
  serviceCalls,
  type ServiceModel,
} from '@hsmlab/aws-front'
import { ResourcePolicyCodec } from '@hsmlab/policy'
import { memoryLogger } from '@hsmlab/ports/memory'

const MODEL: ServiceModel = {
  title: 'Dates',
  signingName: 'dates',
  serviceId: 'Dates',
  apiVersion: '2026-01-01',
  endpointPrefix: 'dates',
  protocol: 'json',
  operations: { GetDate: { method: 'POST', path: '/' } },
  shapes: {},
}
const dates: Service = { model: MODEL, rows: { GetDate: { run: ({ Zone }) => E.right({ Date: Zone }) } } }
const accountRegion = { account: '111122223333', region: 'us-east-1' }

const world = (refusal?: string) => {
  const asked: Ask[] = []
  const records: CallRecord[] = []
  const caller: Caller = {
    accountRegion,
    identity: { account: '111122223333', kind: 'user', name: 'alice' },
    isTemporary: false,
    refusalOf: (ask) => {
      asked.push(ask)
      return refusal === undefined ? undefined : { message: refusal, reason: { cause: 'The test denies it.' } }
    },
  }
  const env = { logger: memoryLogger(), record: (record: CallRecord) => void records.push(record) }
  const callService = serviceCalls(env, () => [dates])
  const call = { caller, requestId: 'r1', via: 's3.amazonaws.com' }
  return { asked, records, ask: (name: string) => callService('Dates', name, { Zone: 'UTC' }, call) }
}

test('a call on behalf of a caller is authorized with the calling service, and recorded', async (t) => {
  const { asked, records, ask } = world()
  t.deepEqual(await ask('GetDate'), E.right({ Date: 'UTC' }))
  t.deepEqual(asked, [{ action: 'dates:GetDate', resource: '*', calledVia: 's3.amazonaws.com' }])
  t.like(records, [{ operation: 'GetDate', requestId: 'r1', via: 's3.amazonaws.com', input: { Zone: 'UTC' } }])
})

test('a refused call of a service is recorded with its error', async (t) => {
  const { records, ask } = world('You may not.')
  const refused = E.left({
    code: 'AccessDeniedException',
    message: 'You may not.',
    reason: { cause: 'The test denies it.' },
  })
  t.deepEqual(await ask('GetDate'), refused)
  t.deepEqual(records[0]?.outcome, refused)
})

test('a call of an unimplemented operation by a service is a server error', async (t) => {
  t.like(await world().ask('SetDate'), { left: { code: 'InternalFailure', status: 500 } })
})

test('a service principal needs a resource policy that matches its name and source ARN', (t) => {
  const sourceArn = 'arn:aws:cloudtrail:us-east-1:111122223333:trail/audit'
  const caller = serviceCaller('cloudtrail.amazonaws.com', { accountRegion, sourceArn })
  const ask = (principal: string, source: string): Ask => {
    const policy = ResourcePolicyCodec.decode({
      Version: '2012-10-17',
      Statement: {
        Effect: 'Allow',
        Principal: { Service: principal },
        Action: 's3:PutObject',
        Resource: '*',
        Condition: { StringEquals: { 'aws:SourceArn': source } },
      },
    })
    if (E.isLeft(policy)) throw new Error('the policy cannot be read')
    const resource = { account: accountRegion.account, policy: policy.right }
    return { action: 's3:PutObject', resource: 'arn:aws:s3:::logs/one', policies: { resource } }
  }
  t.is(caller.refusalOf(ask('cloudtrail.amazonaws.com', sourceArn)), undefined)
  t.regex(
    caller.refusalOf(ask('cloudtrail.amazonaws.com', `${sourceArn}2`))?.message ?? '',
    /^User: cloudtrail\.amazonaws\.com/,
  )
  t.not(caller.refusalOf(ask('config.amazonaws.com', sourceArn)), undefined)
})
