/**
 * The events of one change on several HSMs share an id. The id of a command cannot serve, because each replication has another one or
 * none. The id is therefore derived from the version that the change produced, which every HSM stores alike.
 */

import { canonicalJson } from '@hsmlab/base'
import { hexDigest, type KeyHandle } from '@hsmlab/domain'
import { isCertificate, isKey, type KeyEntry, type KeyRecord } from '@hsmlab/domain/hsm'
import { identityOfRecord } from '../../keys/hsm-key.ts'
import type { LineContext } from './line.ts'

const ID_DIGITS = 24

const idOf = ({ clusterId = '' }: LineContext, ...parts: ReadonlyArray<string | number>): string =>
  hexDigest(JSON.stringify([clusterId, ...parts])).slice(0, ID_DIGITS)

/** A generated pair has consecutive handles, and both halves have its public material. */
const pairIdentity = (record: KeyRecord): string => {
  const isSecondHalf = record.fixed.CKA_CLASS === 'CKO_PRIVATE_KEY' && record.fixed.CKA_LOCAL
  return identityOfRecord(isSecondHalf ? { ...record, handle: (record.handle - 1) as KeyHandle } : record)
}

/** The merge of concurrent changes is a version of its own, so it has a new id. */
export const entryChangeId = (entry: KeyEntry, context: LineContext): string =>
  isKey(entry)
    ? idOf(context, pairIdentity(entry), entry.generation, canonicalJson(entry.seen))
    : idOf(context, entry.handle, entry.generation, isCertificate(entry) ? entry.changed : 'deleted')

/** All HSMs store the client's time of the change. Older logs have no such time, and so no id. */
export const accountChangeId = (
  { username, changedAt }: Readonly<{ username: string; changedAt?: number }>,
  context: LineContext,
): Readonly<{ changeId?: string }> => (changedAt === undefined ? {} : { changeId: idOf(context, username, changedAt) })
