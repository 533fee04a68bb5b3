import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import { blankHsm, canonicalHsmState, encodeHsmFact, evolveHsm, type HsmEvent, type HsmFact } from '@hsmlab/domain/hsm'
import { emptyLog, encodeRecord } from '@hsmlab/event-store'
import type { ControlMethods, LocalClient } from '@hsmlab/operator-api'
import { HASHES } from '../../src/hashes.ts'
import { keptHistory, type KeptMoment } from '../../src/timeline/kept-history.ts'
import { FIRST, generated, handleIn, provisioned } from '../support/memory-logs.ts'

type Call = LocalClient<ControlMethods>['call']

const noMac = (): Uint8Array => new Uint8Array(32)
const factsOf = (events: ReadonlyArray<HsmEvent>): ReadonlyArray<HsmFact> =>
  events.map((event, i) => ({ at: 10 * i, event }))

const recordsOf = (facts: ReadonlyArray<HsmFact>): ReadonlyArray<string> => {
  let head = emptyLog(HASHES, FIRST)
  return facts.map((fact) => {
    const encoded = encodeRecord(HASHES, noMac, head, encodeHsmFact(fact))
    head = encoded.head
    return toBase64(encoded.record)
  })
}

/** A fake instance with one HSM. `asked` collects the record ranges that were read. */
const serving = (served: { events: ReadonlyArray<HsmEvent>; asked: string[]; isGone?: boolean }): Call =>
  (async (method: string, params: { from: number; to: number }, receive?: (event: unknown) => void) => {
    const facts = factsOf(served.events)
    if (method === 'logs') return E.right({ logs: served.isGone ? [] : [{ log: FIRST, length: facts.length }] })
    if (method === 'liveState') {
      receive?.({ bytes: toBase64(utf8Bytes(canonicalHsmState(facts.reduce(evolveHsm, blankHsm())))) })
      return E.right({ length: facts.length, digest: '' })
    }
    served.asked.push(`${params.from}-${params.to}`)
    receive?.({ from: params.from, records: recordsOf(facts).slice(params.from, params.to) })
    return E.right({ length: facts.length })
  }) as unknown as Call

const keys = Array.from({ length: 20 }, (_, i) => generated(handleIn(7, i + 1), `key ${i + 1}`))
const countKeys = ({ hsms, isRead }: KeptMoment) =>
  isRead ? hsms.map(({ records, state }) => [records, state.keys.size]) : 'not read'

const keep = (served: Parameters<typeof serving>[0]) =>
  keptHistory({ env: HASHES, call: serving(served), sizes: { long: 10, recent: 3, page: 8 } })

test('a long log loads its current state first and its older records incrementally', async (t) => {
  const served = { events: [provisioned(FIRST, 7), ...keys], asked: [] as string[] }
  const kept = keep(served)
  await kept.update()
  t.deepEqual(served.asked, ['18-21'])
  t.deepEqual(await kept.at(undefined, countKeys), [[21, 20]])
  t.is(await kept.at(50, countKeys), 'not read')
  t.true(await kept.readPast())
  t.deepEqual(kept.progress(), { read: 8, total: 21 })
  t.deepEqual(await kept.at(50, countKeys), [[6, 5]], 'this part was read')
  t.is(await kept.at(150, countKeys), 'not read')
  t.is(kept.events().length, 7 + 3)

  served.events = [...served.events, generated(handleIn(7, 99), 'late')]
  await kept.update()
  t.deepEqual(await kept.at(undefined, countKeys), [[22, 21]], 'what is new comes before the past')
  while (await kept.readPast());
  t.deepEqual(kept.progress(), { read: 22, total: 22 })
  t.deepEqual(await kept.at(150, countKeys), [[16, 15]])
  t.is(kept.events().length, 21, 'each event is told once')
  t.deepEqual(
    kept.keyLife(handleIn(7, 99)).map(({ position }) => position),
    [21],
  )
})

test('no moment is available until the logs of all HSMs are loaded', async (t) => {
  const kept = keep({ events: [provisioned(FIRST, 7), ...keys.slice(0, 4)], asked: [] })
  t.is(await kept.at(50, countKeys), 'not read')
  await kept.update()
  t.deepEqual(await kept.at(50, countKeys), [[5, 4]])
})

test('a log whose earlier records changed is read again', async (t) => {
  const served = { events: [provisioned(FIRST, 7), ...keys.slice(0, 4)], asked: [] as string[] }
  const kept = keep(served)
  await kept.update()
  served.events = [provisioned(FIRST, 7), ...keys.slice(10, 16)]
  t.deepEqual([...(await kept.update()).changed], [FIRST])
  await kept.update()
  t.deepEqual(await kept.at(undefined, countKeys), [[7, 6]])
  t.is(kept.events().length, 6)
})

test('a log that goes away before it is read to its end is not requested again, and does not hold up the progress', async (t) => {
  const served = { events: [provisioned(FIRST, 7), ...keys], asked: [] as string[], isGone: false }
  const kept = keep(served)
  await kept.update()
  Object.assign(served, { asked: [], isGone: true })
  await kept.update()
  t.false(await kept.readPast())
  t.deepEqual([served.asked, kept.progress()], [[], { read: 0, total: 0 }])
  served.isGone = false
  await kept.update()
  t.deepEqual(await kept.at(undefined, countKeys), [[21, 20]])
})
