import type { LogFields, Logger } from './logger.ts'

/** The message of every line that `logBug` writes. */
export const BUG = 'bug in hsmlab'

/** The message of the line that reports the death of an instance's process. */
export const CRASH = 'hsmlab crashed'

/** Runtime errors quote the offending values, which may be secrets. */
export const withoutValues = (message: string): string => message.replace(/['"].*['"]/s, '"…"').slice(0, 200)

/** The name, message and stack frames of an exception, without the values that it quotes. */
export const stackOf = (cause: unknown): string => {
  if (!(cause instanceof Error)) return `a thrown ${typeof cause}`
  const { name, message, stack = '' } = cause
  const frames = stack.slice(stack.indexOf(message) + message.length).match(/^ +at .*$/gm) ?? []
  return [`${name}: ${withoutValues(message)}`, ...frames].join('\n')
}

/** Logs an unexpected exception with its stack. A test fails when it causes such a line. */
export const logBug = (logger: Logger, cause: unknown, fields: LogFields = {}): void =>
  logger.log('error', BUG, { ...fields, stack: stackOf(cause) })
