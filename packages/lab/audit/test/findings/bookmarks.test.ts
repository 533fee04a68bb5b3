import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import { emptyLog, encodeRecord, macUnder } from '@hsmlab/event-store'
import { seededRandom } from '@hsmlab/ports/memory'
import { SEED } from '@hsmlab/ports/seed'
import { evaluateFacts } from '../../src/findings/evaluate-facts.ts'
import { factsIn } from '../../src/findings/facts-in.ts'
import { HASHES } from '../../src/hashes.ts'
import type { Logs } from '../../src/logs/log-source.ts'
import { type Control, readRunningLog } from '../../src/logs/read-running-log.ts'
import { type Bookmarks, withBookmarks } from '../../src/logs/scan-log.ts'
import { FIRST, SECOND } from '../support/memory-logs.ts'
import * as S from '../support/script.ts'

const MAC_KEY = new Uint8Array(32)

/** The logs as a running instance streams them. `stopped` is an HSM that is off, and `streamed` gets the log of each record. */
const served = (script: S.Script, stopped?: string, streamed: string[] = []): Logs => ({
  isRunning: true,
  sources: [...S.payloadsOf(script)].map(([log, payloads]) => {
    let head = emptyLog(HASHES, log)
    const all = payloads.map((payload) => {
      const next = encodeRecord(HASHES, macUnder(HASHES, MAC_KEY), head, payload)
      head = next.head
      return toBase64(next.record)
    })
    const call = async (method: string, { from }: { from?: number }, receive: (event: object) => void) => {
      if (method === 'logKey') return E.right({ macKey: toBase64(MAC_KEY) })
      const records = all.slice(from)
      streamed.push(...records.map(() => log))
      receive({ records })
      return E.right({})
    }
    const offer = { log, length: all.length, ...(log === stopped && { is: 'stored' as const }) }
    return { log, read: readRunningLog({ call } as unknown as Control, HASHES, offer), live: undefined }
  }),
})

const lengthsOf = (script: S.Script) => new Map([...S.payloadsOf(script)].map(([log, { length }]) => [log, length]))

const evaluate = async (logs: Logs) => {
  const read = await factsIn(logs)
  if (E.isLeft(read)) throw new Error(read.left.message)
  const facts = { ...read.right, atMicros: 0 }
  return { facts, report: evaluateFacts(facts) }
}

const HANDLES = [1, 2, 3, 4, 5, 6]
const FIXTURE = [...HANDLES.map((handle) => S.generate(handle, `key${handle}`)), S.createKey(), S.call('CreateKey')]
const OPEN_POLICY = JSON.stringify({ Statement: [{ Effect: 'Allow', Principal: '*', Action: 'kms:*', Resource: '*' }] })

/** The things that a test may do. `key` and `other` are keys of the first checkpoint. */
const actions = (key: number, other: number, version: number): ReadonlyArray<S.Script> => [
  [S.generate(100 + version, 'new', { CKA_EXTRACTABLE: true })],
  [S.change(key, `key${key}`, { CKA_EXTRACTABLE: true }, version)],
  [S.change(key, `key${key}`, { CKA_EXTRACTABLE: true, CKA_WRAP_WITH_TRUSTED: true }, version)],
  [S.change(key, 'trusted', { CKA_TRUSTED: true, CKA_WRAP: true, CKA_DECRYPT: true }, version)],
  [S.wrap(key, other)],
  [S.request(key, 'read in the clear')],
  S.share(key, `key${key}`, other > 2, version),
  [S.replicate(key, `key${key}`)],
  [S.destroy(key), S.destroy(key, SECOND)],
  [S.use(key)],
  [S.USES_LOST],
  [S.hsm('UserCreated', S.user(`user${key}`)), S.hsm('LoginSucceeded', S.user(`user${key}`))],
  [S.control('TimeMoved', { aheadMicros: version })],
  [S.call('Encrypt')],
  [S.call('Decrypt', { sharedEventID: 'shared' })],
  [S.call('Decrypt', { errorCode: 'KMSInvalidStateException', errorMessage: `${S.ARN} is pending deletion.` })],
  [S.kms('KeyPolicyPut', { policy: OPEN_POLICY }), S.call('PutKeyPolicy', { userIdentity: { arn: S.CAROL + key } })],
  [S.kms('KeyDisabled'), S.call('DisableKey')],
  [S.kms('KeyDeletionScheduled', { days: 7 }), S.call('ScheduleKeyDeletion')],
]

test('an evaluation from bookmarks equals a full one, after any order of tests, checkpoints and resets', async (t) => {
  const random = seededRandom(SEED)
  const below = (count: number): number => (random.bytes(1)[0] ?? 0) % count
  const pick = <A>(all: ReadonlyArray<A>): A => all[below(all.length)] as A
  const bookmarks: Bookmarks = new Map()
  const checkpoints = new Map<string, S.Script>([['session', FIXTURE]])
  const rules = new Set<string>()
  let script: S.Script = FIXTURE
  for (let round = 0; round < 150; round += 1) {
    for (let left = below(8); left > 0; left -= 1) {
      script = [...script, ...pick(actions(pick(HANDLES), pick(HANDLES), script.length))]
      if (below(8) === 0) checkpoints.set(pick(['module', 'class', 'user']), script)
    }
    const logs = served(script, pick([undefined, undefined, FIRST]))
    const full = await evaluate(S.logsOf(script))
    const resumed = await evaluate(withBookmarks(logs, bookmarks, [...checkpoints.values()].map(lengthsOf)))
    t.deepEqual(full.facts.broken, [])
    t.deepEqual(resumed, full, `round ${round}`)
    for (const { rule } of full.report.findings) rules.add(rule)
    script = pick([...checkpoints.values()])
  }
  for (const rule of ['exported-key', 'extractable-key', 'open-key-policy', 'users-out-of-step'])
    t.true(rules.has(rule), rule)
})

test('the number of records that a reset reads does not depend on the size of its checkpoints', async (t) => {
  const streamedWith = async (size: number): Promise<ReadonlyArray<string>> => {
    const many = Array.from({ length: size }, (_, index) => actions(1, 2, index + 2).flat()).flat()
    const outer = [...FIXTURE, ...many]
    const inner = [...outer, ...many]
    const bookmarks: Bookmarks = new Map()
    const streamed: string[] = []
    await evaluate(withBookmarks(served(inner), bookmarks, [outer, inner].map(lengthsOf)))
    for (const checkpoint of [inner, inner, outer, outer]) {
      const logs = served([...checkpoint, S.wrap(3, 4)], undefined, streamed)
      await evaluate(withBookmarks(logs, bookmarks, [outer, checkpoint].map(lengthsOf)))
    }
    return streamed
  }
  t.deepEqual(await streamedWith(6), await streamedWith(1))
})
