import { CloudTrail, type LookupAttributeKey, type LookupEventsCommandInput } from '@aws-sdk/client-cloudtrail'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { awsError, type Input, type Outcome, type Service } from '@hsmlab/aws-front'
import { ACCOUNT, memoryEndpoint, outcomeOf, titleWithChecks } from '@hsmlab/aws-front/testing'
import type { TrailRecord } from '../../src/record/trail-record.ts'
import { world } from '../world.ts'

export const Name = 'audit'
export const S3BucketName = 'trails'
export const arnOf = (name: string): string => `arn:aws:cloudtrail:us-east-1:${ACCOUNT}:trail/${name}`
export const TrailARN = arnOf(Name)
export const unknown = (trail: string, code = 'TrailNotFoundException'): string =>
  `${code}: Unknown trail: ${trail} for the user: ${ACCOUNT}`

const OPERATION = { method: 'POST', path: '/', input: 'Request' }
/** A stub of CloudWatch Logs, whose calls CloudTrail records. */
const logsWith = (logGroups: Input[]): Service => ({
  model: {
    title: 'Logs',
    signingName: 'logs',
    serviceId: 'CloudWatch Logs',
    apiVersion: '2014-03-28',
    endpointPrefix: 'logs',
    targetPrefix: 'Logs_20140328',
    protocol: 'json',
    jsonVersion: '1.1',
    operations: { CreateLogGroup: OPERATION, DescribeLogGroups: OPERATION },
    shapes: {
      Request: {
        type: 'structure',
        members: { logGroupName: { shape: 'Text' }, logGroupNamePrefix: { shape: 'Text' } },
      },
      Text: { type: 'string' },
    },
  },
  rows: {
    CreateLogGroup: {
      run: (group) => {
        logGroups.push(group)
        return E.right({})
      },
    },
    DescribeLogGroups: { run: () => E.right({}) },
  },
})

export const openLab = async (t: ExecutionContext, strict: boolean) => {
  const logGroups: Input[] = [{ logGroupName: 'trail' }]
  const hints: string[] = []
  const intercept = (operation: string, { logGroupName }: Input): Outcome<Input> | undefined => {
    if (operation === 'DescribeKey') return E.left(awsError('NotFoundException', 'no such key'))
    const isAbsent =
      operation === 'ListTagsLogGroup' && !logGroups.some((group) => group['logGroupName'] === logGroupName)
    return isAbsent ? E.left(awsError('ResourceNotFoundException', 'no such group')) : undefined
  }
  const { open, close, clock, random, engine, trail, refuse, bucket } = world({ strict, intercept })
  await open(true)
  t.teardown(close)
  const { user, session } = memoryEndpoint(
    { clock, random, engine, record: trail().record, refused: ({ cure = '' }) => void hints.push(cure) },
    [...trail().services, logsWith(logGroups)],
    true,
  )
  const api = new CloudTrail(user('owner'))
  await api.createTrail({ Name, S3BucketName })
  return {
    api,
    user,
    session,
    clock,
    bucket,
    /** What `hsmlab why` advises for each refusal. */
    hints,
    /** Makes S3 fail with this code, or work again. */
    failS3: (code?: string) => refuse(code === undefined ? undefined : awsError(code, '')),
    describe: async () => (await api.getTrail({ Name })).Trail,
    /** Compares AWS's code and message, without the note of a rule that follows them. */
    refuses: async (call: Promise<unknown>, expected: string) =>
      t.is((await outcomeOf(call)).split(' [AWS rule ')[0], expected),
    dateIn: (seconds: number) => new Date(clock.wallMicros() / 1000 + seconds * 1000),
    /** The matching events, each with its parsed `record`. */
    lookUp: async (AttributeKey: LookupAttributeKey, AttributeValue: string, more: LookupEventsCommandInput = {}) => {
      await clock.advance(1000)
      const { Events = [] } = await api.lookupEvents({ LookupAttributes: [{ AttributeKey, AttributeValue }], ...more })
      return Events.map((event) => ({ ...event, record: JSON.parse(event.CloudTrailEvent ?? '') as TrailRecord }))
    },
  }
}

export type Lab = Awaited<ReturnType<typeof openLab>>

/** Restates checks of `behavioral/cloudtrail` in the AWS Emulator Evaluation Suite (CC0-1.0). The trail `Name` exists. */
export const check = (
  title: string,
  checks: string,
  run: (t: ExecutionContext, lab: Lab) => Promise<void>,
  { strict = false } = {},
): void => test(titleWithChecks(title, checks), async (t) => run(t, await openLab(t, strict)))
