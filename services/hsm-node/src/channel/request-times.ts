import type { Clock } from '@hsmlab/ports'
import { encodeRequestTimes, type RequestTimes, type SessionRequest, TIMES_ROW_OPERATION } from '@hsmlab/protocol'
import type { ProxyChannel } from './proxy-channel.ts'

/** The timestamps of a request, filled in while the HSM processes it. 0 means that the stage has not been reached. */
export type RunningTimes = { -readonly [Name in keyof RequestTimes]: number }

/** `times` is set if the client has requested the timestamps of this request. */
export type TimedRequest = SessionRequest & Readonly<{ times?: RunningTimes }>

/** The timestamps of the request whose handler is running, until the handler's first `await`. */
export type AtWork = { times: RunningTimes | undefined }

export const isTimesRow = ({ requestId, operation }: SessionRequest): boolean =>
  requestId === 0 && operation === TIMES_ROW_OPERATION

/** Starts timing a request. `receivedAt` is the arrival time of its frame, in monotonic milliseconds. */
export const startTiming = (
  { timed: running }: ProxyChannel,
  request: SessionRequest,
  receivedAt: number,
  openedAt: number,
): TimedRequest => {
  const times = { receivedAt, openedAt, workingAt: 0, workedAt: 0, answeredAt: 0, sentAt: 0 }
  running.set(request.requestId, times)
  return { ...request, times }
}

/** Times the computation with a key. */
export const timeWork = <A>(clock: Clock, times: RunningTimes, work: () => A | Promise<A>): A | Promise<A> => {
  times.workingAt = clock.monotonicMillis()
  const result = work()
  const ended = (): void => {
    times.workedAt = clock.monotonicMillis()
  }
  if (result instanceof Promise) result.then(ended, ended)
  else ended()
  return result
}

export const noteAnswered = ({ timed: running }: ProxyChannel, requestId: number, clock: Clock): void => {
  const times = running.get(requestId)
  if (times !== undefined) times.answeredAt = clock.monotonicMillis()
}

/** Queues the timestamps of the replies that have just been encrypted for the next frame. */
export const queueTimes = ({ timed: running, replies }: ProxyChannel, clock: Clock): void => {
  for (const [requestId, times] of running) {
    const { answeredAt } = times
    if (answeredAt === 0) continue
    running.delete(requestId)
    const work = times.workedAt === 0 ? { workingAt: answeredAt, workedAt: answeredAt } : {}
    const body = encodeRequestTimes(requestId, { ...times, ...work, sentAt: clock.monotonicMillis() })
    replies.push({ requestId: 0, ckr: TIMES_ROW_OPERATION, hsmReturn: 0, body })
  }
}
