import * as E from 'fp-ts/lib/Either.js'
import { useEffect, useState } from 'preact/hooks'
import type { LocalError } from '@hsmlab/protocol/local'
import { connection } from './live.ts'

/** While `isReading`, `answer` and `problem` are those of the question before. */
export type SlowAnswer<A> = Readonly<{
  answer: A | undefined
  problem: string | undefined
  isReading: boolean
  askAgain: () => void
}>

/** A dragged handle of the time bar must not ask for each of its moments. */
const SETTLE_MILLIS = 200

/** The answer to a question that reads all logs. It is asked again when `question` changes, and after a restart of the product. */
export const useSlowAnswer = <A>(
  question: string,
  ask: (until: AbortSignal) => Promise<E.Either<LocalError, A>>,
): SlowAnswer<A> => {
  const [round, setRound] = useState(0)
  const [last, setLast] = useState<Readonly<{ asked: string; told: E.Either<LocalError, A> }> | undefined>(undefined)
  const isConnected = connection.value === 'live'
  const asked = `${round} ${question}`
  useEffect(() => {
    if (!isConnected) return undefined
    const stale = new AbortController()
    const read = async (): Promise<void> => {
      const told = await ask(stale.signal)
      if (!stale.signal.aborted) setLast({ asked, told })
    }
    const timer = setTimeout(() => void read(), last === undefined ? 0 : SETTLE_MILLIS)
    return () => {
      clearTimeout(timer)
      stale.abort()
    }
  }, [asked, isConnected])
  const { told } = last ?? {}
  return {
    answer: told !== undefined && E.isRight(told) ? told.right : undefined,
    problem: told !== undefined && E.isLeft(told) ? told.left.message : undefined,
    isReading: last?.asked !== asked,
    askAgain: () => setRound(round + 1),
  }
}
