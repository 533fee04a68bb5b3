import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import type { KeyTemplate } from '@hsmlab/domain/hsm'
import type { CliCommand, CommandContext, CommandResult } from '../command.ts'
import type { CliArguments, CliOption } from '../../syntax/syntax.ts'
import { textOf } from '../../syntax/given.ts'
import { bytesGiven } from '../files.ts'
import { templateOf, usersOf } from '../key/new-key.ts'
import { keyView } from '../key/view.ts'
import { hexOf, WRAP_METHODS, type WrapMethod } from '../key/wrap-methods.ts'
import { attributes, CLUSTER_ID, dataOptions, filter, label, quorumValues, SESSION, SHARE } from '../options.ts'
import { APPROVAL, handInApproval } from './approval.ts'
import { ask } from './ask.ts'
import { IV_BYTES } from './key-wrap.ts'
import { selectKey } from './select-key.ts'

/**
 * The attributes for each value of `--key-type-class`. The HSM's own defaults are left out, because a template of the
 * unwrapping key may change them.
 */
const KINDS: Readonly<Record<string, KeyTemplate>> = {
  aes: { CKA_CLASS: 'CKO_SECRET_KEY', CKA_KEY_TYPE: 'CKK_AES', CKA_SIGN: true, CKA_VERIFY: true },
  des3: { CKA_CLASS: 'CKO_SECRET_KEY', CKA_KEY_TYPE: 'CKK_DES3', CKA_SIGN: true, CKA_VERIFY: true },
  'ec-private': { CKA_CLASS: 'CKO_PRIVATE_KEY', CKA_KEY_TYPE: 'CKK_EC' },
  'generic-secret': {
    CKA_CLASS: 'CKO_SECRET_KEY',
    CKA_KEY_TYPE: 'CKK_GENERIC_SECRET',
    CKA_SIGN: true,
    CKA_VERIFY: true,
  },
  'rsa-private': { CKA_CLASS: 'CKO_PRIVATE_KEY', CKA_KEY_TYPE: 'CKK_RSA' },
}

const KEY_TYPE_CLASS: CliOption = {
  name: 'key-type-class',
  value: 'KEY_TYPE_CLASS',
  summary: 'Type and class of the wrapped key',
  required: true,
  choices: Object.keys(KINDS),
}

const IV: CliOption = {
  name: 'iv',
  value: 'IV',
  summary: 'The IV that the key was wrapped with, in hexadecimal',
  required: true,
}

/** The wrapped key with its IV in front, as the HSM expects it. */
const wrappedKey = async ({ hasIvApart }: WrapMethod, args: CliArguments): Promise<E.Either<string, Uint8Array>> => {
  const data = await bytesGiven(args, 'data')
  if (E.isLeft(data) || !hasIvApart) return data
  const iv = hexOf(args, 'iv')
  if (E.isLeft(iv)) return iv
  if (iv.right.length !== IV_BYTES) return E.left(`Invalid value for --iv: expected ${IV_BYTES} bytes`)
  return E.right(Buffer.concat([iv.right, data.right]))
}

const unwrap =
  (method: WrapMethod) =>
  async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
    const mechanism = method.mechanism(args)
    if (E.isLeft(mechanism)) return mechanism
    const template = templateOf(args, {}, KINDS[textOf(args, 'key-type-class') ?? ''] ?? {})
    if (E.isLeft(template)) return template
    const users = usersOf(args)
    if (E.isLeft(users)) return users
    const wrapped = await wrappedKey(method, args)
    if (E.isLeft(wrapped)) return wrapped
    const unwrapping = await selectKey(context, args, { operation: 'unwrap' })
    if (E.isLeft(unwrapping)) return unwrapping
    const approved = await handInApproval(context, args)
    if (E.isLeft(approved)) return approved
    const created = await ask(context, 'unwrapKey', {
      handle: unwrapping.right.key.handle,
      mechanism: mechanism.right,
      wrapped: toBase64(wrapped.right),
      template: template.right,
      ...users.right,
    })
    return E.isLeft(created) ? created : E.right({ key: keyView(created.right.key) })
  }

export const keyUnwrapCommands: ReadonlyArray<CliCommand> = WRAP_METHODS.map((method) => ({
  path: ['key', 'unwrap', method.name],
  summary: `Unwrap a key that was wrapped with ${method.name.toUpperCase()}`,
  needsLogin: true,
  options: [
    CLUSTER_ID,
    { ...filter('filter', 'The key to unwrap with'), required: true },
    ...dataOptions('wrapped key'),
    attributes('attributes', 'UNWRAPPED_KEY_ATTRIBUTES', 'new key'),
    SHARE,
    ...quorumValues('key'),
    ...method.options,
    KEY_TYPE_CLASS,
    label('label', 'new key'),
    SESSION,
    ...(method.hasIvApart ? [IV] : []),
    APPROVAL,
  ],
  run: unwrap(method),
}))
