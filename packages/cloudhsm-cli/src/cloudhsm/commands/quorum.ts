import { createHash, randomBytes } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import type * as t from 'io-ts'
import { type Base64, fromBase64, type Json, toBase64 } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import { AdminService, isKeyService, QuorumService } from '@hsmlab/domain/hsm'
import type { LocalToken } from '@hsmlab/operator-api'
import { areHsm2m } from '@hsmlab/protocol'
import type { CliArguments, CliOption } from '../../syntax/syntax.ts'
import { countOf, decodedOf, textOf } from '../../syntax/given.ts'
import type { CliCommand, CommandContext, CommandResult } from '../command.ts'
import { CLUSTER_ID, filter } from '../options.ts'
import { writeApprovalFile, writeUnsigned } from '../token-file.ts'
import { APPROVAL, handInApproval, ONE_LOGIN } from './approval.ts'
import { ask } from './ask.ts'
import { selectKey } from './select-key.ts'

const ADMIN_SERVICES = Object.keys(AdminService.keys)
const REGISTRATION = 'registration'
/** The maximum number of random bytes in a registration token ("Create a registration token"). */
const REGISTRATION_BYTES = 245

const service = (choices: ReadonlyArray<string>): CliOption => ({
  name: 'service',
  value: 'SERVICE',
  summary: 'Kind of operation to approve',
  required: true,
  choices,
})

const sha256 = (data: Uint8Array): Base64 => toBase64(createHash('sha256').update(data).digest())

const wrote = (path: string, written: E.Either<string, void>): CommandResult =>
  // AWS's pages use both names.
  E.isLeft(written) ? written : E.right({ filepath: path, path })

/** Writes random data for the user to sign. The signature will prove that the user has the private key. */
const registrationToken = async (path: string): Promise<CommandResult> => {
  const data = randomBytes(REGISTRATION_BYTES)
  return wrote(path, await writeUnsigned(path, [{ approval_data: toBase64(data), unsigned: sha256(data) }]))
}

const generate = async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
  const path = textOf(args, 'token') ?? ''
  if (textOf(args, 'service') === REGISTRATION) return registrationToken(path)
  const wanted = decodedOf(args, 'service', QuorumService, 'one that is to be approved')
  if (E.isLeft(wanted)) return wanted
  const isForKey = isKeyService(wanted.right)
  const key = isForKey
    ? await selectKey(context, args, { operation: 'request a quorum token', subject: `for ${wanted.right}` })
    : undefined
  if (key !== undefined && E.isLeft(key)) return key
  const handle = key?.right.key.handle ?? 0
  const issued = await ask(context, 'issueToken', { service: wanted.right, key: handle })
  if (E.isLeft(issued)) return issued
  const { approvalData } = issued.right
  const reference = isForKey ? handleText(handle) : undefined
  const token = sha256(fromBase64(approvalData))
  const written = wrote(path, await writeApprovalFile(path, wanted.right, reference, approvalData, token))
  return context.isSingle ? E.map((data: Json): Json => ({ ...(data as object), note: ONE_LOGIN }))(written) : written
}

const tokenView = (token: t.TypeOf<typeof LocalToken>) =>
  'count' in token
    ? {
        username: token.username,
        service: token.service,
        'key-reference': handleText(token.key),
        'minimum-token-count': token.count,
      }
    : {
        username: token.username,
        service: token.service,
        'approvals-required': token.required,
        'number-of-approvals': token.approvals,
        'token-timeout-seconds': token.seconds,
        'cluster-coverage': token.coverage,
      }

/** Only hsm2m.medium has the service `cluster` ("Show quorum values using CloudHSM CLI"). */
const listValues = async (context: CommandContext): Promise<CommandResult> => {
  const values = await ask(context, 'quorumValues', {})
  if (E.isLeft(values)) return values
  const info = await ask(context, 'hsmInfo', {})
  if (E.isLeft(info)) return info
  const { user, quorum } = values.right
  return areHsm2m(info.right.hsms) ? values : E.right({ user, quorum })
}

