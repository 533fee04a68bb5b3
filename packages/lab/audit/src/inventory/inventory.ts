import { DAY_MICROS } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import type { ClusterFacts, Facts, HsmKeyFacts, KmsKeyFacts, UseRef } from '../findings/facts.ts'
import { originText } from '../findings/key-exposure.ts'
import { hsmKeyName, kmsKeyName } from '../findings/texts.ts'
import { type Algorithm, hsmAlgorithm, kmsAlgorithm } from '../keys/algorithms.ts'
import type { BrokenLog } from '../replay/departures.ts'

/** Times are microseconds since 1970, in the Region's time. */
export type InventoryKey = Readonly<{
  /** Unique in a data folder: `CLUSTER/HANDLE`, or the ARN. */
  id: string
  /** The argument for `hsmlab audit key`: the handle or the ARN. */
  key: string
  /** The label or an alias. This is user input. */
  name: string
  service: 'cloudhsm' | 'kms'
  /** The cluster that holds it, and its handle there. A key of a key store is listed once, as a key of KMS. */
  clusterId?: string
  handle?: string
  type: 'secret-key' | 'private-key' | 'public-key'
  algorithm: Algorithm
  /** The permitted operations: `sign`, `encrypt` and so on. */
  uses: ReadonlyArray<string>
  origin: string
  /** The key state, in KMS's terms. An HSM key is always `Enabled`. */
  state: string
  /** The crypto user, or the account. */
  owner: string
  createdAtMicros: number
  createdBy?: string | undefined
  ageDays: number
  lastUse?: UseRef | undefined
  /** False if the key was created before use counting began. It may then have been used even without a `lastUse`. */
  hasAllUses: boolean
}>

/** The output of `hsmlab audit inventory --json`. */
export type Inventory = Readonly<{
  atMicros: number
  usesCountedSinceMicros?: number | undefined
  gaps?: Facts['gaps']
  /** How far `hsmlab clock forward` has moved the Region's clock. */
  aheadMicros?: number | undefined
  resets?: Facts['resets']
  keys: ReadonlyArray<InventoryKey>
  broken: ReadonlyArray<BrokenLog>
}>

type KeyEntry = Omit<InventoryKey, 'ageDays'>

const TYPES = { CKO_SECRET_KEY: 'secret-key', CKO_PRIVATE_KEY: 'private-key', CKO_PUBLIC_KEY: 'public-key' } as const

const USES = ['CKA_ENCRYPT', 'CKA_DECRYPT', 'CKA_SIGN', 'CKA_VERIFY', 'CKA_WRAP', 'CKA_UNWRAP', 'CKA_DERIVE'] as const

const KMS_USES = {
  ENCRYPT_DECRYPT: ['encrypt', 'decrypt'],
  SIGN_VERIFY: ['sign', 'verify'],
  GENERATE_VERIFY_MAC: ['sign', 'verify'],
  KEY_AGREEMENT: ['derive'],
  ENCAPSULATE_DECAPSULATE: ['encapsulate', 'decapsulate'],
} as const

const ofHsm = ({ clusterId }: ClusterFacts, key: HsmKeyFacts): KeyEntry => {
  const handle = handleText(key.handle)
  return {
    id: `${clusterId}/${handle}`,
    key: handle,
    name: hsmKeyName(key),
    service: 'cloudhsm',
    clusterId,
    handle,
    type: TYPES[key.fixed.CKA_CLASS],
    algorithm: hsmAlgorithm(key.fixed),
    uses: USES.filter((flag) => key.mutable[flag]).map((flag) => flag.slice('CKA_'.length).toLowerCase()),
    origin: originText(key),
    state: 'Enabled',
    owner: key.owner,
    createdAtMicros: key.made.atMicros,
    createdBy: key.made.by,
    lastUse: key.lastUse,
    hasAllUses: key.hasAllUses,
  }
}

const ofKms = (facts: KmsKeyFacts): KeyEntry => {
  const { arn, spec, usage, origin, account, createdAt, backing } = facts.key
  const algorithm = kmsAlgorithm(spec)
  return {
    id: arn,
    key: arn,
    name: kmsKeyName(facts),
    service: 'kms',
    ...(backing && { clusterId: backing.clusterId, handle: handleText(backing.handle) }),
    type: algorithm.family === 'AES' || algorithm.family === 'HMAC' ? 'secret-key' : 'private-key',
    algorithm,
    uses: KMS_USES[usage],
    origin: origin === 'EXTERNAL' ? 'imported' : 'generated',
    state: facts.state,
    owner: account,
    createdAtMicros: createdAt,
    createdBy: facts.made.by,
    lastUse: facts.lastUse,
    hasAllUses: facts.mayLackUses !== true,
  }
}

/** All token keys of the clusters and all KMS keys, each group in order of creation. */
export const inventoryOf = ({
  atMicros,
  usesCountedSinceMicros,
  clusters,
  kmsKeys,
  broken,
  resets,
  gaps,
}: Facts): Inventory => {
  const held = clusters.flatMap((cluster) =>
    [...cluster.keys.values()]
      .filter(({ isDeleted, kmsArn }) => !isDeleted && kmsArn === undefined)
      .sort((a, b) => a.made.atMicros - b.made.atMicros)
      .map((key) => ofHsm(cluster, key)),
  )
  const keys = [...held, ...kmsKeys.map(ofKms)].map((key) => ({
    ...key,
    ageDays: Math.max(0, Math.floor((atMicros - key.createdAtMicros) / DAY_MICROS)),
  }))
  return { atMicros, usesCountedSinceMicros, ...(resets && { resets }), ...(gaps && { gaps }), keys, broken }
}
