import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import { type KeyQuorum, type KeyTemplate, QUORUM_VALUE_MAX } from '@hsmlab/domain/hsm'
import { type Username, UsernameCodec } from '@hsmlab/domain'
import type { CliArguments } from '../../syntax/syntax.ts'
import { countOf, textOf, textsOf } from '../../syntax/given.ts'
import { attributesOf } from './attributes.ts'

/** The default attributes of CloudHSM CLI ("Key attributes for CloudHSM CLI"). */
export const SECRET: KeyTemplate = { CKA_SENSITIVE: true, CKA_EXTRACTABLE: true }
export const SIGNING_SECRET: KeyTemplate = { ...SECRET, CKA_SIGN: true, CKA_VERIFY: true }

/**
 * The template of a new key: label, token or session key, defaults of its type, and the given attributes. The
 * parameters are names of options.
 */
export const templateOf = (
  args: CliArguments,
  { label = 'label', attributes = 'attributes' }: Readonly<{ label?: string; attributes?: string }>,
  kind: KeyTemplate,
): E.Either<string, KeyTemplate> => {
  const chosen = attributesOf(textsOf(args, attributes))
  if (E.isLeft(chosen)) return chosen
  return E.right({
    CKA_LABEL: toBase64(utf8Bytes(textOf(args, label) ?? '')),
    CKA_TOKEN: args['session'] !== true,
    CKA_PRIVATE: true,
    ...kind,
    ...chosen.right,
  })
}

/** The users that a new key is shared with, and its quorum values. `whose` is the option prefix passed to `quorumValues`. */
export const usersOf = (
  args: CliArguments,
  whose: 'key' | 'private-key' = 'key',
): E.Either<string, Readonly<{ sharedWith: ReadonlyArray<Username>; quorum?: KeyQuorum }>> => {
  const users = t.readonlyArray(UsernameCodec).decode(textsOf(args, 'share-crypto-users'))
  if (E.isLeft(users)) return E.left('Invalid value for --share-crypto-users: expected user names')
  const manage = countOf(args, `manage-${whose}-quorum-value`, 0, QUORUM_VALUE_MAX)
  if (E.isLeft(manage)) return manage
  const use = countOf(args, `use-${whose}-quorum-value`, 0, QUORUM_VALUE_MAX)
  if (E.isLeft(use)) return use
  const sharedWith = users.right
  if (manage.right === undefined && use.right === undefined) return E.right({ sharedWith })
  // The HSM rejects one quorum value without the other.
  return E.right({ sharedWith, quorum: { manage: manage.right ?? 0, use: use.right ?? 0 } })
}
