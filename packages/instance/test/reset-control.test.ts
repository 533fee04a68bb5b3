import { mkdirSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { readResetRecord } from '@hsmlab/adapter-node/local'
import { CHECKPOINT_FOLDER, pathOf } from '../src/data-folder/checkpoint-stages.ts'
import { filesIn, writeFiles } from './support/folders.ts'
import { refusedWith, right } from './support/results.ts'
import { cleanInstance, NO_EVENTS, scriptedInstance } from './support/scripted-instance.ts'

const textIn = (root: string) => filesIn(join(root, 'etc'))['file']
const savedIn = (root: string) => readdirSync(join(root, CHECKPOINT_FOLDER)).filter((name) => name.startsWith('saved-'))

test('calls run in the order of their arrival, and each reset is recorded', async (t) => {
  const { root, call, steps } = scriptedInstance(t)
  const [early, ...later] = await Promise.all([
    call('reset'),
    call('checkpoint'),
    call('reset'),
    call('reset'),
    call('checkpoint'),
  ])
  t.like(early, refusedWith('NoCheckpoint'))
  for (const result of later) right(result)
  t.deepEqual(steps, ['snapshots', 'restart all', 'snapshots'])
  t.is(right(await readResetRecord(root))?.resets.count, 2)
})

test("a checkpoint replaces the one of its name, and a reset to an older checkpoint discards the user's", async (t) => {
  const { root, control, call } = scriptedInstance(t)
  right(await call('checkpoint', 'older'))
  for (const text of ['replaced', 'newest']) {
    writeFiles(root, { 'etc/file': text })
    right(await call('checkpoint'))
  }
  t.deepEqual(savedIn(root).toSorted(), ['saved-1', 'saved-3'])
  for (const text of ['first test', 'second test']) {
    writeFiles(root, { 'etc/file': text })
    right(await call('reset'))
    t.is(textIn(root), 'newest')
  }
  right(await call('reset', 'older'))
  t.is(textIn(root), 'saved')
  t.deepEqual(savedIn(root), ['saved-1'])
  t.like(await call('reset'), refusedWith('NoCheckpoint'))
  t.like(await control.handlers.copyCheckpoint({ name: 'unknown' }, NO_EVENTS), refusedWith('NoCheckpoint'))
})

test('a checkpoint under a fault takes no snapshots, and each reset starts the fault again', async (t) => {
  const { script, steps, call, stepsOfReset } = scriptedInstance(t)
  const fault = { fault: 'disk-slow', place: 'audit', millis: 1 } as const
  script.faults = [{ id: 'f1', fault, forMillis: undefined, by: undefined }]
  right(await call('checkpoint'))
  t.deepEqual(steps, [])
  script.faults = []
  t.deepEqual([await stepsOfReset(), await stepsOfReset()], [['restart all'], ['restart all']])
  t.like(script.faults, [{ fault }])
})

test('a reset that cannot write its record changes nothing, and the next reset works', async (t) => {
  const { root, steps, call } = await cleanInstance(t)
  writeFiles(root, { 'etc/file': 'changed' })
  mkdirSync(pathOf(root, 'record'))
  t.like(await call('reset'), refusedWith('StateNotCopied'))
  t.deepEqual([steps, textIn(root)], [[], 'changed'])
  rmSync(pathOf(root, 'record'), { recursive: true })
  right(await call('reset'))
  t.is(textIn(root), 'saved')
})

test('an instance stops if its services fail to close in a reset', async (t) => {
  const { script, steps, activity, call } = await cleanInstance(t)
  activity.noteChange()
  script.whileClosing = () => Promise.reject(new Error('cannot close'))
  t.like(await call('reset'), refusedWith('ResetFailed'))
  t.deepEqual(steps, ['stop'])
})

test('a stop waits for the reset in progress, and refuses the queued calls', async (t) => {
  const { script, steps, activity, control, call } = await cleanInstance(t)
  activity.noteChange()
  const closed = new Promise((resolve) => (script.whileClosing = () => resolve(control.close())))
  const results = Promise.all([call('reset'), call('checkpoint')])
  await closed
  t.deepEqual(steps, ['restart all'])
  t.like((await results)[1], refusedWith('ServiceAway'))
})

test('a search is told of each test and reset, and all services restart while it follows', async (t) => {
  const { steps, control, call } = await cleanInstance(t)
  const { followSuite, continueSuite, beginTest } = control.handlers
  const emit = async ({ type }: Readonly<{ type: string }>): Promise<boolean> => {
    steps.push(type)
    right(await continueSuite({}, NO_EVENTS))
    return true
  }
  // The call ends at the teardown.
  void followSuite({}, { ...NO_EVENTS, emit })
  for (const result of await Promise.all([call('reset'), beginTest({ name: 'next' }, NO_EVENTS)])) right(result)
  t.deepEqual(steps, ['following', 'before-reset', 'restart all', 'after-reset', 'test'])
})
