import * as E from 'fp-ts/lib/Either.js'
import type { ClientFiles, ClientTool, HasClientFiles } from '@hsmlab/ports'
import type { ClientConfiguration } from './configuration.ts'
import { readClientConfiguration } from './read-configuration.ts'

/** The levels of `configure-pkcs11 --log-level`, the most severe first. */
const LEVELS = ['error', 'warn', 'info', 'debug', 'trace'] as const
export type ClientLogLevel = (typeof LEVELS)[number]

/** The log of a client ("Client SDK 5 logging"). Its lines have no secrets. */
export type ClientLog = (level: ClientLogLevel, text: string) => void

/** Receives the log lines if there is no log file, or if writing to the file fails. */
type Terminal = (level: ClientLogLevel, text: string) => void

/** The default log file, as in AWS's library: `run/cloudhsm-<tool>.log` below its folder. */
const fileOf = (tool: ClientTool, { log_file }: ClientConfiguration['logging']): string =>
  log_file ?? `run/cloudhsm-${tool}.log`

/** Reads a tool's configuration. Returns `undefined` if it is missing or unreadable; the tool itself reports that error. */
export const configurationOf = async (
  clientFiles: ClientFiles,
  tool: ClientTool,
): Promise<ClientConfiguration | undefined> => {
  const text = await clientFiles.configuration(tool)
  const read = E.isLeft(text) || text.right === undefined ? undefined : readClientConfiguration(text.right)
  return read === undefined || E.isLeft(read) ? undefined : read.right.configuration
}

/**
 * Opens the log of `tool` as currently configured. Without a configuration, nothing is logged. Lines are not buffered, so the reason for a
 * failed call is in the file when the call returns.
 */
export const openClientLog = async (
  { clientFiles }: HasClientFiles,
  tool: ClientTool,
  terminal: Terminal,
): Promise<ClientLog> => {
  const configuration = await configurationOf(clientFiles, tool)
  if (configuration === undefined) return () => undefined
  const { logging } = configuration
  const least = LEVELS.indexOf(logging.log_level ?? 'info')
  const file = logging.log_type === 'term' ? undefined : fileOf(tool, logging)
  let hasWarned = false
  return (level, line) => {
    if (LEVELS.indexOf(level) > least) return
    if (file === undefined) return terminal(level, line)
    const problem = clientFiles.appendLog(file, logging.log_interval ?? 'daily', `${level.toUpperCase()} ${line}`)
    if (problem === undefined) return
    if (!hasWarned) terminal('warn', problem)
    hasWarned = true
    terminal(level, line)
  }
}
