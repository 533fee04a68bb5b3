import * as E from 'fp-ts/lib/Either.js'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { LocalError } from '@hsmlab/protocol/local'
import { inTurns } from './in-turns.ts'
import { connection } from './live.ts'

/** `answer` and `problem` always belong to the present question. Until one of them comes, both are `undefined`. */
export type Answered<A> = Readonly<{
  answer: A | undefined
  problem: string | undefined
  isReading: boolean
  askAgain: () => void
}>

type Last<A> = Readonly<{ question: string; round: number; result: E.Either<LocalError, A> }>

/** A dragged handle of the time bar must not ask for each of its moments. */
const SETTLE_MILLIS = 200

/**
 * The answer to `question`, which names all that the heading above the answer says. When `version` changes, and after a restart of
 * the product, it is asked again, and the last answer stays meanwhile.
 */
export const useAnswer = <A>(
  question: string,
  ask: (until: AbortSignal) => Promise<E.Either<LocalError, A>>,
  version: number | string = 0,
): Answered<A> => {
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
      const result = await newest.current(stale.signal)
      if (!stale.signal.aborted) setLast({ question, round, result })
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
  return {
    answer: result !== undefined && E.isRight(result) ? result.right : undefined,
    problem: result !== undefined && E.isLeft(result) ? result.left.message : undefined,
    isReading: result === undefined || last?.round !== round,
    askAgain: () => setRound(round + 1),
  }
}
