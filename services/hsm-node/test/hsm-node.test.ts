import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { CommandId } from '@hsmlab/domain'
import { type Disk, subject } from '@hsmlab/ports'
import { memoryDisk } from '@hsmlab/ports/memory'
import { encodeLogRequest, LOG_NONCE_SIZE, subjects } from '@hsmlab/protocol'
import { openHsm } from '../src/device/open-hsm.ts'
import { decommission, fullDisk, homeOn, hsmId, isKeyGone, lab, stuckCell } from './node-lab.ts'

test('restarts and crashes of an HSM run in the order in which they were requested', async (t) => {
  const { provision, start } = lab()
  const home = homeOn(memoryDisk())
  t.true(E.isRight(await provision(home)))
  const hsmNode = await start(home)
  await Promise.all([hsmNode.crashHsm(hsmId), hsmNode.restartHsm(hsmId), hsmNode.restartHsm(hsmId)])
  t.is(hsmNode.hsm(hsmId)?.describe().condition, 'provisioned')
  await hsmNode.crashHsm(hsmId)
  await Promise.all([hsmNode.restartHsm(hsmId), hsmNode.crashHsm(hsmId)])
  t.is(hsmNode.hsm(hsmId), undefined)
  await hsmNode.restartHsm(hsmId)
  t.is(hsmNode.hsm(hsmId)?.describe().condition, 'provisioned')
  await hsmNode.stop()
})

test('an HSM that cannot log its start on a full disk does not run, and releases its log', async (t) => {
  const { env, provision } = lab()
  const disk = memoryDisk()
  const home = homeOn(disk)
  t.true(E.isRight(await provision(home)))
  const watch = { failed: () => undefined, notify: () => undefined }
  const opened = await openHsm(env, { ...home, disk: fullDisk(disk, (batch) => batch === 1) }, hsmId, watch)
  t.is(E.isLeft(opened) ? opened.left._tag : 'running', 'StoreStopped')
  const again = await openHsm(env, home, hsmId, watch)
  t.true(E.isRight(again))
  if (E.isRight(again)) await again.right.stop()
})

// Simulation seeds 2737 and 3830: events waiting for a slow disk were reported as state although the disk then failed.
test('an HSM that cannot write its log does not report unwritten events as its state', async (t) => {
  const { env, provision } = lab()
  const disk = memoryDisk()
  const home = homeOn(disk)
  t.true(E.isRight(await provision(home)))
  const watch = { failed: () => undefined, notify: () => undefined }
  let isFull = false
  const opened = await openHsm(env, { ...home, disk: fullDisk(disk, () => isFull) }, hsmId, watch)
  if (E.isLeft(opened)) return t.fail(opened.left._tag)
  t.true(E.isRight(await opened.right.canonicalState()))
  isFull = true
  const zeroized = opened.right.zeroize()
  const live = await opened.right.canonicalState()
  t.is(E.isLeft(live) ? live.left.code : live.right.state, 'damaged')
  await zeroized
  t.true(E.isLeft(await opened.right.canonicalState()))
  await opened.right.crash()
})

test('an HSM whose creation failed releases its log', async (t) => {
  const { provision } = lab()
  const disk = memoryDisk()
  const failed = await provision(homeOn(fullDisk(disk, (batch) => batch === 2)))
  t.is(E.isLeft(failed) ? failed.left._tag : 'made', 'StoreStopped')
  t.true(E.isRight(await disk.open(false)))
})

test('an HSM whose disk is full is opened again when there is room', async (t) => {
  const { clock, provision, start } = lab()
  const disk = memoryDisk()
  const home = homeOn(disk)
  t.true(E.isRight(await provision(home)))
  let isFull = false
  const hsmNode = await start({ ...home, disk: fullDisk(disk, () => isFull) })
  isFull = true
  await hsmNode.crashHsm(hsmId)
  await hsmNode.restartHsm(hsmId)
  t.is(hsmNode.hsm(hsmId), undefined)
  await clock.advance(10_000)
  t.is(hsmNode.hsm(hsmId), undefined)
  const [described] = hsmNode.describe()
  t.like(described, { hsmId, condition: 'stopped', activated: false })
  t.true((described?.reason ?? '').length > 0)
  isFull = false
  await clock.advance(30_000)
  t.is(hsmNode.hsm(hsmId)?.describe().condition, 'provisioned')
  await hsmNode.stop()
})

