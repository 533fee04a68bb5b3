import test from 'ava'
import type { HttpHead } from '@hsmlab/ports'
import { writeFiles } from './support/folders.ts'
import { right } from './support/results.ts'
import { cleanInstance, type ScriptedInstance } from './support/scripted-instance.ts'

const ALL = ['restart all']

const callKms = ({ activity }: ScriptedInstance): void => {
  const headers: HttpHead['headers'] = { 'x-amz-target': 'TrentService.CreateKey' }
  activity.noteAwsRequest({ headers } as HttpHead)
}

test('a reset restarts nothing after no request, the Region after a KMS call, and all services after other requests', async (t) => {
  const instance = await cleanInstance(t)
  t.deepEqual(await instance.stepsOfReset(), [])
  callKms(instance)
  instance.script.lengths = { kms: 2, controller: 1 }
  t.deepEqual(await instance.stepsOfReset(), ['restart region'])
  t.deepEqual(await instance.stepsOfReset(), [])
  instance.activity.noteChange()
  t.deepEqual(await instance.stepsOfReset(), ALL)
})

for (const [change, lengths] of Object.entries({
  'a log of the Region has grown': { kms: 2, controller: 1 },
  'another log has grown': { kms: 1, controller: 2 },
  'a log has become shorter': { kms: 1, controller: 0 },
  'a log is gone': { kms: 1 },
  'a new log has replaced another': { kms: 1, 'hsm-aaaaaaaaaaa': 1 },
  'the lengths of the logs are unknown': undefined,
})) {
  test(`a reset after no request restarts all services if ${change}`, async (t) => {
    const { script, stepsOfReset } = await cleanInstance(t)
    script.lengths = lengths
    t.deepEqual(await stepsOfReset(), ALL)
  })
}

test('a reset after a KMS call restarts all services if a log outside the Region has grown', async (t) => {
  const instance = await cleanInstance(t)
  callKms(instance)
  instance.script.lengths = { kms: 2, controller: 2 }
  t.deepEqual(await instance.stepsOfReset(), ALL)
})

test('a record that another service writes while the Region restarts is discarded by the next reset', async (t) => {
  const instance = await cleanInstance(t)
  callKms(instance)
  instance.script.whileClosing = () => (instance.script.lengths = { kms: 1, controller: 2 })
  t.deepEqual(await instance.stepsOfReset(), ['restart region'])
  t.deepEqual(await instance.stepsOfReset(), ALL)
})

test('a request to the HSMs while the Region closes restarts all services', async (t) => {
  const instance = await cleanInstance(t)
  callKms(instance)
  instance.script.whileClosing = instance.activity.noteChange
  t.deepEqual(await instance.stepsOfReset(), ALL)
})

test('a reset restarts all services after a changed file, a new checkpoint, or a reset to another checkpoint', async (t) => {
  const { root, call, stepsOfReset } = await cleanInstance(t)
  writeFiles(root, { 'etc/file': 'changed' })
  t.deepEqual(await stepsOfReset(), ALL)
  right(await call('checkpoint', 'other'))
  t.deepEqual(await stepsOfReset(), ALL)
  t.deepEqual(await stepsOfReset('other'), ALL)
})
