import type { LogFields, Logger } from './logger.ts'

/** The message of every line that `logBug` writes. */
export const BUG = 'bug in hsmlab'

/** Runtime errors quote the offending values, which may be secrets. */
const withoutValues = (message: string): string => message.replace(/['"].*['"]/s, '"…"').slice(0, 200)

const stackOf = (cause: unknown): string => {
  if (!(cause instanceof Error)) return `a thrown ${typeof cause}`
  const { name, message, stack = '' } = cause
  const frames = stack.slice(stack.indexOf(message) + message.length).match(/^ +at .*$/gm) ?? []
  return [`${name}: ${withoutValues(message)}`, ...frames].join('\n')
}

/** Logs an unexpected exception with its stack. A test fails when it causes such a line. */
export const logBug = (logger: Logger, cause: unknown, fields: LogFields = {}): void =>
  logger.log('error', BUG, { ...fields, stack: stackOf(cause) })
