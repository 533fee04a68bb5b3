import type { Writable } from 'node:stream'
import * as E from 'fp-ts/lib/Either.js'
import {
  dataDirectory,
  type Environment,
  openTerminal,
  packageVersion,
  type Terminal,
  type TerminalOptions,
} from '@hsmlab/adapter-node/local'
import { ClusterIdCodec } from '@hsmlab/domain'
import { reasonOf } from '@hsmlab/pkcs11'
import { textOf } from '../syntax/given.ts'
import { parseCommand } from '../syntax/parse-command.ts'
import type { CliArguments, CommandSyntax, ParseResult } from '../syntax/syntax.ts'
import { type CommandLog, openCommandLog } from './client-log.ts'
import type { CliCommand } from './command.ts'
import { connectToProxy } from './connect.ts'
import { envelope } from './envelope.ts'
import { readHistory, withoutSecrets, writeHistory } from './history.ts'
import { runInteractive } from './interactive.ts'
import { complete } from './parse/complete.ts'
import { INTERACTIVE } from './parse/interactive-command.ts'
import { parseArguments } from './parse/parse-arguments.ts'
import { reconnecting } from './reconnecting.ts'
import { cliSession, type CliSession } from './session.ts'
import { runSingleCommand } from './single-command.ts'

/** 0: done. 1: the command failed, and its output has the reason. 2: invalid arguments. 130: Ctrl-C. */
export type ExitCode = 0 | 1 | 2 | 130

export type CliIo = Readonly<{
  environment: Environment
  input: TerminalOptions['input']
  output: TerminalOptions['output']
  errors: Writable
}>

const PROGRAM = 'cloudhsm-cli'

const questionsTo = (terminal: () => Terminal) => {
  const asking = (how: 'readSecret' | 'readLine') => async (prompt: string) => {
    const answer = await terminal()[how](prompt)
    return answer._tag === 'line' ? answer.text : undefined
  }
  return { readSecret: asking('readSecret'), readText: asking('readLine') }
}

/** `clusterId` is the default cluster for commands. `connectTo` is the cluster whose address the session connects to. */
const sessionOf = (
  clusterId: string | undefined,
  connectTo: string | undefined,
  terminal: () => Terminal,
  isSingle: boolean,
  { environment, errors }: Pick<CliIo, 'environment' | 'errors'>,
): CliSession => {
  const warn = (text: string): void => void errors.write(`warning: ${text}\n`)
  const client = reconnecting(
    () => connectToProxy(environment, warn, connectTo, isSingle),
    () => session.forgetLogins(),
  )
  const decoded = ClusterIdCodec.decode(clusterId)
  const session = cliSession(client, E.isRight(decoded) ? decoded.right : undefined, {
    ...questionsTo(terminal),
    isSingle,
  })
  return session
}

/** Logs a result. A hint also goes to standard error, so that standard output still matches CloudHSM CLI. */
const report =
  (session: CliSession, log: CommandLog, { errors }: CliIo): CommandLog =>
  (command, result) => {
    const hint = session.takeHint(result)
    log(command, E.mapLeft((message: string) => reasonOf({ message, cure: hint }))(result))
    if (hint !== undefined) errors.write(`hint: ${hint}\n`)
  }

const single = async (command: CliCommand, args: CliArguments, io: CliIo): Promise<ExitCode> => {
  let opened: Terminal | undefined
  const terminal = (): Terminal => (opened ??= openTerminal(io))
  const connectTo = textOf(args, 'cluster-id') ?? textOf(args, 'source-cluster-id')
  const session = sessionOf(undefined, connectTo, terminal, true, io)
  const log = await openCommandLog(io.environment, io.errors)
  const result = await runSingleCommand(session, command, args, io.environment)
  session.client.close()
  opened?.close()
  io.output.write(`${envelope(result)}\n`)
  report(session, log, io)(command, result)
  return E.isRight(result) ? 0 : 1
}

const logged = (session: CliSession, log: CommandLog): CliSession => ({
  ...session,
  run: async (command, args) => {
    const result = await session.run(command, args)
    log(command, result)
    return result
  },
})

const interactive = async (args: CliArguments, io: CliIo): Promise<ExitCode> => {
  const directory = dataDirectory(undefined, io.environment)
  let history = readHistory(directory)
  const terminal = openTerminal({
    ...io,
    completer: complete,
    history,
    keepHistory: (lines) => (history = withoutSecrets(lines)),
    onInterrupt: () => process.exit(130),
  })
  const clusterId = textOf(args, 'cluster-id')
  const session = sessionOf(clusterId, clusterId, () => terminal, false, io)
  const log = await openCommandLog(io.environment, io.errors)
  await runInteractive(logged(session, report(session, log, io)), terminal, (text) => io.output.write(text))
  session.client.close()
  terminal.close()
  if (terminal.isInteractive) writeHistory(directory, history)
  return 0
}

type Runnable<C extends CommandSyntax> = Extract<ParseResult<C>, { _tag: 'run' }>

const run = async <C extends CommandSyntax>(
  parsed: ParseResult<C>,
  io: CliIo,
  start: (runnable: Runnable<C>) => Promise<ExitCode>,
): Promise<ExitCode> => {
  switch (parsed._tag) {
    case 'help':
      io.output.write(parsed.text)
      return 0
    case 'refused':
      io.errors.write(parsed.text)
      return 2
    case 'run':
      return start(parsed)
  }
}

/** `cloudhsm-cli`: runs one command, or the interactive mode. */
export const runCloudhsmCli = async (args: ReadonlyArray<string>, io: CliIo): Promise<ExitCode> => {
  const [first] = args
  if (first === '-V' || first === '--version') {
    io.output.write(`${PROGRAM} ${packageVersion()}\n`)
    return 0
  }
  return first === 'interactive'
    ? run(parseCommand(PROGRAM, INTERACTIVE, args.slice(1)), io, ({ given }) => interactive(given, io))
    : run(parseArguments(PROGRAM, args), io, ({ command, given }) => single(command, given, io))
}
