import { handleText } from '@hsmlab/domain'
import type { KeyRecord } from '@hsmlab/domain/hsm'
import type { WholeKey } from './find-key.ts'
import { hexOf, labelText } from './hsm-key.ts'
import type { KmsKeyHistory } from './kms-keys.ts'

/** The label of a key, and its CKA_ID in hexadecimal and, if it is printable, as text. */
export const namesOfRecord = ({ mutable: { CKA_LABEL, CKA_ID } }: KeyRecord): ReadonlyArray<string> => {
  const ids = CKA_ID === '' ? [] : [`0x${hexOf(CKA_ID)}`, labelText(CKA_ID)]
  return [labelText(CKA_LABEL), ...ids.filter((id) => !/\p{Cc}/u.test(id))]
}

/** The current aliases of a KMS key, followed by its former aliases. */
export const aliasesEver = ({ aliases, steps }: KmsKeyHistory): ReadonlyArray<string> => [
  ...new Set([
    ...aliases,
    ...steps.flatMap(({ event }) => (event.type === 'AliasPointed' ? event.name : [])).reverse(),
  ]),
]

/** Every label, id, handle, alias and ARN that a key has or had. */
export const searchNamesOf = ({ kms, hsm }: WholeKey): ReadonlyArray<string> => {
  const ofHsms = hsm.flatMap(({ handle, replicas }) => [
    handleText(handle),
    ...replicas.flatMap(({ entry }) => (entry !== undefined && 'mutable' in entry ? namesOfRecord(entry) : [])),
  ])
  return [...new Set([...(kms === undefined ? [] : [...aliasesEver(kms), kms.key.arn]), ...ofHsms])].filter(Boolean)
}
