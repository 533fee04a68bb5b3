import { rmSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import { checkEvidence } from '../../src/records/check-evidence.ts'
import { keptAudit } from '../../src/records/kept-audit.ts'
import { auditRecords, followAudit } from '../../src/records/records.ts'
import { verifyAudit } from '../../src/records/verify.ts'
import { auditChainOf, dataFolder, put, signed, temporaryFolder } from '../support/data-folder.ts'
import { FIRST, SECOND } from '../support/memory-logs.ts'
import { DAMAGE, right } from '../support/results.ts'
import { type Handlers, runIn } from '../support/running-instance.ts'
import { generate } from '../support/script.ts'

const KEYS = [generate(1, 'cards')]
const { records, head } = auditChainOf(KEYS)
const heads = [signed(head)]
const AWAY = { code: 'ServiceAway', message: 'The service does not answer.' }

const WHOLE: Handlers = {
  env: async () => E.right({ variables: [] }),
  auditHeads: async () => E.right({ heads, forked: [SECOND] }),
  audit: async (_, { emit }) => (await emit({ records }), E.right({})),
  auditRepairs: async () => E.right({ repairs: [], lost: [] }),
  logs: async () => E.right({ logs: [] }),
  sinkPositions: async () => E.right({ positions: [] }),
  resetRecord: async () => E.right({}),
  hostLosses: async () => E.right({ losses: [] }),
}

const running = (t: ExecutionContext, handlers: Handlers = {}, root = temporaryFolder(t)) =>
  runIn(t, root, { ...WHOLE, ...handlers })

test('the audit log of a running instance is read with its heads and forks, and a selection has only its records', async (t) => {
  const root = await running(t)
  const { askedAtMicros, ...kept } = right(await keptAudit(root))
  t.deepEqual(kept, { records, heads, forked: [SECOND], repairs: [] })
  t.is(typeof askedAtMicros, 'number')
  t.deepEqual(right(await auditRecords(root, { hsmId: FIRST, from: 2 })), records.slice(2))
  t.deepEqual(right(await auditRecords(root, { hsmId: SECOND })), [])
})

for (const method of ['auditHeads', 'audit', 'auditRepairs'] as const) {
  test(`an audit log is not taken for a shorter one if the call ${method} fails`, async (t) => {
    const root = await running(t, { [method]: async () => E.left(DAMAGE) })
    t.deepEqual([await keptAudit(root), await auditRecords(root)], [E.left(DAMAGE), E.left(DAMAGE)])
  })
}

test('an unreachable service is taken for the audit sink only if the operator itself answers', async (t) => {
  const auditHeads = async () => E.left(AWAY)
  t.notDeepEqual(await keptAudit(await running(t, { auditHeads })), E.left(AWAY))
  t.deepEqual(await keptAudit(await running(t, { auditHeads, env: auditHeads })), E.left(AWAY))
})

test('no records are selected by time while the log with the moves of the clock is out of reach', async (t) => {
  const root = await running(t, { logs: async () => E.right({ logs: [{ log: 'controller', length: 0, is: 'away' }] }) })
  put(root, 'keys/elsewhere', 'controller')
  const follower = { newest: 0, period: { from: 1 }, see: () => undefined, onFollowing: () => undefined }
  for (const result of [await auditRecords(root, {}, { from: 1 }), await followAudit(root, {}, follower)])
    t.like(result, { left: { code: 'ServiceAway' } })
  t.true(E.isRight(await auditRecords(root)))
})

test('a follower gets the newest records and then each new one once, and a failure of the stream is reported', async (t) => {
  const follow = async (newest: number, handlers: Handlers) => {
    const seen: number[] = []
    const see = ({ record }: (typeof records)[number]) => void seen.push(record.sequence)
    const result = await followAudit(await running(t, handlers), {}, { newest, see, onFollowing: () => undefined })
    return [seen, result]
  }
  const growing = (end: E.Either<typeof DAMAGE, object>): Handlers => ({
    audit: async ({ follow: follows }, { emit }) => {
      await emit({ records: records.slice(0, follows ? 4 : 3) })
      return follows ? end : E.right({})
    },
  })
  t.deepEqual(await follow(2, growing(E.right({}))), [[1, 2, 3], E.right(undefined)])
  t.deepEqual(await follow(0, growing(E.left(DAMAGE))), [[3], E.left(DAMAGE)])
  t.deepEqual(await follow(2, { audit: async () => E.left(DAMAGE) }), [[], E.left(DAMAGE)])
})

test('a folder without an instance has no evidence to check, and none to follow', async (t) => {
  const root = temporaryFolder(t)
  const follower = { newest: 0, see: () => undefined, onFollowing: () => undefined }
  t.like(await keptAudit(root), { left: { code: 'NoHistory' } })
  t.deepEqual([await checkEvidence(root), await followAudit(root, {}, follower)].map(E.isLeft), [true, true])
})

test('the log of an unreachable audit sink is checked in the data folder, so that its damage is found', async (t) => {
  const root = await running(t, { auditHeads: async () => E.left(AWAY) }, await dataFolder(t, KEYS))
  t.not(right(await checkEvidence(root)).state, 'damaged')
  rmSync(join(root, 'audit/head'))
  t.is(right(await checkEvidence(root)).state, 'damaged')
})

test('the files of a running region are checked by that region, and no verdict is given if it stops meanwhile', async (t) => {
  const flaws = [{ bucket: 'pay', key: 'card', file: 'file', is: 'damaged' } as const]
  const region: Handlers = {
    logs: async () => E.right({ logs: [{ log: 's3', length: 0 }] }),
    logKey: async () => E.right({ macKey: toBase64(new Uint8Array(32)) }),
    streamLog: async () => E.right({ length: 0 }),
    verifyFiles: async (_, { emit }) => (await emit({ done: 1, total: 1, flaws }), E.right({ files: 1, unchecked: 0 })),
  }
  t.like(await verifyAudit(await running(t, region)), {
    right: { sound: false, objects: { flaws }, blocks: undefined },
  })
  const stopped = E.left({ code: 'SwitchedOff', message: 'The region has stopped.' })
  t.deepEqual(await verifyAudit(await running(t, { ...region, verifyFiles: async () => stopped })), stopped)
})