test('an HSM that was switched off while its disk is full stays off', async (t) => {
  const { clock, provision, start } = lab()
  const disk = memoryDisk()
  const home = homeOn(disk)
  t.true(E.isRight(await provision(home)))
  let isFull = true
  const hsmNode = await start({ ...home, disk: fullDisk(disk, () => isFull) })
  await hsmNode.crashHsm(hsmId)
  isFull = false
  await clock.advance(60_000)
  t.is(hsmNode.hsm(hsmId), undefined)
  await hsmNode.stop()
})

/** Removes a record from the middle of a log, as a flipped bit in LevelDB's write-ahead log would. */
const damage = async (disk: Disk): Promise<void> => {
  const store = await disk.open(false)
  if (E.isLeft(store)) throw new Error(store.left._tag)
  const keys: Uint8Array[] = []
  const everything = { from: new Uint8Array(0), to: new Uint8Array(40).fill(255) }
  await store.right.iterate(everything, (entries) => void keys.push(...entries.map(({ key }) => key)))
  const [key] = keys.filter(({ length }) => length === 9)
  if (key !== undefined) await store.right.batch([{ type: 'del', key }])
  await store.right.close()
}

test('an HSM with damaged storage is reported as failed, and decommissioning destroys its key', async (t) => {
  const { clock, provision, start } = lab()
  const disk = memoryDisk()
  const home = homeOn(disk)
  t.true(E.isRight(await provision(home)))
  await damage(disk)
  const hsmNode = await start(home)
  const [described] = hsmNode.describe()
  t.like(described, { hsmId, condition: 'failed' })
  t.regex(described?.reason ?? '', /is damaged/)
  t.like(await hsmNode.ask('describeHsmNode', {}, 1000), { right: { hsms: [{ hsmId, condition: 'failed' }] } })
  await clock.advance(120_000)
  t.is(hsmNode.hsm(hsmId), undefined)
  t.true(E.isRight(await hsmNode.ask('decommissionHsm', decommission, 1000)))
  t.deepEqual(hsmNode.describe(), [])
  t.true(await isKeyGone(home))
  await hsmNode.stop()
})

test('an HSM whose key could not be destroyed is not reported as removed, and destroys the key after its next start', async (t) => {
  const { provision, start, clock } = lab()
  let isStuck = false
  const home = homeOn(memoryDisk())
  const stuck = { ...home, deviceKey: stuckCell(home.deviceKey, () => isStuck) }
  t.true(E.isRight(await provision(home)))
  const hsmNode = await start(stuck)
  isStuck = true
  t.like(await hsmNode.ask('decommissionHsm', decommission, 1000), { left: { refusal: { code: 'damaged' } } })
  t.false(await isKeyGone(home))
  t.deepEqual(hsmNode.hsmIds(), [hsmId])
  await hsmNode.crash()
  isStuck = false
  const again = await start(stuck)
  await clock.advance(30_000)
  t.true(await isKeyGone(home))
  t.like(again.describe()[0], { condition: 'zeroized' })
  t.true(E.isRight(await again.ask('decommissionHsm', decommission, 1000)))
  t.deepEqual(again.hsmIds(), [])
  await again.stop()
})

const AWAITING = { ...decommission, awaitsAudit: true }

test('a leaving HSM serves its log, also after a crash, until the audit sink has the last record', async (t) => {
  const { provision, start, env, request } = lab()
  const home = homeOn(memoryDisk())
  t.true(E.isRight(await provision(home)))
  const hsmNode = await start(home)
  t.like(await hsmNode.ask('decommissionHsm', AWAITING, 1000), { left: { refusal: { code: 'unready' } } })
  await hsmNode.crash()
  const again = await start(home)
  const length = again.hsm(hsmId)?.store.durableHead().revision ?? 0
  const decommissionAfter = async (from: number) => {
    const question = encodeLogRequest({ from, nonce: new Uint8Array(LOG_NONCE_SIZE) })
    void env.bus.request(subject(subjects.logRecords(request)), question, 1000)
    return [E.isRight(await again.ask('decommissionHsm', AWAITING, 1000)), await isKeyGone(home)]
  }
  for (const from of [length - 1, length + 1]) t.deepEqual(await decommissionAfter(from), [false, false])
  t.deepEqual(await decommissionAfter(length), [true, true])
  await again.stop()
})

