import type { KeyHandle } from '@hsmlab/domain'
import { plainRecord } from '@hsmlab/domain/arbitrary'
import type { FixedAttributes, MutableAttributes } from '@hsmlab/domain/hsm'
import type { ClusterFacts, Facts, HsmKeyFacts } from '../../src/findings/facts.ts'
import { CLUSTER } from './memory-logs.ts'

const PLAIN = plainRecord(1 as KeyHandle)

type KeyOverrides = Omit<Partial<HsmKeyFacts>, 'fixed' | 'mutable'> &
  Readonly<{ fixed?: Partial<FixedAttributes>; mutable?: Partial<MutableAttributes> }>

/** A used AES key of user1 with CloudHSM's defaults, which has never changed. */
export const keyFacts = (
  handle: number,
  label: string,
  { fixed, mutable, ...others }: KeyOverrides = {},
): HsmKeyFacts => {
  const made = { atMicros: handle, reference: `hsm-aaaaaaaaaaa/${handle}` }
  const attributes = { ...PLAIN.mutable, ...mutable }
  return {
    clusterId: CLUSTER,
    handle,
    label,
    owner: PLAIN.owner,
    fixed: { ...PLAIN.fixed, CKA_NEVER_EXTRACTABLE: !attributes.CKA_EXTRACTABLE, ...fixed },
    mutable: attributes,
    shares: {},
    isDeleted: false,
    made,
    versions: [{ ...made, mutable: attributes }],
    materialVersions: [],
    exports: [],
    unwraps: [],
    lastUse: { ...made, operation: 'sign' },
    hasAllUses: true,
    ...others,
  }
}

/** One cluster without HSMs, so that only its keys have findings. */
export const factsWith = (keys: ReadonlyArray<HsmKeyFacts>, cluster: Partial<ClusterFacts> = {}): Facts => ({
  atMicros: 0,
  usesCountedSinceMicros: 0,
  clusters: [
    {
      clusterId: CLUSTER,
      firstId: CLUSTER,
      account: '000000000000',
      region: 'us-east-1',
      hsmType: 'hsm2m.medium',
      zones: [],
      servedZones: [],
      isOnlyOne: true,
      hsms: [],
      admins: [],
      keys: new Map(keys.map((key) => [key.handle, key])),
      applications: new Map(),
      ...cluster,
    },
  ],
  formerClusters: [],
  sharedBackups: [],
  kmsKeys: [],
  deletedKmsKeys: [],
  stores: [],
  alarms: [],
  broken: [],
})
