import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { MEMORY_ENVIRONMENT, systemErrorMessage } from '@hsmlab/adapter-node/local'
import { mutex, parseJson } from '@hsmlab/base'
import type { HistoryReader } from '@hsmlab/operator'
import {
  type CallResult,
  type ControlMethods,
  type EventSink,
  HISTORY_METHODS,
  LocalError,
  type LocalHandlers,
} from '@hsmlab/operator-api'
import { bundledProgram } from '../bundled-program.ts'
import { type HistoryCrash, type HistoryRequest, isUrgent } from '../history/messages.ts'

/** Requests run one at a time, because each may take a processor and several hundred megabytes. */
const WAITING_MAX = 16
const ANSWER_MILLIS_MAX = 300_000
const CRASH_LENGTH_MAX = 500

const Refused = t.type({ error: LocalError })

/** Receives the output of the process. */
type Output = EventSink<Readonly<{ text: string }>>

const startProcess = (): ChildProcess =>
  spawn(process.execPath, [bundledProgram('history-reader')], {
    env: { ...MEMORY_ENVIRONMENT, ...process.env },
    stdio: ['ignore', 'pipe', 'ignore', 'ipc'],
    windowsHide: true,
  })

const TOO_MANY = E.left({
  code: 'TooManyQuestions',
  message: `${WAITING_MAX} questions about the history wait already. Ask again when they are answered.`,
})

const notRead = (what: string): E.Either<LocalError, never> =>
  E.left({
    code: 'HistoryNotRead',
    message: `The process that reads the history ${what}. Ask in a terminal on the operator's host: hsmlab audit --help`,
  })

/** Right: the process has printed a result or an error. Rejects if it cannot start. */
const watch = async (child: ChildProcess, request: HistoryRequest, { emit, onGone }: Output): CallResult<object> => {
  let [cause, hasPrinted, isLate] = ['', false, false]
  onGone(() => void child.kill('SIGKILL'))
  const late = setTimeout(() => (isLate = child.kill('SIGKILL')), ANSWER_MILLIS_MAX)
  child.once(
    'message',
    ({ crash }: HistoryCrash) => (cause = `: ${crash.slice(0, CRASH_LENGTH_MAX).replace(/\.$/, '')}`),
  )
  // If the request cannot be sent, the exit of the process reports why.
  child.once('spawn', () => child.send(request, () => undefined))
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
  // The kernel kills a process that exhausts the memory, and V8 aborts one that exhausts its heap.
  const why = signalCode === 'SIGKILL' || signalCode === 'SIGABRT' ? ', perhaps for lack of memory' : cause
  return notRead(`ended with ${signalCode ?? `exit code ${exitCode}`}${why}`)
}

/**
 * Reads and signs the history of a data folder in a separate process. The work takes seconds, and would block all other calls of
 * the instance.
 */
export const historyReader = (
  root: string,
  start: () => ChildProcess = startProcess,
): Readonly<{ history: HistoryReader }> & Pick<LocalHandlers<ControlMethods>, 'sign'> => {
  const inTurn = mutex()
  let waiting = 0

  const ask = async (method: HistoryRequest['method'], params: object, output: Output): CallResult<object> => {
    if (waiting >= WAITING_MAX) return TOO_MANY
    let isGone = false
    output.onGone(() => (isGone = true))
    const request = { dataDirectory: root, method, params }
    waiting += 1
    const read = async () => (isGone ? notRead('is not needed any more') : watch(start(), request, output))
    return (isUrgent(method) ? read() : inTurn(read))
      .catch((cause: unknown) => notRead(`cannot start: ${systemErrorMessage(cause)}`))
      .finally(() => (waiting -= 1))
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
