import test from 'ava'
import { type JsonResponse, newCluster } from '@hsmlab/aws-cloudhsm/testing'
import type { Json } from '@hsmlab/base'
import { STRICT } from '@hsmlab/ports'
import { apiLab } from '../api.ts'

const api = await apiLab()

const A = 'hsm-aaaaaaaaaaa'
const B = 'hsm-bbbbbbbbbbb'
const SECOND = 1_000_000
/** An audit record at `1000 + second` seconds after the epoch. */
const at = (second: number) => ({ opcode: 'CN_LOGIN', timeMicros: (1000 + second) * SECOND }) as const

const clusterId = await newCluster(api)
const logGroupName = `/aws/cloudhsm/${clusterId}`
api.audit.append(clusterId, A, [at(0), at(2), at(4), { ...at(6), opcode: 'CN_LOGOUT' }, at(8)])
api.audit.append(clusterId, B, [at(1), at(3), at(5)])
// Nothing may be awaited after this line, because AVA needs all tests to be declared synchronously.
test.after.always(() => api.close())

type Event = Readonly<{ timestamp: number; message: string; logStreamName?: string; eventId?: string }>
const eventsIn = ({ body }: JsonResponse): ReadonlyArray<Event> => body['events'] as never
/** Seconds since the first event. */
const seconds = (answer: JsonResponse): ReadonlyArray<number> =>
  eventsIn(answer).map(({ timestamp }) => timestamp / 1000 - 1000)
const tokenIn = ({ body }: JsonResponse, name = 'nextToken'): string | undefined => body[name] as string | undefined
const refusal = ({ status, body }: JsonResponse): Json => [status, body['__type'] ?? null, body['message'] ?? null]

test('a cluster whose HSMs have recorded something has a log group', async (t) => {
  await newCluster(api)
  const { body } = await api.logs('DescribeLogGroups', {})
  const [group, ...more] = body['logGroups'] as ReadonlyArray<Record<string, Json>>
  t.deepEqual(more, [])
  t.is(group?.['arn'], `arn:aws:logs:us-east-1:000000000000:log-group:${logGroupName}:*`)
  t.is(group?.['creationTime'], 1_000_000)
})

test('a log group is found by prefix, by substring and by ARN', async (t) => {
  const countOf = async (input: Json): Promise<number> =>
    ((await api.logs('DescribeLogGroups', input)).body['logGroups'] as ReadonlyArray<Json>).length
  t.is(await countOf({ logGroupNamePrefix: '/aws/cloudhsm/' }), 1)
  t.is(await countOf({ logGroupNamePrefix: '/aws/lambda/' }), 0)
  t.is(await countOf({ logGroupNamePattern: clusterId.slice(8) }), 1)
  t.is(await countOf({ logGroupIdentifiers: [`arn:aws:logs:us-east-1:000000000000:log-group:${logGroupName}`] }), 1)
  t.is(await countOf({ logGroupClass: 'DELIVERY' }), 0)
})

test('log streams are named after HSMs, and are sorted by name or by their last event', async (t) => {
  const names = async (input: Readonly<Record<string, Json>>): Promise<ReadonlyArray<unknown>> => {
    const { body } = await api.logs('DescribeLogStreams', { logGroupName, ...input })
    return (body['logStreams'] as ReadonlyArray<Record<string, Json>>).map((stream) => stream['logStreamName'])
  }
  t.deepEqual(await names({}), [A, B])
  t.deepEqual(await names({ orderBy: 'LastEventTime' }), [B, A])
  t.deepEqual(await names({ orderBy: 'LastEventTime', descending: true }), [A, B])
  t.deepEqual(await names({ logStreamNamePrefix: 'hsm-b' }), [B])
})

test('log streams are paginated', async (t) => {
  const first = await api.logs('DescribeLogStreams', { logGroupName, limit: 1 })
  const second = await api.logs('DescribeLogStreams', { logGroupName, limit: 1, nextToken: tokenIn(first) ?? '' })
  t.is((second.body['logStreams'] as ReadonlyArray<Record<string, Json>>)[0]?.['logStreamName'], B)
  t.is(tokenIn(second), undefined)
})

