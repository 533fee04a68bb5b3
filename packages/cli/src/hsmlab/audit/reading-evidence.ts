import type { Command } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { CommandRefused } from '../program/command-refused.ts'
import type { Common, Context } from '../program/context.ts'

const READERS: ReadonlySet<string> = new Set(['audit', 'events', 'replay', 'backup list', 'backup show'])

const isUnderReader = (command: Command): boolean =>
  command.parent?.parent
    ? READERS.has(`${command.parent.name()} ${command.name()}`) || isUnderReader(command.parent)
    : READERS.has(command.name())

const dataOption = ({ options }: Command) => options.find(({ long }) => long === '--data')

/** `audit tail` needs a running instance. */
export const takesSavedState = (command: Command): boolean =>
  isUnderReader(command) && dataOption(command) !== undefined && command.name() !== 'tail'

/** Whether the command must leave its data folder unchanged. Without `--out`, `audit checkpoint` exports the logs into that folder. */
export const readsEvidence = (command: Command): boolean =>
  isUnderReader(command) && (command.name() !== 'checkpoint' || command.getOptionValue('out') !== undefined)

/** Mentions saved states in the help of the commands under `parent` that accept them. */
export const describeSavedStates = (parent: Command): void => {
  const option = takesSavedState(parent) ? dataOption(parent) : undefined
  if (option !== undefined)
    option.description = option.description.replace(' [', ', a saved state, or a Compose backup [')
  parent.commands.forEach(describeSavedStates)
}

/** The context for the commands that read logs. If their data needs a temporary copy, `instance` returns that copy during the action. */
export const readingEvidence = (program: Command, context: Context): Context => {
  let copy: Readonly<{ path: string; remove: () => void }> | undefined
  program
    .hook('preAction', async (_program, command) => {
      const source = takesSavedState(command) ? context.instance(command.opts<Common>()) : undefined
      if (typeof source !== 'string') return
      const { outputProblem, readableCopy } = await import('./readable-copy.ts')
      const { out, bundle: output = out } = command.opts<Partial<Record<'out' | 'bundle', string>>>()
      const problem = output === undefined ? undefined : outputProblem(source, output)
      if (problem !== undefined) throw new CommandRefused(problem)
      const copied = await readableCopy(source)
      if (E.isLeft(copied)) throw new CommandRefused(copied.left)
      copy = copied.right
    })
    .hook('postAction', () => copy?.remove())
  return { ...context, instance: (options) => copy?.path ?? context.instance(options) }
}
