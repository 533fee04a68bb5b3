import { createHash } from 'node:crypto'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { HsmEvent, HsmIdentity } from '@hsmlab/domain/hsm'
import type { Disk } from '@hsmlab/ports'
import { memoryDisk, virtualClock } from '@hsmlab/ports/memory'
import { openEventStore } from '@hsmlab/event-store'
import { failing, gate, interfering, IO_ERROR } from '@hsmlab/event-store/testing'
import type { KeyHandle } from '@hsmlab/domain'
import { plainRecord } from '@hsmlab/domain/arbitrary'
import { handleAllocator } from '../src/keys/handle-allocator.ts'
import { hsmFold, type HsmLog, hsmLog } from '../src/log/hsm-log.ts'

const primitives = { sha256: (bytes: Uint8Array) => new Uint8Array(createHash('sha256').update(bytes).digest()) }

const openLog = async (disk: Disk, create = true) => {
  const fold = hsmFold()
  const options = { create, macKey: new Uint8Array(32).fill(7), identity: 'hsm-one', replay: fold.replay }
  const store = await openEventStore({ disk, primitives }, options)
  if (E.isLeft(store)) throw new Error(store.left._tag)
  const log = await hsmLog(store.right, fold, virtualClock())
  if (E.isLeft(log)) throw new Error(log.left._tag)
  log.right.state.identity = { lane: 3 } as HsmIdentity
  return { log: log.right, close: () => store.right.close() }
}

const membership = (version: number, length: number): HsmEvent => ({
  type: 'MembershipInstalled',
  document: 'x'.repeat(length),
  signature: toBase64(new Uint8Array(64)),
  membershipVersion: version,
})

/** A log whose disk is stalled and whose write queue is full. */
const busyLog = async () => {
  const disk = memoryDisk()
  let held: ReturnType<typeof gate> | undefined
  const opened = await openLog(interfering(disk, () => held?.opened))
  held = gate()
  const first = opened.log.append([membership(0, 10)])
  const taken = first._tag === 'Taken' ? [first.durable] : []
  await new Promise((resolve) => void setImmediate(resolve)) // The first batch is now being written, so later appends wait.
  for (let version = 1; ; version += 1) {
    const appending = opened.log.append([membership(version, 1_000_000)])
    if (appending._tag !== 'Taken') break
    taken.push(appending.durable)
  }
  const release = async (): Promise<void> => {
    held?.release()
    held = undefined
    await Promise.all(taken)
  }
  return { ...opened, disk, release }
}

test("a busy log refuses with CloudHSM's throttling code, changes nothing and allocates no handle", async (t) => {
  const { log, disk, release, close } = await busyLog()
  const handles = handleAllocator(log)
  const before = log.revision()
  const decision = { events: [{ type: 'ChannelOpened', session: 1 }] as const, reply: E.right('done') }
  let applied = false
  const answer = await log.commit(decision, () => {
    applied = true
  })
  t.like(answer, { left: { _tag: 'CKR_FUNCTION_FAILED', hsmReturn: 187 } })
  t.like(handles.take(1), { left: { hsmReturn: 187 } })
  t.false(applied)
  t.is(log.revision(), before)
  await release()

  t.deepEqual(await log.commit(decision), E.right('done'))
  const given: number[] = []
  for (let i = 0; i < 300; i += 1) {
    const handle = handles.take(2)
    if (E.isRight(handle)) given.push(handle.right, handle.right + 1)
  }
  t.is(new Set(given).size, 600)
  await log.settled()
  await close()
  const again = await openLog(disk, false)
  const next = handleAllocator(again.log).take(1)
  t.true(E.isRight(next) && next.right > Math.max(...given))
  await again.close()
})

test('a change that is too large for the log is refused without affecting others', async (t) => {
  const { log, close } = await openLog(memoryDisk())
  const decision = { events: [membership(1, 2_000_000)], reply: E.right('done') }
  t.like(await log.commit(decision), { left: { _tag: 'CKR_FUNCTION_FAILED' } })
  t.is(log.state.membership, undefined)
  t.is(log.revision(), 0)
  await close()
})

