import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { AvailabilityZone } from '@hsmlab/domain'
import { type ChainedAuditRecord, verifyAuditChain } from '@hsmlab/domain/hsm'
import { type Bus, subject } from '@hsmlab/ports'
import { memoryDisk } from '@hsmlab/ports/memory'
import { decodeLogRun, encodeLogRequest, encodeLogRun, subjects } from '@hsmlab/protocol'
import { canonicalAuditSinkState } from '../src/state.ts'
import { realCluster } from '@hsmlab/hsm-node/testing'
import { interfering } from '@hsmlab/event-store/testing'
import { CLUSTER, recordsOf, sinkOf } from './sink-of.ts'

test('the sink stores every audited command of every HSM, with a hash chain and a signed head', async (t) => {
  const cluster = await realCluster()
  const audit = await sinkOf(cluster)
  await cluster.clock.advance(1000)
  const all = await recordsOf(audit)
  for (const { hsmId } of cluster.hsms) {
    const own = all.filter(({ record }) => record.hsmId === hsmId)
    const heads = audit.sink.signedHeads().map(({ head }) => head)
    t.deepEqual(verifyAuditChain(hsmId, own, heads), [])
    t.is(heads.find((head) => head.hsmId === hsmId)?.length, own.length)
  }
  const opcodes = all.map(({ record }) => record.opcode)
  for (const opcode of ['CN_INIT_TOKEN', 'CN_CHANGE_PSWD', 'CN_LOGIN', 'CN_CREATE_USER', 'CN_RESTORE_BEGIN'] as const) {
    t.true(opcodes.includes(opcode), opcode)
  }
  t.is(audit.sink.dropped(), 0)
})

test('a refresh stores the newest records and heads at once', async (t) => {
  const cluster = await realCluster()
  const audit = await sinkOf(cluster, memoryDisk(), { periodMillis: 3_600_000 })
  await cluster.clock.advance(1000)
  const user = await cluster.loggedIn()
  await cluster.settled(user.logout())
  await cluster.settled(audit.sink.refresh())
  const all = await recordsOf(audit)
  for (const { hsmId } of cluster.hsms) {
    const own = all.filter(({ record }) => record.hsmId === hsmId)
    t.is(own.at(-1)?.record.opcode, 'CN_LOGOUT')
    t.is(audit.sink.signedHeads().find(({ head }) => head.hsmId === hsmId)?.head.length, own.length)
  }
})

test('a flush stores the newest records, and hardly waits for an HSM that is known to be silent', async (t) => {
  const cluster = await realCluster()
  const { clock, hsmIds, settled } = cluster
  const withoutFeed = { ...cluster.bus, follow: () => () => undefined }
  const audit = await sinkOf({ ...cluster, bus: withoutFeed }, memoryDisk(), { periodMillis: 3_600_000 })
  await clock.advance(1000)
  const user = await cluster.loggedIn()
  const lastOpcodes = async () => {
    const all = await recordsOf(audit)
    return hsmIds.map((id) => all.findLast(({ record }) => record.hsmId === id)?.record.opcode)
  }
  await settled(audit.sink.flush())
  t.deepEqual(await lastOpcodes(), ['CN_LOGIN', 'CN_LOGIN', 'CN_LOGIN'])

  await settled(user.logout())
  cluster.cut.add(2)
  await settled(audit.sink.flush())
  t.deepEqual(await lastOpcodes(), ['CN_LOGOUT', 'CN_LOGOUT', 'CN_LOGIN'])
  let flushed = 0
  for (let reader = 0; reader < 20; reader++) void audit.sink.flush().then(() => (flushed += 1))
  await clock.advance(150)
  t.is(flushed, 20)

  cluster.cut.delete(2)
  await clock.advance(2000)
  await settled(audit.sink.flush())
  t.deepEqual(await lastOpcodes(), ['CN_LOGOUT', 'CN_LOGOUT', 'CN_LOGOUT'])
})

test('a signed head is not stored while its records cannot be fetched', async (t) => {
  const cluster = await realCluster()
  const withheld = new Set<string>()
  const bus: Bus = {
    ...cluster.bus,
    follow: () => () => undefined,
    request: (to, ...rest) => cluster.bus.request(withheld.has(to) ? subject('nobody') : to, ...rest),
  }
  const audit = await sinkOf({ ...cluster, bus: bus as typeof cluster.bus })
  await cluster.clock.advance(1000)
  for (const [i, { hsmId }] of cluster.hsms.entries()) {
    const availabilityZone = `us-east-1${'abc'[i]}` as AvailabilityZone
    withheld.add(subject(subjects.logRecords({ hsmId, availabilityZone })))
  }
  await cluster.loggedIn()
  await cluster.settled(audit.sink.refresh())
  const [all, heads] = [await recordsOf(audit), audit.sink.signedHeads().map(({ head }) => head)]
  t.is(heads.length, cluster.hsms.length)
  for (const { hsmId } of cluster.hsms) {
    const own = all.filter(({ record }) => record.hsmId === hsmId)
    t.deepEqual(verifyAuditChain(hsmId, own, heads), [])
  }
})

