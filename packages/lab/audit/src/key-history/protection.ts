import { countText } from '@hsmlab/base'
import type { HsmKey } from '../keys/hsm-key.ts'
import type { Material } from '../keys/material.ts'
import type { HistoryHsmKey } from './history.ts'

const wasSeenExtractable = ({ record, steps }: HsmKey): boolean =>
  record?.mutable.CKA_EXTRACTABLE === true ||
  steps.some(({ event }) => event._tag === 'Wrapped' || ('record' in event && event.record.mutable.CKA_EXTRACTABLE))

/** The quorum of a key, and whether its value was ever extractable in any copy. The logs have neither for a session key. */
export const protectionOf = (
  { record }: HsmKey,
  material: Material,
): Pick<HistoryHsmKey, 'quorum' | 'everExtractable'> => {
  if (record === undefined) return {}
  const { quorum: { manage, use } = { manage: 0, use: 0 }, CKA_CLASS, CKA_NEVER_EXTRACTABLE } = record.fixed
  const quorum = { manage, use }
  if (CKA_CLASS === 'CKO_PUBLIC_KEY') return { quorum }
  if (material.some(wasSeenExtractable)) return { quorum, everExtractable: true }
  if (CKA_NEVER_EXTRACTABLE) return { quorum, everExtractable: false }
  // A generated key without that attribute was extractable while it was a session key.
  return { quorum, everExtractable: material.some(({ made }) => made?.event.how === 'generate') || null }
}

/** Empty if the history does not say. */
export const extractableText = ({ attributes, everExtractable, algorithm }: HistoryHsmKey): string => {
  if (attributes['CKA_EXTRACTABLE'] === true && !algorithm.endsWith('public key')) return 'extractable'
  if (everExtractable === undefined) return ''
  if (everExtractable === null) return 'not extractable but may exist outside the HSMs'
  return everExtractable ? 'formerly extractable' : 'never extractable'
}

/** Empty if the history does not say. */
export const quorumText = ({ quorum }: HistoryHsmKey): string => {
  if (quorum === undefined) return ''
  const needs = (['manage', 'use'] as const).filter((service) => quorum[service] > 0)
  if (needs.length === 0) return 'no quorum'
  return `quorum of ${needs.map((service) => `${countText(quorum[service], 'approval')} to ${service}`).join(' and ')}`
}
