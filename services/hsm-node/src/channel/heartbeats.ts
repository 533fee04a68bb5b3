import type { Clock } from '@hsmlab/ports'
import { type Beat, decodeBeat, encodeBeat } from '@hsmlab/protocol'
import type { ProxyChannel } from './proxy-channel.ts'

const BEAT_MILLIS = 50
/** The interval of checks for time-outs while no proxy needs heartbeats. */
const IDLE_CHECK_MILLIS = 5000
/**
 * The HSM stops its heartbeats to a proxy that has been silent this long. The proxy may still receive them although its requests are lost.
 */
export const UNHEARD_MILLIS = 2200
/** The HSM closes the sessions of a proxy after this silence. */
export const PROXY_TIMEOUT_MILLIS = 60_000
/** The first frame must follow a handshake within this time. Anybody can send a handshake or replay one. */
export const PROOF_MILLIS = 5000

type Channels = Readonly<{
  all: () => Iterable<ProxyChannel>
  beat: () => Beat
  flush: (channel: ProxyChannel) => void
  drop: (channel: ProxyChannel) => void
}>

export interface Heartbeats {
  /** Handles the body of a proxy's heartbeat. */
  readonly take: (from: ProxyChannel, body: Uint8Array) => void
  /** Call it after each handshake and frame of a channel. */
  readonly resume: (channel: ProxyChannel) => void
  /** Sends a heartbeat to the idle proxies, which would otherwise learn of a change only at their own next heartbeat. */
  readonly announce: () => void
  readonly stop: () => void
}

/**
 * Sends heartbeats, and drops the channels of silent proxies. A proxy without programs marks its own heartbeats as idle. It then gets only
 * one reply to each of them.
 */
export const startHeartbeats = (clock: Clock, { all, beat, flush, drop }: Channels): Heartbeats => {
  let isSlow = false

  const send = (to: ProxyChannel, body = encodeBeat(beat())): void => {
    to.replies.push({ requestId: 0, ckr: 0, hsmReturn: 0, body })
    flush(to)
  }

  const tick = (): void => {
    const now = clock.monotonicMillis()
    const body = encodeBeat(beat())
    let isNeeded = false
    for (const each of all()) {
      const silence = now - each.lastHeard
      if (silence > (each.proven ? PROXY_TIMEOUT_MILLIS : PROOF_MILLIS)) drop(each)
      else if (!each.isIdle) {
        isNeeded = true
        if (each.proven && silence <= UNHEARD_MILLIS) send(each, body)
      }
    }
    isSlow = !isNeeded
    cancel = clock.after(isSlow ? IDLE_CHECK_MILLIS : BEAT_MILLIS, tick)
  }
  let cancel = clock.after(BEAT_MILLIS, tick)

  return {
    take: (from, body) => {
      const wasIdle = from.isIdle
      from.isIdle = decodeBeat(body)?.serving === false
      if (wasIdle || from.isIdle) send(from)
    },
    resume: ({ isIdle }) => {
      if (!isSlow || isIdle) return
      isSlow = false
      cancel()
      cancel = clock.after(BEAT_MILLIS / 2, tick)
    },
    announce: () => {
      for (const each of all()) if (each.isIdle) send(each)
    },
    stop: () => cancel(),
  }
}
