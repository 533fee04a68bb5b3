import { setTimeout as after } from 'node:timers/promises'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { actualWindow } from '../../src/evaluate/schedule.ts'
import type { Step } from '../../src/file/steps.ts'
import { runClock } from '../../src/ports/clock.ts'
import type { RunEvent } from '../../src/ports/events.ts'
import { timeline, type TimelineDeps } from '../../src/run/timeline.ts'

const SLOW_MILLIS = 500
/** Timers may fire a millisecond early. */
const SLACK_MILLIS = 5

const kill = (zone: string, at: number, lasts: number) =>
  ({ _tag: 'fault', at, for: lasts, fault: { fault: 'kill-az', zone } }) as unknown as Step

/** Runs steps against a system in which one operation is slow. Resolves to the operations in the order of their start and end. */
const run = async (
  steps: ReadonlyArray<Step>,
  durationMillis: number,
  slow: string,
  result = 'CKR_OK',
  more: object = {},
) => {
  const clock = runClock()
  const times = new Map<string, number>()
  const texts: string[] = []
  const unexpected: string[] = []
  const operations: string[] = []
  const perform = async (operation: string): Promise<void> => {
    operations.push(operation)
    times.set(`${operation} begins`, clock.now())
    if (operation === slow) await after(SLOW_MILLIS)
    times.set(`${operation} ends`, clock.now())
  }
  const parts = {
    instance: {
      inject: async ({ zone }: { zone: string }) =>
        perform(`kill ${zone}`).then(() => E.right({ id: zone, text: zone })),
      heal: async (zone: string) => perform(`heal ${zone}`).then(() => E.right({})),
    },
    places: { expand: (fault: unknown) => [fault], fault: async (fault: unknown) => E.right(fault), zonesAt: () => [] },
    actions: { perform: () => perform('action').then(() => ({ code: result })) },
    alarms: {
      begin: async (_: Step, take: () => Promise<unknown>) => void (await take()),
      end: (_: Step, heal: () => Promise<void>) => heal(),
      look: async () => undefined,
      lookAtCauses: async () => undefined,
    },
    now: clock.now,
    emit: ({ text, isUnexpected }: RunEvent) => (isUnexpected ? unexpected : texts).push(text),
    signal: new AbortController().signal,
  }
  clock.begin()
  const line = timeline({ ...parts, ...more } as unknown as TimelineDeps)
  await line.run(steps, durationMillis)
  times.set('the run ends', clock.now())
  const between = (first: string, second: string): number =>
    (times.get(second) ?? NaN) - (times.get(first) ?? NaN) + SLACK_MILLIS
  return { between, texts, unexpected, operations, times, schedule: line.schedule(), spans: line.spans() }
}

const ONE_AFTER_THE_OTHER = [kill('a', 0, 100), kill('b', 200, 100), kill('c', 400, 100)]

for (const slow of ['kill a', 'heal a', 'kill b', 'heal b', 'heal c']) {
  test(`consecutive faults do not overlap when "${slow}" is slow`, async (t) => {
    const { between, texts } = await run(ONE_AFTER_THE_OTHER, 600, slow)
    for (const zone of 'abc') t.true(between(`kill ${zone} ends`, `heal ${zone} begins`) >= 100, zone)
    t.true(between('heal a ends', 'kill b begins') >= 0)
    t.true(between('heal b ends', 'kill c begins') >= 0)
    t.true(between('kill a begins', 'the run ends') >= 600 + SLOW_MILLIS / 2)
    t.true(texts.some((text) => text.endsWith('behind schedule, so the later steps are delayed')))
  })
}

test('steps after a slow action keep their intervals', async (t) => {
  const action = { _tag: 'action', at: 0, action: { do: 'create-key', key: 'k' } } as unknown as Step
  const { between } = await run([action, kill('a', 100, 50), kill('b', 400, 50)], 500, 'action')
  t.true(between('action ends', 'kill b begins') >= 300)
})

test('faults that are scheduled to overlap still overlap when the first is slow', async (t) => {
  const { between } = await run([kill('a', 0, 3000), kill('b', 100, 100)], 300, 'kill a')
  t.true(between('kill b begins', 'heal a begins') > SLACK_MILLIS)
})

test('a fault that overlaps itself is healed once, at the end of the later step', async (t) => {
  const { between, operations, unexpected } = await run([kill('a', 0, 1000), kill('a', 10, 1100)], 20, '')
  t.deepEqual([operations, unexpected], [['kill a', 'kill a', 'heal a'], []])
  t.true(between('kill a ends', 'heal a begins') >= 1100)
})

for (const slow of ['action', 'kill a', 'heal a']) {
  test(`the window of a fault covers that fault when "${slow}" is slow`, async (t) => {
    const action = { _tag: 'action', at: 0, action: { do: 'create-key', key: 'k' } } as unknown as Step
    const { schedule, times } = await run([action, kill('a', 100, 50)], 200, slow)
    const { from, to } = actualWindow(schedule, { from: 100, to: 150 })
    t.true(from >= (times.get('action ends') ?? NaN) && from <= (times.get('kill a begins') ?? NaN))
    t.true(to >= (times.get('heal a ends') ?? NaN))
  })
}

for (const [expect, result, isMet] of [
  ['failure', 'exit 1: it failed', true],
  ['failure', 'CKR_OK', false],
  ['failure', 'exit 127: sh: tool: not found', false],
  ['failure', 'exit 126', false],
  ['failure', 'not started: ENOENT', false],
  ['failure', 'no answer: tool did not end within 1 s', false],
  ['failure', 'wrong result', false],
  ['anything', 'exit 127', false],
  ['anything', 'wrong result', false],
  ['anything', 'no answer', true],
] as const) {
  test(`the result "${result}" ${isMet ? 'meets' : 'does not meet'} expect: ${expect}`, async (t) => {
    const step: Step = { _tag: 'action', at: 0, action: { do: 'run', command: 'tool', expect } }
    t.is((await run([step], 0, '', result)).unexpected.length, isMet ? 0 : 1)
  })
}

test('a restart whose target is late is a fault of the run, and fails it unless the scenario asserts the recovery', async (t) => {
  const instance = { inject: async () => E.left({ code: 'NotBack', message: 'It is still starting.' }) }
  for (const toleratesLateTargets of [false, true]) {
    const { unexpected, spans } = await run([kill('a', 0, 0)], 0, '', '', { instance, toleratesLateTargets })
    t.deepEqual([spans.length, unexpected.length], [1, toleratesLateTargets ? 0 : 1])
  }
})

test('a fault that another command has healed fails the run, and ends at its real time', async (t) => {
  const instance = {
    inject: async () => E.right({ id: 'f1', text: 'kill-az a' }),
    heal: async () => E.left({ code: 'NothingToHeal', message: '' }),
    faultHistory: async () => E.right({ faults: [{ id: 'f1', endedMicros: 7000 }] }),
  }
  const { unexpected, spans } = await run([kill('a', 0, 10)], 0, '', '', { instance, fromWall: Number })
  t.deepEqual([unexpected, spans[0]?.to], [['kill-az a was ended from outside the scenario, at 7 ms'], 7])
})
