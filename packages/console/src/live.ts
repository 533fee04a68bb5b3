import * as E from 'fp-ts/lib/Either.js'
import { batch, computed, effect, signal } from '@preact/signals'
import type { ActiveFault, EndedFault, HsmStatus, LocalError, ProductStatus } from '@hsmlab/protocol/local'
import { type Call, TOKEN_REFUSED } from './operator/http-calls.ts'
import { inTurns } from './in-turns.ts'

/** What the product last said of itself. */
export const status = signal<ProductStatus | undefined>(undefined)
export const connection = signal<'connecting' | 'live' | 'lost' | 'refused'>('connecting')

export type SomeFault = ActiveFault & Partial<EndedFault>

/** Faults on purpose, running and over, in the order in which they began. */
export const faults = signal<ReadonlyArray<SomeFault>>([])

const AGAIN_MILLIS = 1000

const see = (seen: ProductStatus): void =>
  batch(() => {
    status.value = seen
    connection.value = 'live'
  })

/** Watches until the tab is hidden. `undefined`: it was hidden. */
const watch = async (call: Call): Promise<LocalError | undefined> => {
  const hidden = new AbortController()
  const hide = (): void => hidden.abort()
  document.addEventListener('visibilitychange', hide)
  const ended = await call('watch', {}, see, hidden.signal)
  document.removeEventListener('visibilitychange', hide)
  return E.isLeft(ended) && !hidden.signal.aborted ? ended.left : undefined
}

const lookOnce = async (call: Call): Promise<LocalError | undefined> => {
  const seen = await call('status', {})
  if (E.isLeft(seen)) return seen.left
  see(seen.right)
  return undefined
}

/**
 * Follows the product for as long as the page is open, over its restarts too. A hidden tab keeps no connection: a browser has only
 * six for all tabs of a server.
 */
export const follow = async (call: Call): Promise<never> => {
  for (;;) {
    const failure = await (document.hidden ? lookOnce(call) : watch(call))
    if (failure !== undefined) connection.value = failure.code === TOKEN_REFUSED ? 'refused' : 'lost'
    await new Promise((resolve) => setTimeout(resolve, AGAIN_MILLIS))
  }
}

/** Asks for the faults whenever the status tells of other ones. */
export const followFaults = (call: Call): void => {
  const list = inTurns(async () => {
    const answer = await call('chaosList', {})
    if (E.isRight(answer)) faults.value = [...answer.right.ended, ...answer.right.active]
  })
  const result = computed(() => {
    if (status.value === undefined || connection.value !== 'live') return undefined
    const { startedAtMicros, lastEndedFault, faults: running } = status.value
    return [startedAtMicros, lastEndedFault, ...running.map(({ id, untilMicros }) => `${id} ${untilMicros}`)].join()
  })
  effect(() => {
    if (result.value !== undefined) list()
  })
}

/** Answered and unanswered calls of an HSM since its client proxy started. */
export const callsOf = ({ traffic }: HsmStatus): Readonly<{ done: number; failed: number }> => ({
  done: traffic?.latencies.reduce((sum, count) => sum + count, 0) ?? 0,
  failed: traffic?.failed ?? 0,
})
