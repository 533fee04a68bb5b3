import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { CliCommand, CommandContext, CommandResult } from '../command.ts'
import type { CliArguments, CliOption } from '../../syntax/syntax.ts'
import { CLUSTER_ID, PASSWORD, ROLE, USERNAME } from '../options.ts'
import { newPassword } from '../password.ts'
import { APPROVAL, handInApproval } from './approval.ts'
import { ask } from './ask.ts'
import { userArguments } from './user-arguments.ts'
import { userView } from './user-view.ts'

/** Sets the password of a new or existing user. */
const setPassword =
  (method: 'createUser' | 'changePassword') =>
  async (context: CommandContext, args: CliArguments): Promise<CommandResult> => {
    const user = userArguments(args)
    if (E.isLeft(user)) return user
    const password = await newPassword(context, args)
    if (E.isLeft(password)) return password
    const approved = await handInApproval(context, args)
    if (E.isLeft(approved)) return approved
    const account = { ...user.right, password: toBase64(utf8Bytes(password.right)) }
    const leavesQuorum = args['deregister-quorum'] === true
    const answer = await (method === 'createUser'
      ? ask(context, method, account)
      : ask(context, method, { ...account, ...(leavesQuorum && { change: { leavesQuorum } }) }))
    return E.isLeft(answer) ? answer : E.right(user.right)
  }

const isInternal = (role: string): boolean => role.startsWith('internal')

const deregister = (name: string, summary: string): CliOption => ({ name, value: '', summary, flag: true })

export const userCommands: ReadonlyArray<CliCommand> = [
  {
    path: ['user', 'change-password'],
    summary: "Change a user's password, which also unlocks the user",
    needsLogin: true,
    options: [
      CLUSTER_ID,
      USERNAME,
      ROLE,
      PASSWORD,
      APPROVAL,
      deregister('deregister-mfa', 'End MFA, which a new password does anyway'),
      deregister('deregister-quorum', 'The user no longer approves what others ask for'),
    ],
    run: setPassword('changePassword'),
  },
  {
    path: ['user', 'create'],
    summary: 'Create a user on all HSMs of the cluster',
    needsLogin: true,
    options: [CLUSTER_ID, USERNAME, ROLE, PASSWORD, APPROVAL],
    run: setPassword('createUser'),
  },
  {
    path: ['user', 'delete'],
    summary: 'Delete a user from all HSMs of the cluster',
    needsLogin: true,
    options: [CLUSTER_ID, USERNAME, ROLE, APPROVAL],
    run: async (context, args) => {
      const user = userArguments(args)
      if (E.isLeft(user)) return user
      const approved = await handInApproval(context, args)
      if (E.isLeft(approved)) return approved
      const answer = await ask(context, 'deleteUser', user.right)
      return E.isLeft(answer) ? answer : E.right(user.right)
    },
  },
  {
    path: ['user', 'list'],
    summary: 'List the users of the cluster',
    needsLogin: false,
    options: [CLUSTER_ID],
    run: async (context) => {
      const answer = await ask(context, 'listUsers', {})
      if (E.isLeft(answer)) return answer
      // The appliance user is the last one in all of AWS's samples.
      const users = answer.right.users.toSorted(
        (a, b) => Number(isInternal(a.role)) - Number(isInternal(b.role)) || (a.username < b.username ? -1 : 1),
      )
      return E.right({ users: users.map(userView) })
    },
  },
]
