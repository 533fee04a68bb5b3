import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Text } from '@hsmlab/base'
import { verifyAuditChain } from '@hsmlab/domain/hsm'
import type { Disk, DiskReplacement } from '@hsmlab/ports'
import { memoryDisk } from '@hsmlab/ports/memory'
import { auditSinkFold, encodeSinkSnapshot } from '../src/sink-fold.ts'
import { openEventStore, recordKey, payloadOf } from '@hsmlab/event-store'
import { realCluster } from '@hsmlab/hsm-node/testing'
import { LOG_MAC_KEY, recordsOf, sinkOf } from './sink-of.ts'

const right = <Result>(result: E.Either<{ readonly _tag: string }, Result>): Result => {
  if (E.isLeft(result)) throw new Error(`unexpected ${JSON.stringify(result.left)}`)
  return result.right
}

const replaceable = () => {
  const kept: Disk[] = []
  let current = memoryDisk()
  let next = current
  const disk: Disk = {
    open: (create) => current.open(create),
    nvram: { read: () => current.nvram.read(), write: (cell) => current.nvram.write(cell) },
  }
  const replacement: DiskReplacement = {
    begin: async () => {
      next = memoryDisk()
      return E.right({ disk: next, keptIn: `shelf ${kept.length}` })
    },
    salvage: async () => E.right({ files: [], isCellNewest: true }),
    finish: async () => {
      kept.push(current)
      current = next
      return E.right(undefined)
    },
    recover: async () => E.right(undefined),
  }
  return { disk, replacement, kept }
}

/** Changes one byte in the `n`th log record that has audit records of the HSM. Returns the number of such records. */
const damage = async (disk: Disk, hsmId: string, n: number): Promise<number> => {
  const store = right(await disk.open(false))
  const found: number[] = []
  for (let position = 0; ; position++) {
    const record = right(await store.get(recordKey(position)))
    if (record === undefined) break
    const text = utf8Text(payloadOf(record)) ?? ''
    if (text.includes(hsmId) && text.includes('"sequence"')) found.push(position)
  }
  const key = recordKey(found[n] ?? -1)
  const value = right(await store.get(key))?.slice() ?? new Uint8Array()
  const middle = value.length >> 1
  value[middle] = (value[middle] ?? 0) ^ 1
  right(await store.batch([{ type: 'put', key, value }]))
  right(await store.close())
  return found.length
}

/** A cluster and a closed sink that has stored each HSM's log in several runs. */
const audited = async () => {
  const cluster = await realCluster()
  const { disk, replacement, kept } = replaceable()
  const before = await sinkOf(cluster, disk, { replacement })
  await cluster.clock.advance(1000)
  for (let i = 0; i < 3; i++) {
    const user = await cluster.loggedIn()
    await cluster.clock.advance(1000)
    await cluster.settled(user.logout())
    await cluster.clock.advance(1000)
  }
  const records = await recordsOf(before)
  await before.close()
  return { cluster, disk, replacement, kept, records }
}

test('a repair reports a changed byte by HSM and sequence number, and refetches the records', async (t) => {
  const { cluster, disk, replacement, kept, records } = await audited()
  const { hsmId } = cluster.hsms[0]!
  t.true((await damage(disk, hsmId, 1)) > 3)
  const after = await sinkOf(cluster, disk, { create: false, replacement })
  await cluster.clock.advance(1000)
  const all = await recordsOf(after)
  for (const hsm of cluster.hsms) {
    const own = all.filter(({ record }) => record.hsmId === hsm.hsmId)
    const heads = after.sink.signedHeads().map(({ head }) => head)
    t.deepEqual(verifyAuditChain(hsm.hsmId, own, heads), [])
    t.deepEqual(
      own,
      records.filter(({ record }) => record.hsmId === hsm.hsmId),
    )
  }
  const [repair, ...others] = after.sink.repairs()
  t.deepEqual(others, [])
  t.like(repair, { records: 1, keptIn: 'shelf 0' })
  t.deepEqual(
    repair?.damaged.map((gap) => gap.hsmId),
    [hsmId],
  )
  t.deepEqual(after.sink.lost(), [])
  t.is(kept.length, 1, 'the damaged log is kept')
  await after.close()
})

test('repairs keep the intact records of a removed HSM and report the lost ones', async (t) => {
  const { cluster, disk, replacement, records } = await audited()
  const { hsmId } = cluster.hsms[2]!
  const mine = records.filter(({ record }) => record.hsmId === hsmId)
  await damage(disk, hsmId, 1)
  const sinkAfter = async () => {
    const after = await sinkOf(cluster, disk, { create: false, replacement, members: 2 })
    await cluster.clock.advance(6000)
    return after
  }
  const after = await sinkAfter()
  const [gap] = after.sink.lost()
  if (gap === undefined) return t.fail('nothing is told to be lost')
  t.is(gap.hsmId, hsmId)
  const sound = mine.filter(({ record: { sequence } }) => sequence < gap.from || sequence > gap.to)
  t.true(sound.length < mine.length && sound.some(({ record }) => record.sequence > gap.to))
  const ownIn = async (sink: typeof after) => (await recordsOf(sink)).filter(({ record }) => record.hsmId === hsmId)
  t.deepEqual(await ownIn(after), sound)
  t.deepEqual(verifyAuditChain(hsmId, await ownIn(after)), [{ _tag: 'RecordsRemoved', from: gap.from, to: gap.to }])
  await after.close()

  await damage(disk, cluster.hsms[0]!.hsmId, 0)
  const again = await sinkAfter()
  t.is(again.sink.repairs().length, 2)
  t.deepEqual(await ownIn(again), sound)
  t.deepEqual(again.sink.lost(), [gap])
  await again.close()
})

test('damage before the newest snapshot is detected and repaired when the log is read', async (t) => {
  const { cluster, disk, replacement, records } = await audited()
  const fold = auditSinkFold()
  const owner = { macKey: LOG_MAC_KEY, identity: 'audit-sink', replay: fold.replay }
  const store = right(await openEventStore({ disk, primitives: cluster.engine }, { create: false, ...owner }))
  const state = encodeSinkSnapshot(fold.result()!)
  right(await store.saveSnapshot(store.durableHead().revision, state))
  right(await store.close())
  await damage(disk, cluster.hsms[1]!.hsmId, 0)

  const after = await sinkOf(cluster, disk, { create: false, replacement })
  await cluster.clock.advance(1000)
  t.deepEqual(after.sink.repairs(), [], 'not seen yet')
  const read = await cluster.settled(recordsOf(after))
  t.is(read.length, records.length)
  t.is(after.sink.repairs().length, 1)
  t.deepEqual(
    new Set(after.sink.repairs()[0]?.damaged.map(({ hsmId }) => hsmId as string)),
    new Set([cluster.hsms[1]!.hsmId]),
  )
  await after.close()
})