test('a leaving HSM destroys its key after 30 seconds without the audit sink', async (t) => {
  const { provision, start, clock } = lab()
  const home = homeOn(memoryDisk())
  t.true(E.isRight(await provision(home)))
  const hsmNode = await start(home)
  t.true(E.isLeft(await hsmNode.ask('decommissionHsm', AWAITING, 1000)))
  await clock.advance(30_000)
  t.true(await isKeyGone(home))
  t.true(E.isRight(await hsmNode.ask('decommissionHsm', AWAITING, 1000)))
  await hsmNode.stop()
})

test('a zeroized HSM stays zeroized after a restart, and does not run', async (t) => {
  const { provision, start } = lab()
  const home = homeOn(memoryDisk())
  t.true(E.isRight(await provision(home)))
  const hsmNode = await start(home)
  t.true(E.isRight(await hsmNode.ask('zeroizeHsm', { commandId: 'z' as CommandId, hsmId }, 1000)))
  t.is(hsmNode.describe()[0]?.condition, 'zeroized')
  await hsmNode.crash()
  const again = await start(home)
  t.like(again.describe()[0], { hsmId, condition: 'zeroized' })
  t.is(again.hsm(hsmId), undefined)
  await again.stop()
})

test('an existing HSM is not provisioned again, even when it is switched off', async (t) => {
  const { provision, start, request, removed } = lab()
  const home = homeOn(memoryDisk())
  t.true(E.isRight(await provision(home)))
  const hsmNode = await start(home)
  const first = await hsmNode.ask('provisionHsm', request, 1000)
  t.true(E.isRight(first))
  await hsmNode.crashHsm(hsmId)
  t.deepEqual(await hsmNode.ask('provisionHsm', request, 1000), first)
  t.is(removed(), 0)
  await hsmNode.stop()
})

test('an HSM whose provisioning was interrupted is provisioned again', async (t) => {
  const { provision, start, request, removed } = lab()
  for (const failing of [0, 1, 2]) {
    const disk = memoryDisk()
    const remains = homeOn(disk)
    t.true(E.isLeft(await provision(homeOn(fullDisk(disk, (batch) => batch === failing)))))
    let home = remains
    const hsmNode = await start({
      get disk() {
        return home.disk
      },
      get deviceKey() {
        return home.deviceKey
      },
    })
    t.true(E.isLeft(await hsmNode.ask('describeHsm', { hsmId }, 1000)))
    const before = removed()
    home = homeOn(memoryDisk())
    t.true(E.isRight(await hsmNode.ask('provisionHsm', request, 1000)), `${failing}`)
    t.is(removed(), before + 1)
    await hsmNode.stop()
  }
})

test('an HSM is not provisioned while its random number generator repeats itself', async (t) => {
  const { generator, start, request } = lab()
  let home = homeOn(memoryDisk())
  const hsmNode = await start({
    get disk() {
      return home.disk
    },
    get deviceKey() {
      return home.deviceKey
    },
  })
  generator.isStuck = true
  t.true(E.isLeft(await hsmNode.ask('provisionHsm', request, 1000)))
  t.is(hsmNode.hsm(hsmId), undefined)
  generator.isStuck = false
  home = homeOn(memoryDisk())
  t.true(E.isRight(await hsmNode.ask('provisionHsm', request, 1000)))
  await hsmNode.stop()
})

test('an HSM that is paused or cut off keeps its storage until it answers again', async (t) => {
  const { env, provision, start } = lab()
  const home = homeOn(memoryDisk())
  t.true(E.isRight(await provision(home)))
  let answers = false
  const hsmNode = await start(home, { envOf: () => ({ ...env, answersPoll: () => answers }) })
  t.like(await hsmNode.ask('decommissionHsm', decommission, 1000), { left: { refusal: { code: 'unready' } } })
  t.false(await isKeyGone(home))
  answers = true
  t.true(E.isRight(await hsmNode.ask('decommissionHsm', decommission, 1000)))
  t.true(await isKeyGone(home))
  await hsmNode.stop()
})