test('a restored HSM skips the handles of its own keys that peers replicated back', async (t) => {
  const { log, close } = await openLog(memoryDisk())
  const handleAt = (counter: number) => (3 * 0x1_00_0000 + counter) as KeyHandle
  const used = Array.from({ length: 600 }, (_, i) => i + 1).filter((counter) => counter !== 300)
  for (const counter of used) log.state.keys.set(handleAt(counter), plainRecord(handleAt(counter), ''))
  const handles = handleAllocator(log)
  t.deepEqual([handles.take(2), handles.take(1)], [E.right(handleAt(601)), E.right(handleAt(603))])
  t.true(log.state.reservedUpTo > 603)
  await close()
})

test('an exhausted lane allocates no handle', async (t) => {
  const { log, close } = await openLog(memoryDisk())
  log.append([{ type: 'HandlesReserved', upTo: 0xff_ffff }])
  const handles = handleAllocator(log)
  t.like(handles.take(2), { left: { _tag: 'CKR_DEVICE_MEMORY' } })
  t.deepEqual(handles.take(1), E.right((3 * 0x1_00_0000 + 0xff_ffff) as never))
  t.like(handles.take(1), { left: { _tag: 'CKR_DEVICE_MEMORY' } })
  await close()
})

test('only the durable phase is reported to other services', async (t) => {
  const disk = memoryDisk()
  let held: ReturnType<typeof gate> | undefined
  const { log, close } = await openLog(interfering(disk, () => held?.opened))
  held = gate()
  const appending = log.append([{ type: 'BackupRestoreFinished', backupId: 'backup' }])
  t.is(log.state.phase, 'ACTIVE')
  t.is(log.durablePhase(), 'BLANK')
  held.release()
  held = undefined
  if (appending._tag === 'Taken') await appending.durable
  t.is(log.durablePhase(), 'ACTIVE')
  await close()
})

const versionsFrom = async ({ follow }: HsmLog, from: number) => {
  const versions: number[] = []
  const followed = await follow(from, ({ event }) => {
    if (event.type === 'MembershipInstalled') versions.push(event.membershipVersion)
  })
  return E.isLeft(followed) ? followed.left._tag : versions
}

test('a follower gets each event once, from memory or from the disk, and a failed read is reported', async (t) => {
  let isBroken = false
  const { log } = await openLog(failing(memoryDisk(), () => (isBroken ? IO_ERROR : undefined)))
  const versions = Array.from({ length: 1001 }, (_, version) => version)
  await log.commit({ events: versions.map((version) => membership(version, 1)), reply: E.right(undefined) })
  for (const from of [0, 500, 501, 1000]) t.deepEqual(await versionsFrom(log, from), versions.slice(from))
  isBroken = true
  t.deepEqual([await versionsFrom(log, 500), await versionsFrom(log, 501)], ['StoreUnavailable', versions.slice(501)])
})

test('a log with an event of a later version is neither followed past that event, nor opened', async (t) => {
  const disk = memoryDisk()
  const { log, close } = await openLog(disk)
  const later = utf8Bytes(JSON.stringify({ at: 0, type: 'KeyTeleported', version: 1, data: {} }))
  log.store.append(0, [later, later])
  await log.settled()
  const reader = await hsmLog(log.store, hsmFold(), virtualClock())
  t.is(E.isRight(reader) && (await versionsFrom(reader.right, 0)), 'FactUnreadable')
  await close()
  await t.throwsAsync(openLog(disk, false), { message: 'FactUnreadable' })
})

test('a snapshot that cannot be decoded is skipped, and the state comes from the records', async (t) => {
  const disk = memoryDisk()
  const { log, close } = await openLog(disk)
  await log.commit({ events: [membership(7, 1)], reply: E.right(undefined) })
  t.true(E.isRight(await log.store.saveSnapshot(1, utf8Bytes('of a later version'))))
  await close()
  const { state, base } = (await openLog(disk, false)).log
  t.deepEqual([state.membership?.version, base.covered], [7, 0])
})
