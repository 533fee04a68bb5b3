import type { KmsState } from '@hsmlab/aws-kms'
import { isOfHsms } from '../logs/log-names.ts'
import type { Logs } from '../logs/log-source.ts'
import { type BrokenLog, withWitnesses } from '../replay/departures.ts'
import { type Moment, type TimeMove, timeMovesIn } from '../replay/moment.ts'
import { hexOf, type HsmKey } from './hsm-key.ts'
import { type HsmKeys, hsmKeysIn, type WatchHsms } from './hsm-keys.ts'
import { type KmsKeyHistory, kmsKeysIn } from './kms-keys.ts'
import { type Material, materialsOf } from './material.ts'

/** Every key that ever existed, with its steps. All times are in the Region's time. */
export type KeyIndex = Readonly<{
  hsmKeys: ReadonlyArray<HsmKey>
  kmsKeys: ReadonlyArray<KmsKeyHistory>
  /** The final state of KMS, with its grants and key stores. */
  kms: KmsState
  hsmKey: (clusterId: string, handle: number) => HsmKey | undefined
  materialOf: (key: HsmKey) => Material
  backedUp: HsmKeys['backedUp']
  removedClones: HsmKeys['removedClones']
  departures: HsmKeys['departures']
  /** The KMS key that uses this HSM key as its key material. */
  kmsKeyOf: (key: HsmKey) => KmsKeyHistory | undefined
  /** The id of each HSM's cluster. */
  clusterOf: ReadonlyMap<string, string>
  moves: ReadonlyArray<TimeMove>
  /** Logs that could not be read completely. */
  broken: ReadonlyArray<BrokenLog>
}>

/** Reads the logs of all HSMs and of KMS once, up to `end` or to their ends. */
export const keyIndexIn = async (logs: Logs, end?: Moment, watch?: WatchHsms): Promise<KeyIndex> => {
  const moves = await timeMovesIn(logs)
  const hsms = await hsmKeysIn(logs, moves, end, watch)
  const kms = await kmsKeysIn(logs, end)
  const byHandle = new Map(hsms.keys.map((key) => [`${key.clusterId} ${key.handle}`, key]))
  const hsmKey: KeyIndex['hsmKey'] = (clusterId, handle) => byHandle.get(`${clusterId} ${handle}`)
  const backed = new Map<string, KmsKeyHistory>()
  for (const history of kms.keys) {
    const { backing } = history.key
    if (backing !== undefined) backed.set(`${backing.handle} ${backing.backingId}`, history)
  }
  const kmsKeyOf: KeyIndex['kmsKeyOf'] = ({ handle, made, record }) => {
    const first = made?.event.record ?? record
    return first === undefined ? undefined : backed.get(`${handle} ${hexOf(first.mutable.CKA_ID)}`)
  }
  // Without the controller's log, the Region's time and the departures of HSMs are unknown. An unreachable zone is listed in place of its
  // HSMs.
  const absent = logs.sources.flatMap(({ log, absent: why }) =>
    why !== undefined && (log === 'controller' || isOfHsms(log)) ? [{ log, ...why }] : [],
  )
  const broken = withWitnesses(logs, [...absent, ...hsms.broken, ...kms.broken])
  return {
    hsmKeys: hsms.keys,
    kmsKeys: kms.keys,
    kms: kms.state,
    hsmKey,
    materialOf: materialsOf(hsms.keys, hsmKey),
    backedUp: hsms.backedUp,
    removedClones: hsms.removedClones,
    departures: hsms.departures,
    kmsKeyOf,
    clusterOf: hsms.clusterOf,
    moves,
    broken,
  }
}