const get = (input: Readonly<Record<string, Json>>): Promise<JsonResponse> =>
  api.logs('GetLogEvents', { logGroupName, logStreamName: A, ...input })

test('GetLogEvents starts with the newest events, and its backward token leads to the oldest', async (t) => {
  const newest = await get({ limit: 2 })
  t.deepEqual(seconds(newest), [6, 8])
  const before = await get({ limit: 2, nextToken: tokenIn(newest, 'nextBackwardToken') ?? '' })
  t.deepEqual(seconds(before), [2, 4])
  const oldest = await get({ limit: 2, nextToken: tokenIn(before, 'nextBackwardToken') ?? '' })
  t.deepEqual(seconds(oldest), [0])
  const token = tokenIn(oldest, 'nextBackwardToken') ?? ''
  const end = await get({ nextToken: token })
  t.deepEqual(seconds(end), [])
  t.is(tokenIn(end, 'nextBackwardToken'), token)
  t.deepEqual(seconds(await get({ limit: 2, nextToken: tokenIn(oldest, 'nextForwardToken') ?? '' })), [2, 4])
})

test('from the head of a stream, forward tokens lead to the end and then to later events', async (t) => {
  const hsm = 'hsm-ccccccccccc'
  const other = await newCluster(api)
  api.audit.append(other, hsm, [at(0), at(1), at(2)])
  const read = (input: Readonly<Record<string, Json>>): Promise<JsonResponse> =>
    api.logs('GetLogEvents', { logGroupName: `/aws/cloudhsm/${other}`, logStreamName: hsm, ...input })
  const first = await read({ startFromHead: true, limit: 2 })
  t.deepEqual(seconds(first), [0, 1])
  const rest = await read({ startFromHead: true, nextToken: tokenIn(first, 'nextForwardToken') ?? '' })
  t.deepEqual(seconds(rest), [2])
  const token = tokenIn(rest, 'nextForwardToken') ?? ''
  t.is(tokenIn(await read({ nextToken: token }), 'nextForwardToken'), token)
  api.audit.append(other, hsm, [at(3)])
  t.deepEqual(seconds(await read({ nextToken: token })), [3])
})

test('GetLogEvents excludes the end of a time range, and FilterLogEvents includes it', async (t) => {
  const range = { startTime: 1_002_000, endTime: 1_006_000 }
  t.deepEqual(seconds(await get(range)), [2, 4])
  t.deepEqual(seconds(await api.logs('FilterLogEvents', { logGroupName, ...range })), [2, 3, 4, 5, 6])
})

test('FilterLogEvents pages through all streams in time order, and also returns later events', async (t) => {
  const pages: Array<ReadonlyArray<number>> = []
  let nextToken: string | undefined
  do {
    const page = await api.logs('FilterLogEvents', { logGroupName, limit: 3, ...(nextToken && { nextToken }) })
    pages.push(seconds(page))
    nextToken = tokenIn(page)
  } while (nextToken !== undefined)
  t.deepEqual(pages, [
    [0, 1, 2],
    [3, 4, 5],
    [6, 8],
  ])
})

test('FilterLogEvents accepts a pattern, and stream names or a prefix', async (t) => {
  const search = async (input: Readonly<Record<string, Json>>): Promise<ReadonlyArray<number>> =>
    seconds(await api.logs('FilterLogEvents', { logGroupName, ...input }))
  t.deepEqual(await search({ filterPattern: 'CN_LOGOUT' }), [6])
  t.deepEqual(await search({ logStreamNames: [B] }), [1, 3, 5])
  t.deepEqual(await search({ logStreamNamePrefix: 'hsm-a', filterPattern: 'CN_LOGIN' }), [0, 2, 4, 8])
})

test('every event has a unique id', async (t) => {
  const events = eventsIn(await api.logs('FilterLogEvents', { logGroupName }))
  t.is(new Set(events.map(({ eventId }) => eventId)).size, 8)
  t.regex(events[0]?.eventId ?? '', /^\d{56}$/)
})

