import * as E from 'fp-ts/lib/Either.js'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { LocalError } from '@hsmlab/operator-api'
import { inTurns } from './in-turns.ts'
import { connection } from './live.ts'
import { type Loadable, loadable } from './loadable.ts'
import { readClock } from './time.ts'

/** `answer` and `problem` always belong to the current request. Both are `undefined` until it completes. */
export type AnswerState<A> = Readonly<{
  answer: A | undefined
  problem: string | undefined
  state: Loadable<A>
  isReading: boolean
  /** When the current response was requested, in the machine's time. */
  readMicros: number | undefined
  askAgain: () => void
}>

type Last<A> = Readonly<{ question: string; round: number; readMicros: number; result: E.Either<LocalError, A> }>

/** Debounces requests while the slider of the time bar is dragged. */
const SETTLE_MILLIS = 200

/**
 * Fetches the response for `question`, which must identify everything that the heading above the response shows. It is fetched again when
 * `version` changes or the instance restarts. The previous response stays visible in the meantime.
 */
export const useAnswer = <A>(
  question: string,
  ask: (until: AbortSignal) => Promise<E.Either<LocalError, A>>,
  version: number | string = 0,
): AnswerState<A> => {
  const [round, setRound] = useState(0)
  const [last, setLast] = useState<Last<A> | undefined>(undefined)
  const newest = useRef(ask)
  newest.current = ask
  const refresh = useRef<(() => void) | undefined>(undefined)
  const isConnected = connection.value === 'live'
  useEffect(() => {
    if (!isConnected) return undefined
    const stale = new AbortController()
    const read = inTurns(async () => {
      if (stale.signal.aborted) return
      const readMicros = readClock()
      const result = await newest.current(stale.signal)
      if (!stale.signal.aborted) setLast({ question, round, readMicros, result })
    })
    const begin = (): void => {
      refresh.current = read
      read()
    }
    const timer = setTimeout(begin, last === undefined ? 0 : SETTLE_MILLIS)
    return () => {
      refresh.current = undefined
      clearTimeout(timer)
      stale.abort()
    }
  }, [question, round, isConnected])
  useEffect(() => refresh.current?.(), [version])
  const result = last?.question === question ? last.result : undefined
  const answer = result !== undefined && E.isRight(result) ? result.right : undefined
  const problem = result !== undefined && E.isLeft(result) ? result.left.message : undefined
  return {
    answer,
    problem,
    state: loadable(answer, problem),
    isReading: result === undefined || last?.round !== round,
    readMicros: result && last?.readMicros,
    askAgain: () => setRound(round + 1),
  }
}
