import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { lastContentsIn } from '../../src/backups/last-contents.ts'
import { CLUSTER, FIRST, SECOND } from '../support/memory-logs.ts'
import { generate, hsm, replicate, type Script } from '../support/script.ts'
import { backUp, clusterOf, instanceOf, LATER, OF_RESTORE, related, removeCluster, removeHsm } from './scripts.ts'

const CLONE = [...backUp(LATER), ...related('c', [], OF_RESTORE)]
const REMOVAL = removeCluster('a', 'ab')

const lastKeys = async (script: Script, damagedLog?: string) => {
  const items = await lastContentsIn(instanceOf(script, damagedLog), CLUSTER, clusterOf('c'))
  return E.isLeft(items) ? items.left.message : items.right.flatMap(({ kind, name }) => (kind === 'key' ? name : []))
}

test('the last contents have the keys of each HSM, as they were before its zeroization', async (t) => {
  const zeroized = [FIRST, SECOND].map((hsmId) => hsm('HsmZeroized', {}, hsmId))
  const script = [...CLONE, generate(1, 'first'), replicate(2, 'second'), ...zeroized, ...REMOVAL]
  t.deepEqual(await lastKeys(script), ['first', 'second'])
})

test('an HSM that had left before the restore does not count', async (t) => {
  const keys = [generate(1, 'first'), replicate(2, 'second')]
  t.deepEqual(await lastKeys([...keys, ...removeHsm(SECOND), ...CLONE], SECOND), ['first'])
  t.deepEqual(await lastKeys([...keys, ...removeHsm(SECOND), ...removeHsm(FIRST), ...CLONE]), [])
})

test('a log that cannot be read is a failure, and not an empty cluster', async (t) => {
  t.is(await lastKeys([...CLONE, ...REMOVAL], SECOND), `The log of ${SECOND} cannot be read.`)
  t.is(await lastKeys([...CLONE, ...REMOVAL], 'controller'), 'The log of the controller cannot be read.')
})
