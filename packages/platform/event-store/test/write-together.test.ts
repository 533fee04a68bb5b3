import { setImmediate as nextTurn } from 'node:timers/promises'
import test from 'ava'
import { memoryDisk } from '@hsmlab/ports/memory'
import type { EventStore } from '../src/event-store.ts'
import { PAYLOAD_BYTES_MAX } from '../src/record.ts'
import { PENDING_BYTES_MAX } from '../src/writer.ts'
import { create, left, payload, reopen, right, texts } from './fixture.ts'

const appendNow = (log: EventStore, text: string) => right(log.append(log.speculativeHead().revision, [payload(text)]))

test('appends that are written together become durable in one batch, after earlier ones', async (t) => {
  const log = await create(memoryDisk())
  const runs: number[] = []
  log.onCommitted(({ records }) => runs.push(records.length))
  appendNow(log, 'before')
  await log.writeTogether(async () => {
    for (const text of ['a', 'b', 'c']) {
      appendNow(log, text)
      await nextTurn()
      t.is(log.durableHead().revision, 1)
    }
    return true
  })
  right(await log.whenDurable(4))
  right(await appendNow(log, 'after').durable())
  t.deepEqual(runs, [1, 3, 1])
  t.deepEqual(await texts(log), ['before', 'a', 'b', 'c', 'after'])
})

test('appends that are written together may exceed the limit for waiting bytes', async (t) => {
  const log = await create(memoryDisk())
  const count = PENDING_BYTES_MAX / PAYLOAD_BYTES_MAX + 1
  await log.writeTogether(async () => {
    for (let at = 0; at < count; at++) right(log.append(at, [new Uint8Array(PAYLOAD_BYTES_MAX)]))
    return true
  })
  t.is(left(await log.whenDurable(count)), 'no failure')
})

const INTERRUPTIONS: Readonly<Record<string, (log: EventStore) => Promise<boolean>>> = {
  'is abandoned': async () => false,
  throws: () => Promise.reject(new Error('a bug')),
  'outlasts its log': async (log) => right(await log.close()) === undefined,
}

for (const [name, interrupt] of Object.entries(INTERRUPTIONS)) {
  test(`nothing is written of a change that ${name}, and its appends are answered`, async (t) => {
    const disk = memoryDisk()
    const log = await create(disk)
    const before = appendNow(log, 'before').durable()
    const answers: Array<Promise<unknown>> = []
    const work = (): Promise<boolean> => {
      answers.push(appendNow(log, 'half').durable().then(left))
      return interrupt(log)
    }
    await log.writeTogether(work).catch(() => undefined)
    answers.push(log.whenDurable(2).then(left))
    for (const answer of answers) t.like(await answer, { _tag: 'StoreStopped', outcome: 'not-written' })
    t.like(left(log.append(2, [payload('later')])), { _tag: 'StoreStopped' })
    right(await before)
    right(await log.close())
    t.deepEqual(await texts(await reopen(disk)), ['before'])
  })
}
