import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { systemErrorMessage } from '@hsmlab/adapter-node/local'
import { parseJson } from '@hsmlab/event-sourcing'
import type { Answer, HistoryReader } from '@hsmlab/operator'
import {
  type ControlMethods,
  type EventSink,
  HISTORY_METHODS,
  LocalError,
  type LocalHandlers,
} from '@hsmlab/protocol/local'
import { startHsmlab } from './start-hsmlab.ts'

/** One question is answered at a time, because each may take a processor and several hundred megabytes. */
const WAITING_MAX = 16
const ANSWER_MILLIS_MAX = 300_000
const COMPLAINT_LENGTH_MAX = 16_384

const Refused = t.type({ error: LocalError })

/** Gets what the command prints. */
type Output = EventSink<Readonly<{ text: string }>>

type Start = (words: ReadonlyArray<string>) => ChildProcess

const TOO_MANY = E.left({
  code: 'TooManyQuestions',
  message: `${WAITING_MAX} questions about the history wait already. Ask again when they are answered.`,
})

const notRead = (what: string): E.Either<LocalError, never> =>
  E.left({
    code: 'HistoryNotRead',
    message: `The process that reads the history ${what}. Ask in a terminal on the operator's host: hsmlab audit --help`,
  })

/** Node prints the source and the stack around the line that names the error. */
const causeIn = (complaint: string): string => {
  const lines = complaint.split('\n').filter((line) => line.trim() !== '')
  const line = lines.find((each) => /^(?:\w*Error\b|FATAL ERROR|hsmlab:)/.test(each)) ?? lines.at(-1)
  return line === undefined ? '' : `: ${line.trim().slice(0, 500).replace(/\.$/, '')}`
}

/** Right: the command has printed an answer or a refusal. Rejects if it cannot start. */
const watch = async (child: ChildProcess, { emit, onGone }: Output): Answer<object> => {
  let [complaint, hasPrinted, isLate] = ['', false, false]
  onGone(() => void child.kill('SIGKILL'))
  const late = setTimeout(() => (isLate = child.kill('SIGKILL')), ANSWER_MILLIS_MAX)
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    if (complaint.length < COMPLAINT_LENGTH_MAX) complaint += text
  })
  const passOn = async (): Promise<void> => {
    for await (const text of child.stdout?.setEncoding('utf8') ?? []) {
      hasPrinted = true
      await emit({ text: text as string })
    }
  }
  try {
    await Promise.all([once(child, 'close'), passOn()])
  } finally {
    clearTimeout(late)
  }
  if (isLate) return notRead(`was stopped after ${ANSWER_MILLIS_MAX / 60_000} minutes`)
  const { signalCode, exitCode } = child
  if (hasPrinted && signalCode === null) return E.right({})
  const why = signalCode === 'SIGKILL' ? ', perhaps for lack of memory' : causeIn(complaint)
  return notRead(`ended with ${signalCode ?? `exit code ${exitCode}`}${why}`)
}

/**
 * Reads and signs the history of a data folder in a process of its own: seconds of work here would hold up every call of the
 * product.
 */
export const historyReader = (
  root: string,
  start: Start = startHsmlab,
): Readonly<{ history: HistoryReader }> & Pick<LocalHandlers<ControlMethods>, 'sign'> => {
  let last: Promise<unknown> = Promise.resolve()
  let waiting = 0

  const ask = async (method: string, params: object, output: Output): Answer<object> => {
    if (waiting >= WAITING_MAX) return TOO_MANY
    let isGone = false
    output.onGone(() => (isGone = true))
    const words = ['audit', 'answer', method, JSON.stringify(params), '--data', root, '--json']
    waiting += 1
    const answered = last
      .then(() => (isGone ? notRead('is not needed any more') : watch(start(words), output)))
      .catch((cause: unknown) => notRead(`cannot start: ${systemErrorMessage(cause)}`))
    last = answered
    return answered.finally(() => (waiting -= 1))
  }

  return {
    history: async (method, params, onGone) => {
      const texts: string[] = []
      const ended = await ask(method, params, { onGone, emit: async ({ text }) => texts.push(text) > 0 })
      if (E.isLeft(ended)) return ended
      const printed = parseJson(texts.join(''))
      if (Refused.is(printed)) return E.left(printed.error)
      return HISTORY_METHODS[method].result.is(printed) ? E.right(printed) : notRead('printed no whole answer')
    },
    sign: ({ question }, output) => ask('sign', question, output),
  }
}
