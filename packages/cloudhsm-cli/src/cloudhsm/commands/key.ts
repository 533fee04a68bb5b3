import * as E from 'fp-ts/lib/Either.js'
import type { KeyChange } from '@hsmlab/domain/hsm'
import type { SearchPurpose } from '@hsmlab/operator-api'
import { KeyChangeCodec } from '@hsmlab/protocol'
import type { CliCommand, CommandContext, CommandResult } from '../command.ts'
import type { CliArguments } from '../../syntax/syntax.ts'
import { countOf, textOf, textsOf } from '../../syntax/given.ts'
import { attributeOf, SETTABLE_ATTRIBUTES } from '../key/attributes.ts'
import { filterOf } from '../key/filter.ts'
import { keySummary, keyView } from '../key/view.ts'
import { CLUSTER_ID, filter, FILTER, ROLE, USERNAME } from '../options.ts'
import { APPROVAL, handInApproval } from './approval.ts'
import { ask } from './ask.ts'
import { keyFileCommands } from './key-file.ts'
import { keyGenerateCommands } from './key-generate.ts'
import { keyUnwrapCommands } from './key-unwrap.ts'
import { keyWrapCommands } from './key-wrap.ts'
import { findKeys, refuseOnKey, selectKey } from './select-key.ts'
import { userArguments } from './user-arguments.ts'

const ITEMS_DEFAULT = 10
const ITEMS_MAX = 1_000_000

const list = async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
  const wanted = filterOf(textsOf(args, 'filter'))
  if (E.isLeft(wanted)) return wanted
  const limit = countOf(args, 'max-items', 1, ITEMS_MAX)
  if (E.isLeft(limit)) return limit
  const skip = countOf(args, 'starting-token', 0, ITEMS_MAX)
  if (E.isLeft(skip)) return skip
  const from = skip.right ?? 0
  const found = await findKeys(context, wanted.right, from, limit.right ?? ITEMS_DEFAULT)
  if (E.isLeft(found)) return found
  const { keys, total } = found.right
  const verbose = args['verbose'] === true && context.login()?.role !== 'admin'
  const next = from + keys.length
  return E.right({
    matched_keys: keys.map(verbose ? keyView : keySummary),
    total_key_count: total,
    returned_key_count: keys.length,
    ...(next < total ? { next_token: String(next) } : {}),
  })
}

/** Changes the one key that the filter selects. */
const change = async (
  context: CommandContext,
  args: CliArguments,
  purpose: SearchPurpose,
  wanted: E.Either<string, KeyChange>,
  message: string,
): Promise<CommandResult> => {
  if (E.isLeft(wanted)) return refuseOnKey(context, args, purpose, wanted.left)
  const key = await selectKey(context, args, purpose)
  if (E.isLeft(key)) return key
  const approved = await handInApproval(context, args)
  if (E.isLeft(approved)) return approved
  const changed = await ask(context, 'changeKey', { handle: key.right.key.handle, change: wanted.right })
  return E.isLeft(changed) ? changed : E.right({ message })
}

const attributeChange = (args: CliArguments): E.Either<string, KeyChange> => {
  const [name, value] = [textOf(args, 'name') ?? '', textsOf(args, 'value').join(' ')]
  if (!SETTABLE_ATTRIBUTES.includes(name)) return E.left(`Key attribute ${name} cannot be set`)
  // A session key can become a token key, but not the other way round.
  if (name === 'token')
    return value === 'true' ? E.right({ token: true }) : E.left('Key attribute token cannot be set to false')
  const attributes = attributeOf(name, value)
  if (E.isLeft(attributes)) return attributes
  return E.mapLeft(() => `Key attribute ${name} cannot be set`)(KeyChangeCodec.decode({ attributes: attributes.right }))
}

const shareChange = (args: CliArguments, shared: boolean): E.Either<string, KeyChange> => {
  const user = userArguments(args)
  if (E.isLeft(user)) return user
  if (user.right.role === 'admin') return E.left('Keys can be shared only with crypto users')
  return E.right({ share: { username: user.right.username, shared } })
}

const shareCommand = (verb: 'share' | 'unshare'): CliCommand => ({
  path: ['key', verb],
  summary: verb === 'share' ? 'Share a key with another crypto user' : 'Stop sharing a key with a crypto user',
  needsLogin: true,
  options: [CLUSTER_ID, FILTER, USERNAME, ROLE, APPROVAL],
  run: (context, args) => {
    const subject = `${verb === 'share' ? 'with' : 'from'} ${textOf(args, 'username') ?? ''}`
    return change(
      context,
      args,
      { operation: verb, subject },
      shareChange(args, verb === 'share'),
      `Key ${verb}d successfully`,
    )
  },
})

export const keyCommands: ReadonlyArray<CliCommand> = [
  {
    path: ['key', 'delete'],
    summary: 'Delete a key from all HSMs of the cluster',
    needsLogin: true,
    options: [CLUSTER_ID, FILTER],
    run: async (context, args) => {
      const key = await selectKey(context, args, { operation: 'delete' })
      if (E.isLeft(key)) return key
      const deleted = await ask(context, 'destroyKey', { handle: key.right.key.handle })
      return E.isLeft(deleted) ? deleted : E.right({ message: 'Key deleted successfully' })
    },
  },
  ...keyFileCommands,
  ...keyGenerateCommands,
  ...keyUnwrapCommands,
  ...keyWrapCommands,
  {
    path: ['key', 'set-attribute'],
    summary: 'Change an attribute of a key',
    needsLogin: true,
    options: [
      CLUSTER_ID,
      FILTER,
      {
        name: 'name',
        value: 'KEY_ATTRIBUTE',
        summary: 'Name of the attribute',
        required: true,
        suggestions: SETTABLE_ATTRIBUTES,
      },
      { name: 'value', value: 'KEY_ATTRIBUTE_VALUE', summary: 'The new value', required: true, many: 'some' },
      APPROVAL,
    ],
    run: (context, args) =>
      change(
        context,
        args,
        { operation: 'change', subject: textOf(args, 'name') ?? '' },
        attributeChange(args),
        'Attribute set successfully',
      ),
  },
  shareCommand('share'),
  shareCommand('unshare'),
  {
    path: ['key', 'list'],
    summary: "List the user's own keys, shared keys and all public keys",
    needsLogin: true,
    options: [
      CLUSTER_ID,
      filter('filter', 'Which keys'),
      { name: 'max-items', value: 'MAX_ITEMS', summary: 'Most keys to show [default: 10]' },
      { name: 'starting-token', value: 'STARTING_TOKEN', summary: 'next_token of the previous page' },
      { name: 'verbose', short: 'v', value: '', summary: 'Show all details of each key', flag: true },
    ],
    run: list,
  },
]
