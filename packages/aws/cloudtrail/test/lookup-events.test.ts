import test, { type ExecutionContext } from 'ava'
import type { Input } from '@hsmlab/aws-front'
import { alice, world } from './world.ts'

const SECOND = 1_000_000
const DAY = 86_400 * SECOND

type LookupResponse = Readonly<{
  Events: ReadonlyArray<Readonly<{ EventName: string; EventTime: number; Username: string; CloudTrailEvent: string }>>
  NextToken?: string
}>

/** Six calls, a minute apart. */
const withCalls = async (t: ExecutionContext) => {
  const lab = world()
  await lab.open(true)
  t.teardown(lab.close)
  const startedAt = lab.clock.wallMicros()
  for (const name of ['OpenSafe', 'ListSafes', 'OpenSafe', 'ReadSafe', 'OpenSafe', 'ListSafes']) {
    void lab.record(name)
    await lab.clock.advance(60_000)
  }
  const found = async (input: Input = {}, caller = alice): Promise<LookupResponse> => {
    const answer = await lab.ask('LookupEvents', input, caller)
    if (typeof answer === 'string') throw new Error(answer)
    return answer as LookupResponse
  }
  const names = async (input?: Input, caller = alice) =>
    (await found(input, caller)).Events.map(({ EventName }) => EventName)
  return { ...lab, startedAt, found, names }
}

const attribute = (AttributeKey: string, AttributeValue: string) => ({
  LookupAttributes: [{ AttributeKey, AttributeValue }],
})

test('LookupEvents returns management events newest first, and no data events', async (t) => {
  const { names } = await withCalls(t)
  t.deepEqual(await names(), ['ListSafes', 'OpenSafe', 'OpenSafe', 'ListSafes', 'OpenSafe'])
})

test('events are found by each attribute', async (t) => {
  const { names, found } = await withCalls(t)
  const [event] = (await found()).Events as unknown as ReadonlyArray<Readonly<Record<string, string>>>
  t.is((await names(attribute('EventId', event?.['EventId'] ?? ''))).length, 1)
  t.is((await names(attribute('EventName', 'OpenSafe'))).length, 3)
  t.is((await names(attribute('ReadOnly', 'true'))).length, 2)
  t.is((await names(attribute('Username', 'alice'))).length, 5)
  t.is((await names(attribute('EventSource', 'safes.amazonaws.com'))).length, 5)
  t.is((await names(attribute('AccessKeyId', 'AKIAEXAMPLE000000001'))).length, 5)
  t.is((await names(attribute('ResourceName', 'none'))).length, 0)
  t.is((await names(attribute('Username', 'ali'))).length, 0)
})

test('a time range includes its start and its end', async (t) => {
  const { names, startedAt } = await withCalls(t)
  const at = (minutes: number) => startedAt + minutes * 60 * SECOND
  t.deepEqual(await names({ StartTime: at(1), EndTime: at(2) }), ['OpenSafe', 'ListSafes'])
  t.deepEqual(await names({ StartTime: at(5) }), ['ListSafes'])
  t.deepEqual(await names({ EndTime: at(0) }), ['OpenSafe'])
})

test('pagination has no gaps while new calls arrive, and a token works only for its own query', async (t) => {
  const { found, ask, record } = await withCalls(t)
  const first = await found({ MaxResults: 2 })
  await record('OpenSafe')
  const second = await found({ MaxResults: 2, NextToken: first.NextToken })
  const third = await found({ MaxResults: 2, NextToken: second.NextToken })
  t.deepEqual(
    [first, second, third].map(({ Events }) => Events.map(({ EventName }) => EventName)),
    [['ListSafes', 'OpenSafe'], ['OpenSafe', 'ListSafes'], ['OpenSafe']],
  )
  t.is(third.NextToken, undefined)
  const other = { ...attribute('EventName', 'OpenSafe'), NextToken: first.NextToken }
  t.is(await ask('LookupEvents', other), 'InvalidNextTokenException')
  t.is(await ask('LookupEvents', { NextToken: 'nonsense' }), 'InvalidNextTokenException')
  const [, , query] = JSON.parse(Buffer.from(first.NextToken ?? '', 'base64').toString()) as ReadonlyArray<unknown>
  const forged = Buffer.from(JSON.stringify([1.5, -1, query])).toString('base64')
  t.is(await ask('LookupEvents', { NextToken: forged }), 'InvalidNextTokenException')
})

test('events are not visible in another account or Region', async (t) => {
  const { names } = await withCalls(t)
  const { accountRegion } = alice
  t.deepEqual(await names({}, { ...alice, accountRegion: { ...accountRegion, region: 'eu-west-1' } }), [])
  t.deepEqual(await names({}, { ...alice, accountRegion: { ...accountRegion, account: '444455556666' } }), [])
})

test('events leave the history after 90 days of the Region’s time', async (t) => {
  const { names, forward } = await withCalls(t)
  forward(89 * DAY)
  t.is((await names()).length, 5)
  forward(DAY)
  t.deepEqual(await names(), [])
})

test('LookupEvents rejects the queries that AWS rejects', async (t) => {
  const { ask } = await withCalls(t)
  t.is(await ask('LookupEvents', attribute('EventName', '')), 'InvalidLookupAttributesException')
  t.is(await ask('LookupEvents', { StartTime: 2, EndTime: 1 }), 'InvalidTimeRangeException')
  t.is(await ask('LookupEvents', { MaxResults: 0 }), 'InvalidMaxResultsException')
})

test('a change is in the history when its call returns, and a read-only call within 100 ms', async (t) => {
  const lab = world()
  await lab.open(true)
  t.teardown(lab.close)
  const count = async () => ((await lab.ask('LookupEvents')) as LookupResponse).Events.length
  await lab.record('OpenSafe')
  t.is(await count(), 1)
  void lab.record('ListSafes')
  t.is(await count(), 1)
  await lab.clock.advance(100)
  t.is(await count(), 2)
})

test('events survive a restart', async (t) => {
  const { names, close, open } = await withCalls(t)
  await close()
  await open(false)
  t.is((await names()).length, 5)
})

test('a search through many batches unpacks them in few calls, and finds each event once', async (t) => {
  const lab = world()
  await lab.open(true)
  t.teardown(lab.close)
  const requestIds = Array.from({ length: 700 }, (_, index) => `r${index}`)
  for (const requestId of requestIds) await lab.record('OpenSafe', { requestId })
  const before = lab.unpackCalls()
  t.deepEqual(await lab.ask('LookupEvents', attribute('ReadOnly', 'true')), { Events: [] })
  t.true(lab.unpackCalls() - before < 12, `${lab.unpackCalls() - before} calls`)

  const found: string[] = []
  let NextToken: string | undefined
  do {
    const page = (await lab.ask('LookupEvents', { NextToken })) as LookupResponse
    found.push(
      ...page.Events.map(({ CloudTrailEvent }) => (JSON.parse(CloudTrailEvent) as { requestID: string }).requestID),
    )
    NextToken = page.NextToken
  } while (NextToken !== undefined)
  t.deepEqual(found, requestIds.toReversed())
})
