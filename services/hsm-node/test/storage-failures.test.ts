import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { failing, IO_ERROR, withEachFailure } from '@hsmlab/event-store/testing'
import type { DeviceHome, Disk, DiskReplacement, StoreFile } from '@hsmlab/ports'
import { memoryDisk } from '@hsmlab/ports/memory'
import { openHsm } from '../src/device/open-hsm.ts'
import { right } from './client/key-steps.ts'
import { decommission, fullDisk, homeOn, hsmId, isKeyGone, lab, stuckCell } from './node-lab.ts'
import { backupOfCluster } from './real-cluster.ts'

const WATCH = { failed: () => undefined, notify: () => undefined }
const ALL_KEYS = { from: Uint8Array.of(), to: Uint8Array.of(0xff) }

const provisioned = async () => {
  const node = lab()
  const home = homeOn(memoryDisk())
  right(await node.provision(home))
  return { ...node, home }
}

test('an HSM does not count as provisioned if any write of its device key or of its log fails', async (t) => {
  const { provision } = lab()
  for (const { failed, result } of await withEachFailure(memoryDisk, (disk) => provision(homeOn(disk))))
    t.true(E.isLeft(result), failed)
  const deviceKey = stuckCell(memoryDisk().nvram, () => true)
  t.deepEqual(await provision({ disk: memoryDisk(), deviceKey }), E.left({ _tag: 'StoreFull' }))
})

test('an HSM whose device key cannot be read at the moment is stopped, and is neither replaced nor removed', async (t) => {
  const { home, start, request, removed, clock } = await provisioned()
  let isBroken = true
  const { nvram } = failing({ ...home.disk, nvram: home.deviceKey }, () => (isBroken ? IO_ERROR : undefined))
  const hsmNode = await start({ ...home, deviceKey: nvram })
  t.like(hsmNode.describe(), [{ condition: 'stopped', isDiskFull: undefined }])
  t.true(E.isLeft(await hsmNode.ask('provisionHsm', request, 1000)))
  t.like(await hsmNode.ask('decommissionHsm', decommission, 1000), { left: { refusal: { code: 'damaged' } } })
  t.deepEqual([removed(), hsmNode.hsmIds(), await isKeyGone(home)], [0, [hsmId], false])
  isBroken = false
  await hsmNode.restartHsm(hsmId)
  await clock.advance(0)
  t.like(hsmNode.describe(), [{ condition: 'provisioned' }])
  await hsmNode.stop()
})

test('an HSM whose device key is missing or cut off has failed, and can be removed', async (t) => {
  for (const key of [undefined, new Uint8Array(40).fill(1)]) {
    const { home, start } = await provisioned()
    const deviceKey = memoryDisk().nvram
    if (key !== undefined) right(await deviceKey.write(key))
    const hsmNode = await start({ ...home, deviceKey })
    t.like(hsmNode.describe(), [{ condition: 'failed' }])
    for (const _ of ['first', 'repeated']) t.true(E.isRight(await hsmNode.ask('decommissionHsm', decommission, 1000)))
    t.like(await hsmNode.ask('describeHsm', { hsmId }, 1000), { left: { refusal: { code: 'unknownHsm' } } })
    await hsmNode.stop()
  }
})

test('an HSM does not start on a log without its identity, or with a faulty crypto processor', async (t) => {
  const { env, home, provision } = await provisioned()
  const engine = { ...env.engine, digest: () => E.right(new Uint8Array(32)) }
  t.deepEqual(await openHsm({ ...env, engine }, home, hsmId, WATCH), E.left({ _tag: 'SelfTestFailed' }))
  const empty = homeOn(memoryDisk())
  t.true(E.isLeft(await provision({ ...empty, disk: fullDisk(empty.disk, (batch) => batch === 2) })))
  t.deepEqual(await openHsm(env, empty, hsmId, WATCH), E.left({ _tag: 'HsmUnprovisioned' }))
  const hsmNode = await lab().start(empty)
  t.deepEqual(hsmNode.describe(), [])
  await hsmNode.stop()
})

test('a zeroized HSM keeps trying to destroy its key', async (t) => {
  const { home, env, start, clock } = await provisioned()
  let isStuck = true
  const stuck = { ...home, deviceKey: stuckCell(home.deviceKey, () => isStuck) }
  const hsm = right(await openHsm(env, stuck, hsmId, WATCH))
  t.true(E.isLeft(await hsm.zeroize()))
  await hsm.crash()
  const hsmNode = await start(stuck)
  await clock.advance(40_000)
  t.like(hsmNode.describe(), [{ condition: 'zeroized' }])
  isStuck = false
  await clock.advance(30_000)
  t.true(await isKeyGone(home))
  await hsmNode.stop()
})

