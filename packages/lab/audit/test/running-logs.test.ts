import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { ControlClient } from '@hsmlab/adapter-node/local'
import { toBase64 } from '@hsmlab/base'
import { openEventStore } from '@hsmlab/event-store'
import { memoryDisk } from '@hsmlab/ports/memory'
import { HASHES } from '../src/hashes.ts'
import { runningLogs } from '../src/logs/running-logs.ts'
import { FIRST } from './support/memory-logs.ts'

const macKey = new Uint8Array(32).fill(7)

const right = <A>(either: E.Either<unknown, A>): A => {
  if (E.isLeft(either)) throw new Error(JSON.stringify(either.left))
  return either.right
}

const recordsOf = async (count: number): Promise<ReadonlyArray<string>> => {
  const store = right(
    await openEventStore({ disk: memoryDisk(), ...HASHES }, { create: true, macKey, identity: FIRST }),
  )
  const payloads = Array.from({ length: count }, (_, i) => Uint8Array.of(i))
  right(await right(store.append(0, payloads)).durable())
  const records: string[] = []
  right(await store.read(0, count, (_, record) => void records.push(toBase64(record))))
  return records
}

/** Reads an HSM's log that had 3 records at the cut and has since grown to `now`. The HSM stops after streaming `stopsAfter` records. */
const read = async ({ now = 5, stopsAfter = Infinity, length = undefined as number | undefined }) => {
  const records = await recordsOf(now)
  const call = async (
    method: string,
    { from, to }: { from?: number; to?: number },
    receive: (event: object) => void,
  ) => {
    if (method === 'logs') return E.right({ logs: [{ log: FIRST, length: 3 }] })
    if (method === 'logKey') return E.right({ macKey: toBase64(macKey) })
    const isStored = method === 'storedLog'
    receive({ records: isStored ? records.slice(from, to) : records.slice(0, Math.min(to ?? 0, stopsAfter)) })
    return isStored || stopsAfter === Infinity ? E.right({}) : E.left({ code: 'SwitchedOff', message: 'stopped' })
  }
  const [source] = right(await runningLogs({ call } as unknown as ControlClient, HASHES)).sources
  const payloads: number[] = []
  const answer = await source?.read(length, (_, [first = -1]) => payloads.push(first) > 0)
  return answer !== undefined && E.isLeft(answer) ? answer.left.code : payloads
}

test('a read stops at the cut although the log has grown', async (t) => {
  t.deepEqual(await read({}), [0, 1, 2])
})

test('a read with an explicit length continues beyond the cut', async (t) => {
  t.deepEqual(await read({ length: 4 }), [0, 1, 2, 3])
  t.deepEqual(await read({ length: Infinity }), [0, 1, 2, 3, 4])
})

test('a log that is shorter than at the cut is damaged', async (t) => {
  t.is(await read({ now: 2 }), 'LogDamaged')
})

test('if an HSM stops during a read, the rest of its log is read from its disk', async (t) => {
  t.deepEqual(await read({ stopsAfter: 2 }), [0, 1, 2])
})

test('a damaged log that offers no records is not read as an empty one', async (t) => {
  const damage = E.left({ code: 'LogDamaged', message: 'its head file is missing' })
  const answers = {
    logs: E.right({ logs: [{ log: 'kms', length: 0 }] }),
    logKey: E.right({ macKey: toBase64(macKey) }),
  }
  const call = async (method: string) => (method === 'logs' || method === 'logKey' ? answers[method] : damage)
  const { sources } = right(await runningLogs({ call } as never, HASHES))
  t.deepEqual(await sources.find(({ log }) => log === 'kms')?.read(undefined, () => true), damage)
})

test('a paced read asks for one growing batch at a time, and for none after its reader has stopped', async (t) => {
  const records = await recordsOf(2500)
  const requested: number[] = []
  const call = async (method: string, { from, to }: { from: number; to: number }, receive: (event: object) => void) => {
    if (method === 'logs') return E.right({ logs: [{ log: FIRST, length: records.length }] })
    if (method === 'logKey') return E.right({ macKey: toBase64(macKey) })
    requested.push(to)
    return E.right(receive({ records: records.slice(from, to) }))
  }
  const [source] = right(await runningLogs({ call } as never, HASHES)).sources
  for (const goesOn of [true, false])
    t.like(
      await source?.read(
        undefined,
        () => true,
        0,
        async () => goesOn,
      ),
      { _tag: 'Right' },
    )
  t.deepEqual(requested, [32, 64, 128, 256, 512, 1024, 2024, 2500, 32])
})