const setValue = async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
  const wanted = decodedOf(args, 'service', AdminService, ADMIN_SERVICES.join(', '))
  if (E.isLeft(wanted)) return wanted
  const value = countOf(args, 'value', 0, 255)
  if (E.isLeft(value)) return value
  const approved = await handInApproval(context, args)
  if (E.isLeft(approved)) return approved
  const set = await ask(context, 'setQuorumValue', { service: wanted.right, value: value.right ?? 0 })
  return E.isLeft(set) ? set : E.right('Set Quorum Value successful')
}

const SECONDS_MAX = 0xffff_ffff

const setTimeouts = async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
  const generated = countOf(args, 'generated', 1, SECONDS_MAX)
  if (E.isLeft(generated)) return generated
  const approved = countOf(args, 'approved', 1, SECONDS_MAX)
  if (E.isLeft(approved)) return approved
  const timeouts = {
    ...(generated.right === undefined ? {} : { generated: generated.right }),
    ...(approved.right === undefined ? {} : { approved: approved.right }),
  }
  if (Object.keys(timeouts).length === 0) return E.left('Give --generated, --approved or both')
  const set = await ask(context, 'setTokenTimeouts', timeouts)
  return E.isLeft(set) ? set : E.right('Set token timeout successful')
}

const tokenSign = (verb: string): ReadonlyArray<string> => ['quorum', 'token-sign', verb]

export const quorumCommands: ReadonlyArray<CliCommand> = [
  {
    path: tokenSign('generate'),
    summary: 'Generate a token that others sign to approve an operation',
    needsLogin: true,
    options: [
      CLUSTER_ID,
      service([...Object.keys(QuorumService.keys), REGISTRATION]),
      { name: 'token', value: 'TOKEN', summary: 'File for the token to sign', required: true },
      filter('filter', 'The key, for key-management and key-usage'),
    ],
    run: generate,
  },
  {
    path: tokenSign('list'),
    summary: 'List the tokens of all users',
    needsLogin: true,
    options: [CLUSTER_ID],
    run: async (context) => {
      const listed = await ask(context, 'listTokens', {})
      return E.isLeft(listed) ? listed : E.right({ tokens: listed.right.tokens.map(tokenView) })
    },
  },
  {
    path: tokenSign('delete'),
    summary: 'Delete tokens',
    needsLogin: true,
    options: [
      CLUSTER_ID,
      {
        name: 'scope',
        value: 'SCOPE',
        summary: 'user: your own tokens; all: the tokens of all users',
        required: true,
        choices: ['user', 'all'],
      },
    ],
    run: async (context, args) => {
      const scope = textOf(args, 'scope') === 'all' ? 'all' : 'user'
      const deleted = await ask(context, 'deleteTokens', { scope })
      return E.isLeft(deleted) ? deleted : E.right('Deletion of quorum token(s) successful')
    },
  },
  {
    path: tokenSign('list-quorum-values'),
    summary: 'Show how many approvals an operation needs',
    needsLogin: false,
    options: [CLUSTER_ID],
    run: listValues,
  },
  {
    path: tokenSign('set-quorum-value'),
    summary: 'Set how many approvals an operation needs',
    needsLogin: true,
    options: [
      CLUSTER_ID,
      service(ADMIN_SERVICES),
      {
        name: 'value',
        value: 'VALUE',
        summary: 'Number of admins who must approve; 1 switches approval off',
        required: true,
      },
      APPROVAL,
    ],
    run: setValue,
  },
  {
    path: tokenSign('list-timeouts'),
    summary: 'Show how long tokens are valid',
    needsLogin: false,
    options: [CLUSTER_ID],
    run: (context) => ask(context, 'tokenTimeouts', {}),
  },
  {
    path: tokenSign('set-timeout'),
    summary: 'Set how long tokens are valid',
    needsLogin: true,
    options: [
      CLUSTER_ID,
      { name: 'generated', value: 'GENERATED', summary: 'Seconds until a token must be approved' },
      { name: 'approved', value: 'APPROVED', summary: 'Seconds until an approved token must be used' },
    ],
    run: setTimeouts,
  },
]