/** The store of `home` cannot be opened, but its files still have all its values, or all but the first. */
const withUnopenableStore = async (home: DeviceHome, losesRecord: boolean, steps: Partial<DiskReplacement> = {}) => {
  const files: StoreFile[] = []
  const store = right(await home.disk.open(false))
  const fileOf = (bytes: Uint8Array): StoreFile => ({ bytes, lengthsAt: () => [bytes.length] })
  right(await store.iterate(ALL_KEYS, (all) => void files.push(...all.map(({ value }) => fileOf(value)))))
  right(await store.close())
  const next = memoryDisk()
  let current = failing(home.disk, (call) => (call === 'open' ? { _tag: 'StoreDamaged' } : undefined))
  const disk: Disk = {
    open: (create) => current.open(create),
    nvram: { read: () => current.nvram.read(), write: (cell) => current.nvram.write(cell) },
  }
  const replacement: DiskReplacement = {
    begin: async () => E.right({ disk: next, keptIn: 'damaged-1' }),
    salvage: async () => E.right({ files: files.slice(Number(losesRecord)), isCellNewest: true }),
    finish: async () => E.right(void (current = next)),
    recover: async () => E.right(undefined),
    ...steps,
  }
  return { ...home, disk, replacement }
}

const FAILS = async () => E.left(IO_ERROR)

for (const [outcome, condition, losesRecord, steps] of [
  ['runs again if its files have every record', 'provisioned', false, {}],
  ['has failed if a record is lost', 'failed', true, {}],
  ['is only stopped if its new store cannot be written', 'stopped', false, { begin: FAILS }],
  ['is only stopped if an interrupted replacement cannot be completed', 'stopped', false, { recover: FAILS }],
] as const) {
  test(`an HSM whose store cannot be opened ${outcome}`, async (t) => {
    const { home, start } = await provisioned()
    const hsmNode = await start(await withUnopenableStore(home, losesRecord, steps))
    t.like(hsmNode.describe(), [{ condition }])
    await hsmNode.stop()
  })
}

test('after a failed write an HSM is opened again at once, and after a second one only with a delay', async (t) => {
  const { home, start, clock, emptyMembership } = await provisioned()
  let failures = 0
  const hsmNode = await start({ ...home, disk: fullDisk(home.disk, () => failures > 0 && failures-- > 0) })
  // The node sends notifications only through an open channel.
  right(await hsmNode.ask('describeHsmNode', {}, 1000))
  const failWrite = async () => {
    failures = 1
    t.like(await hsmNode.hsm(hsmId)?.installMembership(...emptyMembership()), { left: { code: 'damaged' } })
    await clock.advance(10)
    return hsmNode.describe()[0]
  }
  t.like(await failWrite(), { condition: 'provisioned', membershipVersion: 0 })
  t.like(await failWrite(), { condition: 'stopped', isDiskFull: true })
  await clock.advance(70_000)
  t.like(await failWrite(), { condition: 'provisioned' })
  t.deepEqual(hsmNode.notified, ['returned', 'failed', 'returned', 'returned'])
  await hsmNode.stop()
})

test('an HSM stops as soon as its random number generator repeats itself, and runs again when it works', async (t) => {
  const { home, start, clock, generator, request } = await provisioned()
  const hsmNode = await start(home)
  t.like(hsmNode.describe(), [{ condition: 'provisioned' }])
  generator.isStuck = true
  await hsmNode.hsm(hsmId)?.restoreBackup(await backupOfCluster())
  await clock.advance(5000)
  t.like(hsmNode.describe(), [{ condition: 'stopped' }])
  generator.isStuck = false
  await clock.advance(30_000)
  t.true(E.isRight(await hsmNode.ask('provisionHsm', request, 1000)))
  await hsmNode.stop()
})

test('the log of an HSM is given to other work only while the HSM is off, and is released when the node stops', async (t) => {
  const { home, start } = await provisioned()
  const hsmNode = await start(home)
  const isUnlocked = async () => {
    const store = await home.disk.open(false)
    return E.isRight(store) && E.isRight(await store.right.close())
  }
  t.is(await hsmNode.whileOff(hsmId, isUnlocked), undefined)
  await hsmNode.crashHsm(hsmId)
  t.true(await hsmNode.whileOff(hsmId, isUnlocked))
  await hsmNode.restartHsm(hsmId)
  await hsmNode.stop()
  t.true(await isUnlocked())
})
