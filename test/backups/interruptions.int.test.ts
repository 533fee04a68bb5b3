import { once } from 'node:events'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin, startInstance } from '../support/instance.ts'
import { launch } from '../support/run.ts'
import { commandsOn } from './commands.ts'
import { interruptBySignal } from './interruptions.ts'

test('Ctrl-C during the restore of a key leaves no clone', async (t) => {
  t.is(await interruptBySignal(t, '--key', { signal: 'SIGINT', step: 'CreateCluster', nth: 1 }), 'undone')
})

test('a replacement is undone when its terminal closes', async (t) => {
  t.is(await interruptBySignal(t, '--replace', { signal: 'SIGHUP', step: 'CreateCluster', nth: 1 }), 'undone')
})

test('a replacement is undone when the reader of its output has gone', async (t) => {
  const instance = await startInstance(t)
  const { succeeds, clusterIds } = commandsOn(t, instance)
  const before = await clusterIds()
  const args = [bin('hsmlab'), 'backup', 'restore', await succeeds('create'), '--replace', '--yes']
  const child = launch(NODE, args, { env: instance.env })
  child.stderr.resume()
  child.stdout.on('data', (chunk: Buffer) => chunk.includes('CreateCluster') && child.stdout.destroy())
  t.deepEqual(await once(child, 'exit'), [130, null])
  t.deepEqual(await clusterIds(), before)
})

test('the same command completes a replacement that was killed while the key store moved', async (t) => {
  t.is(await interruptBySignal(t, '--replace', { signal: 'SIGKILL', step: 'UpdateCustomKeyStore', nth: 1 }), 'repeated')
})
