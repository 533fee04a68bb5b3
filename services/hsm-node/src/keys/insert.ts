import * as E from 'fp-ts/lib/Either.js'
import {
  type HsmDecision,
  type HsmState,
  isCertificate,
  isTombstone,
  type KeyEntry,
  type KeySource,
  mergeEntry,
  type MergeRefusal,
  supersededText,
} from '@hsmlab/domain/hsm'
import type { KeyHandle } from '@hsmlab/domain'
import { rejection } from '@hsmlab/pkcs11'
import type { MaskingKey } from './masking-key.ts'

/** The key or tombstone for a handle. A handle has both only while a new generation is arriving. */
export const entryAt = ({ keys, certificates, tombstones }: HsmState, handle: KeyHandle): KeyEntry | undefined =>
  keys.get(handle) ?? certificates.get(handle) ?? tombstones.get(handle)

const REFUSALS: Readonly<Record<MergeRefusal['_tag'], string>> = {
  ForeignLineage: 'The key was sealed under the masking key of another cluster.',
  MacInvalid: 'The key was not sealed in this cluster, or was altered.',
  HandleTaken: 'Another key has this handle.',
  NotATokenKey: 'Session keys stay on their HSM.',
}

const ANOTHER_COMMAND: HsmDecision<void> = {
  events: [],
  reply: E.left(rejection('CKR_ARGUMENTS_BAD', 'The command id is that of another command.')),
}

type Needs = Readonly<{ log: Readonly<{ state: HsmState }>; maskingKey: () => MaskingKey | undefined }>

type Origin = Readonly<{ source: KeySource; session: number; commandId: string }>

/** Service-side synchronisation. It has no session and no command id. */
export const bySync = (source: 'peer' | 'backup'): Origin => ({ source, session: 0, commandId: '' })

/**
 * Merges a replica into the HSM, regardless of quotas. A replica that changes nothing adds no event, except in a client's insert: the audit
 * log records that insert even if the service has already replicated the key.
 */
export const insertRecord = ({ log, maskingKey }: Needs, entry: KeyEntry, origin: Origin): HsmDecision<void> => {
  const nothing: HsmDecision<void> = { events: [], reply: E.right(undefined) }
  const before = log.state.commands.get(origin.commandId)
  if (before !== undefined) return before.handles.includes(entry.handle) ? nothing : ANOTHER_COMMAND
  const masking = maskingKey()
  if (masking === undefined) {
    return { events: [], reply: E.left(rejection('CKR_DEVICE_ERROR', 'The HSM has no masking key.')) }
  }
  const merge = mergeEntry(entryAt(log.state, entry.handle), entry, masking.lineage)
  if (merge.kind === 'refused') {
    return { events: [], reply: E.left(rejection('CKR_FUNCTION_FAILED', REFUSALS[merge.why._tag])) }
  }
  const standing = merge.kind === 'changed' ? merge.entry : entryAt(log.state, entry.handle)
  const isNews = merge.kind === 'changed' || (origin.source === 'client' && standing?.generation === entry.generation)
  if (!isNews || standing === undefined) return nothing
  if (isTombstone(standing)) {
    if (merge.kind === 'unchanged') return nothing
    const type = log.state.certificates.has(entry.handle) ? 'CertificateDeleted' : 'KeyDeleted'
    return { ...nothing, events: [{ type, ...origin, tombstone: standing }] }
  }
  if (isCertificate(standing))
    return { ...nothing, events: [{ type: 'CertificateStored', ...origin, record: standing }] }
  const superseded = merge.kind === 'changed' ? merge.superseded.map(supersededText) : []
  return { ...nothing, events: [{ type: 'KeyInserted', ...origin, record: standing, superseded }] }
}
