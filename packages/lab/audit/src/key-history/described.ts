import { keyStateOf, type KmsState } from '@hsmlab/aws-kms'
import { handleText } from '@hsmlab/domain'
import { sharedWith } from '@hsmlab/domain/hsm'
import type { Action } from '../actions/action.ts'
import { isCloneCopy } from '../actions/clone-routine.ts'
import { hsmAlgorithm } from '../keys/algorithms.ts'
import type { WholeKey } from '../keys/find-key.ts'
import { hexOf, type HsmKey, labelOf } from '../keys/hsm-key.ts'
import type { KeyIndex } from '../keys/key-index.ts'
import type { KmsKeyHistory } from '../keys/kms-keys.ts'
import type { HistoryHsmKey, HistoryKmsKey, KeyHistory } from './history.ts'
import { protectionOf } from './protection.ts'

const HALF = { CKO_SECRET_KEY: '', CKO_PRIVATE_KEY: ' private key', CKO_PUBLIC_KEY: ' public key' } as const

const isPlain = (entry: readonly [string, unknown]): entry is [string, boolean | number] =>
  typeof entry[1] === 'boolean' || typeof entry[1] === 'number'

const describedHsmKey = ({ materialOf }: KeyIndex, key: HsmKey): HistoryHsmKey => {
  const { clusterId, handle, record, made, holders, deletedAtMicros } = key
  return {
    kind: 'hsm',
    name: handleText(handle),
    clusterId,
    label: labelOf(key),
    id: record === undefined ? '' : hexOf(record.mutable.CKA_ID),
    algorithm:
      record === undefined ? 'session key' : `${hsmAlgorithm(record.fixed).name}${HALF[record.fixed.CKA_CLASS]}`,
    owner: record?.owner ?? made?.by ?? '',
    sharedWith: record === undefined ? [] : sharedWith(record),
    attributes: Object.fromEntries(Object.entries({ ...record?.fixed, ...record?.mutable }).filter(isPlain)),
    ...protectionOf(key, materialOf(key)),
    hsms: holders,
    ...(deletedAtMicros !== undefined && { deletedAtMicros }),
  }
}

const describedKmsKey = (state: KmsState, { key, aliases, deletedAtMicros }: KmsKeyHistory): HistoryKmsKey => ({
  kind: 'kms',
  name: key.arn,
  aliases,
  description: key.description,
  spec: key.spec,
  usage: key.usage,
  origin: key.origin,
  state: deletedAtMicros === undefined ? keyStateOf(state, key) : 'Deleted',
  policy: key.policy,
  grants: (state.grants.get(key.arn)?.valuesArray() ?? []).map(({ grantId, grantee, operations }) => ({
    grantId,
    grantee,
    operations,
  })),
  ...(deletedAtMicros !== undefined && { deletedAtMicros }),
})

/** The current state of each part of a key. The KMS key comes first. The copy in a removed clone is listed only if one of `actions` concerns it. */
export const describedKeys = (
  index: KeyIndex,
  { kms, hsm }: WholeKey,
  actions: ReadonlyArray<Action>,
): KeyHistory['keys'] => [
  ...(kms === undefined ? [] : [describedKmsKey(index.kms, kms)]),
  ...hsm
    .filter(
      (key, at) => at === 0 || !isCloneCopy(index, key) || actions.some(({ clusterId }) => clusterId === key.clusterId),
    )
    .map((key) => describedHsmKey(index, key)),
]
