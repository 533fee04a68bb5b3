import { rmSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { systemClock } from '@hsmlab/adapter-node'
import { readResetRecord, withControl } from '@hsmlab/adapter-node/local'
import { historyAt, inventory } from '@hsmlab/audit'
import { makeReadyMade } from '../src/ready-made/make-ready-made.ts'
import { START_CHECKPOINT } from '../src/reset/start-checkpoint.ts'
import { countKeys, createKmsKey, start, withFixtures } from './support/embedded.ts'
import { filesIn, folderWith, writeFiles } from './support/folders.ts'
import { refusedWith, right } from './support/results.ts'

const checkpoint = (root: string, name?: string) =>
  withControl(root, ({ call }) => call('checkpoint', name === undefined ? {} : { name }))
const reset = (root: string, name?: string) =>
  withControl(root, ({ call }) => call('reset', name === undefined ? {} : { name }))

for (const isTemporary of [false, true]) {
  test(`a reset returns logs ${isTemporary ? 'in memory' : 'on disk'}, files and faults to the named checkpoint`, async (t) => {
    const root = folderWith(t, { 'etc/cloudhsm-jce.cfg': 'start' })
    const running = right(await start(t, root, { allowReset: true, isTemporary }))
    const work = async (text: string, place: 'audit' | 'controller'): Promise<void> => {
      await createKmsKey(running)
      writeFiles(root, { 'etc/cloudhsm-jce.cfg': text })
      right(
        await withControl(root, ({ call }) => call('chaosInject', { fault: { fault: 'disk-slow', place, millis: 1 } })),
      )
    }
    const state = async () => {
      const { active } = right(await withControl(root, ({ call }) => call('chaosList', {})))
      return { keys: await countKeys(root), faults: active.length, file: filesIn(root)['etc/cloudhsm-jce.cfg'] }
    }
    right(await checkpoint(root, START_CHECKPOINT))
    await work('suite', 'audit')
    right(await checkpoint(root))
    right(await withControl(root, ({ call }) => call('beginTest', { name: 'a test' })))
    await work('test1', 'controller')

    right(await reset(root))
    t.like(await state(), { keys: 1, faults: 1, file: 'suite' })
    const record = right(await readResetRecord(root))
    t.is(record?.resets.count, 1)
    // A busy machine may exceed the time limit of the evaluation. The record must then say so.
    t.true(record?.findings[1]?.tests[0] === 'a test' || /within/.test(record?.resets.unevaluated?.why ?? ''))

    right(await reset(root, START_CHECKPOINT))
    t.like(await state(), { keys: 0, faults: 0, file: 'start' })
    t.is(right(await readResetRecord(root)), undefined)
    t.like(await reset(root), refusedWith('NoCheckpoint'))
  })
}

test('a temporary instance writes its logs after hsmlab down, and without that its folder does not start again', async (t) => {
  const root = folderWith(t)
  const first = right(await start(t, root, { isTemporary: true, ...withFixtures({ kms: [{}] }) }))
  right(await withControl(root, ({ call }) => call('down', {})))
  await first.stopRequested
  await first.stop()
  t.is(await countKeys(root), 1)
  const discarded = folderWith(t)
  await right(await start(t, discarded, { isTemporary: true })).stop()
  t.like(await start(t, discarded), { left: { _tag: 'LogsLost' } })
})

test('a permanent instance refuses resets, and creates its cluster and its fixtures only once', async (t) => {
  const root = folderWith(t)
  const file = {
    users: [{ name: 'bob', password: 'password2' }],
    keys: [{ label: 'own', owner: 'bob', type: 'aes-128' }, { label: 'plain' }],
    kms: [{ alias: 'alias/pay' }],
  }
  const options = { empty: false, ...withFixtures(file) }
  const first = right(await start(t, root, options))
  t.like(await checkpoint(root), refusedWith('ResetNotAllowed'))
  t.like(await reset(root), refusedWith('ResetNotAllowed'))
  await first.stop()
  const second = right(await start(t, root, options))
  t.deepEqual(second.readyMade, { ...first.readyMade, isNew: false })
  const deps = { ...second.instance, dataDirectory: root, clock: systemClock, zones: [] }
  t.like(await makeReadyMade(deps, 'NON_FIPS'), { left: { _tag: 'OtherMode' } })
  // Without this file, the cluster counts as the user's own.
  rmSync(join(root, 'ready-made'))
  t.is(right(await makeReadyMade(deps, 'FIPS')), undefined)
  t.deepEqual(
    right(await inventory(root)).keys.map(({ name, owner, algorithm }) => `${name} ${owner} ${algorithm.name}`),
    ['own bob AES-128', 'plain user1 AES-256', 'alias/pay 000000000000 AES-256'],
  )
  t.deepEqual(
    right(await historyAt(root)).clusters.map(({ state, mode, hsms }) => [
      state,
      mode,
      new Set(hsms.map((hsm) => hsm.availabilityZone)).size,
    ]),
    [['ACTIVE', 'FIPS', 3]],
  )
})