test('a restarted sink requests the records that it missed', async (t) => {
  const cluster = await realCluster()
  const before = await sinkOf(cluster)
  await cluster.clock.advance(1000)
  await before.close()
  const user = await cluster.loggedIn()
  await cluster.settled(user.logout())
  cluster.bus.loseFeed()
  const after = await sinkOf(cluster, before.disk, { create: false })
  await cluster.clock.advance(1000)
  const all = await recordsOf(after)
  for (const { hsmId } of cluster.hsms) {
    const own = all.filter(({ record }) => record.hsmId === hsmId)
    t.deepEqual(verifyAuditChain(hsmId, own), [])
    t.is(own.at(-1)?.record.opcode, 'CN_LOGOUT')
  }
})

test('a sink resumes without loss after its disk was full', async (t) => {
  const cluster = await realCluster()
  let isFull = false
  const disk = interfering(memoryDisk(), ({ what }) => (isFull && what === 'batch' ? { _tag: 'StoreFull' } : undefined))
  const audit = await sinkOf(cluster, disk)
  await cluster.clock.advance(1000)
  const received: ChainedAuditRecord[] = []
  audit.sink.onRecords((records) => void received.push(...records))
  const before = (await recordsOf(audit)).length
  isFull = true
  const user = await cluster.loggedIn()
  await cluster.clock.advance(5000)
  isFull = false
  await cluster.settled(user.logout())
  await cluster.clock.advance(10_000)
  const all = await recordsOf(audit)
  for (const { hsmId } of cluster.hsms) {
    const own = all.filter(({ record }) => record.hsmId === hsmId)
    t.deepEqual(verifyAuditChain(hsmId, own), [])
    t.is(own.at(-1)?.record.opcode, 'CN_LOGOUT')
  }
  t.is(received.length, all.length - before, 'whoever listens hears of each')
  await audit.close()
})

test('a refresh reopens the log at once after a long time with a full disk', async (t) => {
  const cluster = await realCluster()
  let isFull = false
  const disk = interfering(memoryDisk(), () => (isFull ? { _tag: 'StoreFull' } : undefined))
  const audit = await sinkOf(cluster, disk)
  await cluster.clock.advance(1000)
  isFull = true
  await cluster.loggedIn()
  await cluster.clock.advance(40_000)
  await cluster.settled(audit.sink.refresh())
  t.true(audit.sink.isStopped())
  isFull = false
  const healedAt = cluster.clock.monotonicMillis()
  await cluster.settled(Promise.all([audit.sink.refresh(), audit.sink.refresh()]))
  t.false(audit.sink.isStopped())
  t.true(cluster.clock.monotonicMillis() - healedAt < 1000)
  t.true((await recordsOf(audit)).some(({ record }) => record.opcode === 'CN_LOGIN'))
  await audit.close()
})

test('runs that no HSM signed are dropped, and change nothing', async (t) => {
  const cluster = await realCluster()
  const audit = await sinkOf(cluster)
  await cluster.clock.advance(1000)
  const before = canonicalAuditSinkState(audit.sink.state)
  const place = cluster.members[0]!
  const answer = await cluster.settled(
    cluster.bus.request(
      subject(subjects.logRecords(place)),
      encodeLogRequest({ from: 0, nonce: new Uint8Array(16) }),
      1000,
    ),
  )
  const run = E.isRight(answer) ? decodeLogRun(answer.right) : undefined
  if (run === undefined) return t.fail('the HSM gave no run')
  const stream = subject(subjects.log(CLUSTER, place))
  const length = run.head.length + 3
  const forged = encodeLogRun({ ...run, head: { ...run.head, length } })
  await cluster.settled(cluster.bus.publish(stream, { from: length - 1, to: length - 1, message: forged }))
  await cluster.settled(cluster.bus.publish(stream, { from: length, to: length, message: utf8Bytes('garbage') }))
  await cluster.clock.advance(500)
  t.true(audit.sink.dropped() > 0)
  t.is(canonicalAuditSinkState(audit.sink.state), before)
})

test('a malformed reply from an HSM is not recorded as a rollback', async (t) => {
  const cluster = await realCluster()
  const audit = await sinkOf(cluster)
  await cluster.clock.advance(1000)
  const place = cluster.members[2]!
  const { hsmId } = place
  const taken = audit.sink.state.logs.get(hsmId)
  await cluster.settled(cluster.hsms[2]!.crash())
  cluster.bus.serve(subject(subjects.logRecords(place)), async () => new Uint8Array(0))
  await cluster.clock.advance(500)
  t.is(audit.sink.state.logs.get(hsmId)?.forkedAt, undefined)
  t.is(audit.sink.state.logs.get(hsmId)?.length, taken?.length)
})
