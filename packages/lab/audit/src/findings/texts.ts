import { andList, isoTime } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import type { ClusterFacts, HsmKeyFacts, KmsKeyFacts, RecordRef } from './facts.ts'
import type { Evidence, Subject } from './finding.ts'

const NAMES_MAX = 5

/** Formats names as `a, b and c`. A long list is truncated. */
export const listText = (names: ReadonlyArray<string>): string =>
  andList(names.length > NAMES_MAX + 1 ? [...names.slice(0, NAMES_MAX), `${names.length - NAMES_MAX} more`] : names)

/** UTC, to the second. */
export const secondText = (atMicros: number): string => `${isoTime(atMicros).slice(0, 19)}Z`

export const evidenceOf = ({ atMicros, reference, by }: RecordRef, text: string): Evidence => ({
  text: by === undefined ? text : `${text}, by ${by}`,
  atMicros,
  reference,
})

export const hsmKeyName = ({ label, handle }: HsmKeyFacts): string => (label === '' ? handleText(handle) : label)

export const hsmKeySubject = ({ clusterId, firstId }: ClusterFacts, key: HsmKeyFacts): Subject => ({
  kind: 'hsm-key',
  id: `${firstId}/${handleText(key.handle)}`,
  name: hsmKeyName(key),
  key: handleText(key.handle),
  clusterId,
})

export const kmsKeyName = ({ key, aliases }: Pick<KmsKeyFacts, 'key' | 'aliases'>): string => aliases[0] ?? key.keyId

export const kmsKeySubject = (facts: Pick<KmsKeyFacts, 'key' | 'aliases'>): Subject => {
  const { arn } = facts.key
  return { kind: 'kms-key', id: arn, name: kmsKeyName(facts), key: arn }
}
