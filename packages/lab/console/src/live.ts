import * as E from 'fp-ts/lib/Either.js'
import { batch, computed, effect, signal } from '@preact/signals'
import {
  type FaultHistory,
  faultViewOf,
  type HsmStatus,
  type InstanceStatus,
  type LocalError,
  type RecordedFault,
} from '@hsmlab/operator-api'
import { type Call, SILENCE_MILLIS, SILENT, TOKEN_REFUSED } from './operator/http-calls.ts'
import { inTurns } from './in-turns.ts'
import { afterFailure, type Loadable, loadable, LOADING, valueOf } from './loadable.ts'
import { readClock, stoppedAt } from './time.ts'

/** The latest status of the instance. */
export const status = signal<InstanceStatus | undefined>(undefined)
export const connection = signal<'connecting' | 'live' | 'lost' | 'refused'>('connecting')

/** The current diagnosis, if it has found a cause. */
export const outage = computed(() => {
  const diagnosis = status.value?.diagnosis
  return connection.value === 'live' && diagnosis?.causes[0] !== undefined ? diagnosis : undefined
})

/** Whether the status lacks the programs and the traffic of a client proxy. */
export const isProxyUnchecked = computed(
  () => status.value?.unchecked?.some(({ service }) => service.startsWith('client-proxy')) === true,
)

export type SomeFault = RecordedFault & ReturnType<typeof faultViewOf>

/** The operator's log. */
export const faultHistory = signal<Loadable<FaultHistory>>(LOADING)
/** The faults to draw, both active and past. These lists are empty until `faultHistory` is loaded. */
export const faults = computed<ReadonlyArray<SomeFault>>(
  () => valueOf(faultHistory.value)?.faults.map((each) => ({ ...each, ...faultViewOf(each) })) ?? [],
)
export const outages = computed(() => valueOf(faultHistory.value)?.outages ?? [])
export const unobserved = computed(() => valueOf(faultHistory.value)?.unobserved ?? [])

const AGAIN_MILLIS = 1000

const see = (seen: InstanceStatus): void => {
  const before = status.peek()
  // A new start in the same process is a reset to a checkpoint, which discards records that this page has cached.
  if (before?.pid === seen.pid && before.startedAtMicros !== seen.startedAtMicros) location.reload()
  batch(() => {
    status.value = seen
    connection.value = 'live'
    stoppedAt.value = undefined
  })
}

const lose = ({ code }: LocalError): void =>
  batch(() => {
    connection.value = code === TOKEN_REFUSED ? 'refused' : 'lost'
    stoppedAt.value ??= readClock() - (code === SILENT ? SILENCE_MILLIS * 1000 : 0)
  })

/** Streams the status. Returns `undefined` when the tab is hidden. */
const watch = async (call: Call): Promise<LocalError | undefined> => {
  const hidden = new AbortController()
  const hide = (): void => hidden.abort()
  document.addEventListener('visibilitychange', hide)
  const ended = await call('watch', {}, see, hidden.signal)
  document.removeEventListener('visibilitychange', hide)
  return E.isLeft(ended) && !hidden.signal.aborted ? ended.left : undefined
}

const lookOnce = async (call: Call): Promise<LocalError | undefined> => {
  const seen = await call('status', { diagnose: true })
  if (E.isLeft(seen)) return seen.left
  see(seen.right)
  return undefined
}

/**
 * Follows the instance's status while the page is open, also across restarts. A hidden tab closes its connection, because a browser allows
 * only six connections per server across all tabs.
 */
export const follow = async (call: Call): Promise<never> => {
  for (;;) {
    const failure = await (document.hidden ? lookOnce(call) : watch(call))
    if (failure !== undefined) lose(failure)
    await new Promise((resolve) => setTimeout(resolve, AGAIN_MILLIS))
  }
}

/** Fetches the faults and outages whenever the status shows that they have changed. */
export const followFaults = (call: Call): void => {
  const list: () => void = inTurns(async () => {
    const answer = await call('faultHistory', {})
    if (E.isRight(answer)) faultHistory.value = loadable(answer.right)
    else {
      faultHistory.value = afterFailure(faultHistory.peek(), answer.left.message)
      setTimeout(list, AGAIN_MILLIS)
    }
  })
  const result = computed(() => {
    if (status.value === undefined || connection.value !== 'live') return undefined
    return `${status.value.startedAtMicros} ${status.value.operatorEvents}`
  })
  effect(() => {
    if (result.value !== undefined) list()
  })
}

/** The successful and failed calls to an HSM since its client proxy started. */
export const callsOf = ({ traffic }: HsmStatus): Readonly<{ done: number; failed: number }> => ({
  done: traffic?.latencies.reduce((sum, count) => sum + count, 0) ?? 0,
  failed: traffic?.failed ?? 0,
})
