import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { CliArguments, CliOption } from '../../syntax/syntax.ts'
import { textOf } from '../../syntax/given.ts'
import type { CliCommand, CommandContext, CommandResult } from '../command.ts'
import { CLUSTER_ID, PASSWORD, ROLE, USERNAME } from '../options.ts'
import { newPassword } from '../password.ts'
import { readPublicKey } from '../public-key-file.ts'
import { readSigned } from '../token-file.ts'
import { APPROVAL, handInApproval } from './approval.ts'
import { ask } from './ask.ts'
import { signedTokens } from './second-factor.ts'
import { userArguments } from './user-arguments.ts'

const path = (name: string, summary: string): CliOption => ({
  name,
  value: name.toUpperCase().replaceAll('-', '_'),
  summary,
})

const TOKEN = path('token', 'File for the tokens to sign, one for each HSM; switches MFA on')
const PUBLIC_KEY = path('public-key', 'PEM file of the public key')
const SIGNED_TOKEN = path('signed-token', 'Registration token signed with the private key')
const CHANGE_PASSWORD: CliOption = { ...PASSWORD, name: 'change-password', value: 'CHANGE_PASSWORD' }

/** The public key for the user's logins, with signatures that prove that the user has the private key. */
const enrolment = async (context: CommandContext, args: CliArguments, tokenPath: string) => {
  const signed = await signedTokens(context, tokenPath)
  if (E.isLeft(signed)) return signed
  const pemPath = await context.readText('Enter public key PEM file path:')
  if (pemPath === undefined) return E.left('No public key was given')
  const publicKey = await readPublicKey(pemPath.trim())
  if (E.isLeft(publicKey)) return publicKey
  return E.right({
    publicKey: publicKey.right,
    changesQuorum: args['change-quorum'] === true,
    signed: signed.right.map(({ unsigned, signed: signature }) => ({ unsigned, signed: signature })),
  })
}

/** Enables or disables MFA on all HSMs. The change requires a new password. */
const changeMfa = async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
  const user = userArguments(args)
  if (E.isLeft(user)) return user
  const tokenPath = textOf(args, 'token')
  const leavesQuorum = args['change-quorum'] === true
  const password = await newPassword(context, { password: args['change-password'] })
  if (E.isLeft(password)) return password
  const change = tokenPath === undefined ? E.right({ leavesQuorum }) : await enrolment(context, args, tokenPath)
  if (E.isLeft(change)) return change
  const approved = await handInApproval(context, args)
  if (E.isLeft(approved)) return approved
  const account = { ...user.right, password: toBase64(utf8Bytes(password.right)) }
  const changed = await ask(context, 'changePassword', { ...account, change: change.right })
  return E.isLeft(changed) ? changed : E.right(user.right)
}

const registerQuorumKey = async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
  const login = context.login()
  if (login === undefined) return E.left('No user is logged in.')
  const publicKey = await readPublicKey(textOf(args, 'public-key') ?? '')
  if (E.isLeft(publicKey)) return publicKey
  const tokens = await readSigned(textOf(args, 'signed-token') ?? '')
  if (E.isLeft(tokens)) return tokens
  const [token] = tokens.right
  if (token?.approval_data === undefined) return E.left('No token signatures provided')
  const { approval_data: approvalData, signed: signature } = token
  const registered = await ask(context, 'registerQuorumKey', { publicKey: publicKey.right, approvalData, signature })
  return E.isLeft(registered) ? registered : E.right({ username: login.username, role: login.role })
}

export const userSigningKeyCommands: ReadonlyArray<CliCommand> = [
  {
    path: ['user', 'change-mfa', 'token-sign'],
    summary: 'Switch multi-factor authentication on or off: a signed token at each login',
    needsLogin: true,
    options: [
      CLUSTER_ID,
      USERNAME,
      ROLE,
      CHANGE_PASSWORD,
      { ...TOKEN, group: 'mfa' },
      APPROVAL,
      { name: 'deregister', value: '', summary: 'Switch MFA off', flag: true, group: 'mfa' },
      {
        name: 'change-quorum',
        value: '',
        summary: "Also replace or remove the user's key for quorum approvals",
        flag: true,
      },
    ],
    run: changeMfa,
  },
  {
    path: ['user', 'change-quorum', 'token-sign', 'register'],
    summary: 'Register your public key for quorum approval',
    needsLogin: true,
    options: [CLUSTER_ID, { ...PUBLIC_KEY, required: true }, { ...SIGNED_TOKEN, required: true }],
    run: registerQuorumKey,
  },
]
