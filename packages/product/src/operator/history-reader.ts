import { once } from 'node:events'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { parseJson } from '@hsmlab/event-sourcing'
import type { HistoryReader } from '@hsmlab/operator'
import { HISTORY_METHODS, LocalError } from '@hsmlab/protocol/local'
import { outputOf, startHsmlab } from './start-hsmlab.ts'

/** One question is answered at a time, because each may take a processor and several hundred megabytes. */
const WAITING_MAX = 16
const ANSWER_MILLIS_MAX = 300_000

const Refused = t.type({ error: LocalError })

const TOO_MANY = E.left({
  code: 'TooManyQuestions',
  message: `${WAITING_MAX} questions about the history wait already. Ask again when they are answered.`,
})

const NO_ANSWER = E.left({
  code: 'HistoryNotRead',
  message: 'The process that reads the history ended without an answer. Ask in a terminal: hsmlab audit --help',
})

/** What the command printed, if anything. */
const printedBy = async (words: ReadonlyArray<string>, gone: AbortSignal): Promise<unknown> => {
  if (gone.aborted) return undefined
  const child = startHsmlab(words)
  const stop = (): void => void child.kill('SIGKILL')
  gone.addEventListener('abort', stop)
  const late = setTimeout(stop, ANSWER_MILLIS_MAX)
  child.stderr?.resume()
  try {
    const [output] = await Promise.all([outputOf(child), once(child, 'exit')])
    return parseJson(output)
  } finally {
    clearTimeout(late)
  }
}

/** Reads the history of a data folder in a process of its own: seconds of work here would hold up every call of the product. */
export const historyReader = (root: string): HistoryReader => {
  let last: Promise<unknown> = Promise.resolve()
  let waiting = 0
  return async (method, params, onGone) => {
    if (waiting >= WAITING_MAX) return TOO_MANY
    const gone = new AbortController()
    onGone(() => gone.abort())
    const words = ['audit', 'answer', method, JSON.stringify(params), '--data', root, '--json']
    waiting += 1
    last = last.then(() => printedBy(words, gone.signal)).catch(() => undefined)
    const printed = await last
    waiting -= 1
    if (Refused.is(printed)) return E.left(printed.error)
    return HISTORY_METHODS[method].result.is(printed) ? E.right(printed) : NO_ANSWER
  }
}
