import test from 'ava'
import { kmsKeysIn } from '../../src/keys/kms-keys.ts'
import type { LineEvent } from '../../src/timeline/event-line.ts'
import { withKmsEvents } from '../../src/timeline/kms-events.ts'
import { CLUSTER } from '../support/memory-logs.ts'
import { ALIAS, ARN, createKey, KEY_ID, kms, logsOf, type Script } from '../support/script.ts'

const IN_HSM: LineEvent = { atMicros: 1, logs: [], what: { _tag: 'KeyMade', handle: 7, label: ARN, owner: 'kmsuser' } }

const linesOf = async (script: Script): Promise<ReadonlyArray<string>> =>
  withKmsEvents([IN_HSM], (await kmsKeysIn(logsOf(script))).keys, []).map(({ what }) =>
    what._tag === 'KmsKeyChanged' ? `${what.name} ${what.change}` : what._tag,
  )

test('a KMS key is named by its alias, also after its deletion, and its creation in the HSMs is not repeated', async (t) => {
  const backing = { storeId: 'cks-1', clusterId: CLUSTER, backingId: '01', handle: 7 }
  t.deepEqual(
    await linesOf([createKey({ backing }), kms('AliasPointed', ALIAS), kms('KeyDisabled'), kms('KeyDeleted')]),
    ['alias/pay created', 'alias/pay disabled', 'alias/pay deleted'],
  )
  t.deepEqual(await linesOf([createKey(), kms('AliasPointed', ALIAS), kms('AliasDeleted', ALIAS)]), [
    'KeyMade',
    `${KEY_ID} created`,
  ])
})
