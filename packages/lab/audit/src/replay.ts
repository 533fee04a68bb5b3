import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import type { KeyHandle } from '@hsmlab/domain'
import type { AsyncResult } from '@hsmlab/operator-api'
import { type KeyLife, keyLifeIn } from './key-life/key-life.ts'
import { type KmsKeyLife, kmsKeyLifeIn } from './key-life/kms-key-life.ts'
import { findKey } from './keys/find-key.ts'
import { labelOf } from './keys/hsm-key.ts'
import { keyIndexIn } from './keys/key-index.ts'
import { withLogs } from './open/with-logs.ts'
import { evidenceSummary, readEvidence } from './records/check-evidence.ts'
import type { AuditReport } from './records/verify.ts'
import type { HistoryPoint } from './replay/history-point.ts'
import { type History, historyIn } from './replay/history.ts'
import { type ReplayReport, verifyLogs } from './replay/verify.ts'

/**
 * The clusters, HSMs, users and keys of a data folder at `place`, by default now. All logs are replayed from their first record. The
 * instance may be running or stopped.
 */
export const historyAt = (instance: InstanceAddress, place?: HistoryPoint): AsyncResult<History> =>
  withLogs(instance, (logs) => historyIn(logs, place))

/** The events of one key on all HSMs of a data folder. The instance may be running or stopped. */
export const keyLife = (instance: InstanceAddress, handle: KeyHandle): AsyncResult<KeyLife> =>
  withLogs(instance, (logs) => keyLifeIn(logs, handle))

/** `arn` is set for a KMS key. `hsmKeys` has its keys in the HSMs, a private key first. */
export type KeyIdentity = Readonly<{
  arn: string | undefined
  hsmKeys: ReadonlyArray<Readonly<{ clusterId: string; handle: KeyHandle }>>
}>

/** Finds the key that has or had a name (see `findKey`). */
export const keyNamed = (instance: InstanceAddress, name: string): AsyncResult<KeyIdentity> =>
  withLogs(instance, async (logs) => {
    const found = findKey(await keyIndexIn(logs), name)
    if (E.isLeft(found)) return found
    const { kms, hsm } = found.right
    const hsmKeys = hsm.map(({ clusterId, handle }) => ({ clusterId, handle: handle as KeyHandle }))
    return E.right({ arn: kms?.key.arn, hsmKeys })
  })

/** The labels of the keys that were deleted from the HSMs. */
export const deletedKeyLabels = (instance: InstanceAddress): AsyncResult<ReadonlySet<string>> =>
  withLogs(instance, async (logs) => {
    const { hsmKeys } = await keyIndexIn(logs)
    return E.right(new Set(hsmKeys.filter(({ deletedAtMicros }) => deletedAtMicros !== undefined).map(labelOf)))
  })

/** The events of one KMS key, by its ARN, its id or an alias. */
export const kmsKeyLife = (instance: InstanceAddress, name: string): AsyncResult<KmsKeyLife> =>
  withLogs(instance, (logs) => kmsKeyLifeIn(logs, name))

/** Replays all logs of a data folder. If the instance is running, each state is compared with the live state, byte for byte. */
export const compareReplay = (instance: InstanceAddress): AsyncResult<ReplayReport> => withLogs(instance, verifyLogs)

/** Like `compareReplay`, and also checks that the evidence is whole. A loss that hsmlab has recorded leaves `same` true. */
export const verifyReplay = async (
  instance: InstanceAddress,
): AsyncResult<ReplayReport & Readonly<{ audit: AuditReport }>> => {
  const report = await compareReplay(instance)
  if (E.isLeft(report)) return report
  const audit = await readEvidence(instance)
  if (E.isLeft(audit)) return audit
  const evidence = evidenceSummary(audit.right)
  const { state } = evidence
  return E.right({
    ...report.right,
    same: report.right.same && (state === 'intact' || state === 'lost'),
    evidence,
    audit: audit.right,
  })
}