const UNKNOWN = [400, 'ResourceNotFoundException', 'The specified log group does not exist.']

test('an unknown log group or stream is reported as not found', async (t) => {
  const nowhere = { logGroupName: '/aws/cloudhsm/cluster-zzzzzzzzzzz' }
  t.deepEqual(refusal(await api.logs('DescribeLogStreams', nowhere)), UNKNOWN)
  t.deepEqual(refusal(await api.logs('FilterLogEvents', nowhere)), UNKNOWN)
  t.deepEqual(refusal(await api.logs('GetLogEvents', { ...nowhere, logStreamName: A })), UNKNOWN)
  t.deepEqual(refusal(await get({ logStreamName: 'hsm-zzzzzzzzzzz' })), [
    400,
    'ResourceNotFoundException',
    'The specified log stream does not exist.',
  ])
})

for (const [operation, input] of [
  ['DescribeLogGroups', { limit: 51 }],
  ['DescribeLogGroups', { nextToken: 'x' }],
  ['DescribeLogGroups', { includeLinkedAccounts: true }],
  ['DescribeLogGroups', { logGroupNamePrefix: 'a', logGroupNamePattern: 'b' }],
  ['DescribeLogStreams', {}],
  ['DescribeLogStreams', { logGroupName, logGroupIdentifier: logGroupName }],
  ['DescribeLogStreams', { logGroupName, orderBy: 'LastEventTime', logStreamNamePrefix: 'hsm' }],
  ['GetLogEvents', { logGroupName }],
  ['GetLogEvents', { logGroupName, logStreamName: A, nextToken: 'f/1/s' }],
  ['FilterLogEvents', { logGroupName, nextToken: 'e30=' }],
  ['FilterLogEvents', { logGroupName, logStreamNames: [A], logStreamNamePrefix: 'hsm' }],
] as const) {
  test(`${operation} refuses ${JSON.stringify(input).replace(clusterId, 'cluster')}`, async (t) => {
    const { status, body } = await api.logs(operation, input)
    t.deepEqual([status, body['__type']], [400, 'InvalidParameterException'])
  })
}

test('writing log events is refused with a hint', async (t) => {
  const { body } = await api.logs('PutLogEvents', {})
  t.is(body['__type'], 'UnknownOperationException')
  t.regex(JSON.stringify(body['message']), /Only HSMs write events/)
})

test('a query of Logs Insights is refused with the operation that searches events', async (t) => {
  const { body } = await api.logs('StartQuery', {})
  t.regex(JSON.stringify(body['message']), /FilterLogEvents searches them\. It has no Logs Insights queries/)
})

test.serial('while the audit log cannot be read, clients get a retryable error', async (t) => {
  api.audit.goAway(true)
  const { status, body } = await api.logs('DescribeLogGroups', {})
  api.audit.goAway(false)
  t.deepEqual([status, body['__type']], [503, 'ServiceUnavailableException'])
})

test('in strict mode, a record is delivered after five seconds, and a reader that follows its token misses none', async (t) => {
  let now = at(3).timeMicros
  const own = await apiLab({}, { strictness: STRICT, clock: { ...api.clock, wallMicros: () => now } })
  t.teardown(() => own.close())
  const id = await newCluster(own)
  own.audit.append(id, A, [at(0), at(2)])
  const group = { logGroupName: `/aws/cloudhsm/${id}` }
  const first = await own.logs('GetLogEvents', { ...group, logStreamName: A })
  t.deepEqual(seconds(first), [])
  now = at(6).timeMicros
  const found = await own.logs('FilterLogEvents', group)
  t.deepEqual([seconds(found), tokenIn(found)], [[0], undefined])
  t.like(eventsIn(found), [{ ingestionTime: 1_005_000 }])
  now = at(8).timeMicros
  const nextToken = tokenIn(first, 'nextForwardToken') ?? ''
  t.deepEqual(seconds(await own.logs('GetLogEvents', { ...group, logStreamName: A, nextToken })), [0, 2])
})
