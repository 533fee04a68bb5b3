import type { Either } from 'fp-ts/lib/Either.js'
import type { Json } from '@hsmlab/base'
import type { ClusterId } from '@hsmlab/domain'
import type { ClientMethods, LocalClient } from '@hsmlab/operator-api'
import type { CliArguments, CommandSyntax } from '../syntax/syntax.ts'

/** The member `data` of the output: the result, or the reason of the failure. */
export type CommandResult = Either<string, Json>

export type CliRole = 'admin' | 'crypto-user' | 'unactivated-admin'
export type CliLogin = Readonly<{ username: string; role: CliRole }>

/** Everything that a command can use. */
export interface CommandContext {
  readonly client: LocalClient<ClientMethods>
  readonly clusterId: ClusterId | undefined
  /** The context for another configured cluster, with its own login. */
  readonly on: (clusterId: ClusterId) => CommandContext
  /** The user who logged in through this process. */
  readonly login: () => CliLogin | undefined
  readonly noteLogin: (login: CliLogin | undefined) => void
  /** Prompts for input without echo. Resolves to `undefined` if there was no input. */
  readonly readSecret: (prompt: string) => Promise<string | undefined>
  /** Prompts for input with echo. */
  readonly readText: (prompt: string) => Promise<string | undefined>
  /** The login ends after this command, because the tool is not in interactive mode. */
  readonly isSingle: boolean
}

export type CliCommand = CommandSyntax &
  Readonly<{
    /** In single-command mode, first log in with CLOUDHSM_ROLE and CLOUDHSM_PIN. */
    needsLogin: boolean
    run: (context: CommandContext, args: CliArguments) => Promise<CommandResult>
  }>

/** A group of commands, such as `user` or `key generate-symmetric`. */
export type CliGroup = Readonly<{ path: ReadonlyArray<string>; summary: string }>
