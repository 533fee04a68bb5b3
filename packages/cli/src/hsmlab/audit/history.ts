import { once } from 'node:events'
import * as E from 'fp-ts/lib/Either.js'
import { checkOutputs, type InstanceAddress, writeOutput } from '@hsmlab/adapter-node/local'
import {
  actionsCsv,
  bundleKeyHistory,
  clockNotes,
  failsView,
  keyHistory,
  type KeyHistory,
  lackTexts,
  type Period,
  resetNotes,
  userHistory,
  type UserHistory,
} from '@hsmlab/audit'
import { countText } from '@hsmlab/base'
import type { Problem } from '@hsmlab/operator-api'
import { EXIT, type ExitCode, type Outcome, commandResult } from '../outcome.ts'
import type { HsmlabIo } from '../program/context.ts'
import { whileReading } from './reading.ts'
import { historyJson, inChunks, keyHistoryText, userHistoryText } from './history-text.ts'
import { terminalText, writeText } from '../write-text.ts'

export type HistoryOptions = Period & Readonly<{ all?: true; csv?: true; json?: true }>

/** A damaged log fails the command, unless it belongs to an HSM that has left its cluster. Such a log is only reported. */
export const exitOfHistory = ({ broken }: Pick<KeyHistory, 'broken'>): ExitCode =>
  broken.some(failsView) ? EXIT.differs : EXIT.done

const scopeOf = (options: HistoryOptions) => ({
  ...options,
  isWhole: options.all ?? options.csv ?? options.json ?? false,
})

type ExitResult = Promise<E.Either<Problem, ExitCode>>

const printed = async (
  history: KeyHistory | UserHistory,
  options: HistoryOptions,
  { output, errors }: HsmlabIo,
): ExitResult => {
  const textsOf = (): Iterable<string> => {
    if (options.json === true) return historyJson(history)
    if (options.csv === true) return actionsCsv(history.lines, history)
    const isWhole = options.all === true
    return [
      terminalText(
        `${'keys' in history ? keyHistoryText(history, isWhole) : userHistoryText(history, isWhole)}\n`,
        output,
      ),
    ]
  }
  for (const chunk of inChunks(textsOf())) if (!output.write(chunk)) await once(output, 'drain')
  if (options.csv === true)
    for (const note of [
      ...clockNotes(history),
      ...resetNotes(history),
      ...(history.blindSpots ?? []),
      ...lackTexts(history),
    ])
      writeText(errors, `${note}\n`)
  return E.right(exitOfHistory(history))
}

/** Implements `hsmlab audit key`: prints the history of one key as text, CSV or JSON. */
export const auditKey = async (
  instance: InstanceAddress,
  name: string,
  options: HistoryOptions,
  io: HsmlabIo,
): ExitResult => {
  const history = await whileReading(io.errors, (progress) => keyHistory(instance, name, scopeOf(options), progress))
  return E.isLeft(history) ? history : printed(history.right, options, io)
}

/** Implements `hsmlab audit user`: prints the actions of one person as text, CSV or JSON. */
export const auditUser = async (
  instance: InstanceAddress,
  name: string,
  options: HistoryOptions,
  io: HsmlabIo,
): ExitResult => {
  const history = await whileReading(io.errors, (progress) => userHistory(instance, name, scopeOf(options), progress))
  return E.isLeft(history) ? history : printed(history.right, options, io)
}

/** Implements `hsmlab audit key --bundle`: writes a key's history and its proofs to a file. */
export const auditKeyBundle = (
  instance: InstanceAddress,
  name: string,
  period: Period,
  file: string,
  { errors }: HsmlabIo,
): Promise<Outcome> =>
  whileReading(errors, async (progress) => {
    const replaceable = await checkOutputs([[file, 'bundle']])
    if (E.isLeft(replaceable)) return E.left({ code: 'BundleUnwritten', message: replaceable.left })
    const bundle = await bundleKeyHistory(instance, name, period, progress)
    if (E.isLeft(bundle)) return bundle
    const { text, key, proofs, unproved, resets } = bundle.right
    const written = await writeOutput([file, 'bundle'], text)
    if (E.isLeft(written)) return E.left({ code: 'BundleUnwritten', message: written.left })
    const lines = [
      `Wrote ${file}: the history, with proofs of ${countText(proofs, 'record')}.`,
      `Whoever checks it needs this key from you, by another way than the file:\n  hsmlab audit check FILE --key ${key}`,
      ...resetNotes(bundle.right),
      ...lackTexts(bundle.right),
      ...unproved.map((why) => `NOT PROVED: ${why}`),
    ]
    const exit = unproved.length > 0 ? EXIT.differs : exitOfHistory(bundle.right)
    return E.right(
      commandResult({ bundle: file, key, proofs, unproved, ...(resets && { resets }) }, lines.join('\n'), exit),
    )
  })
