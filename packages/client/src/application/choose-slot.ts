import { CALLS_IN_FRAME_MAX, CALLS_OF_LOOP } from '../limits.ts'
import type { ApplicationState, Link, SessionSlot } from '../state.ts'
import { isReady } from './slots.ts'

const fits = ({ link }: SessionSlot, holders: ReadonlyArray<Link> | undefined, tried: ReadonlyArray<Link>): boolean =>
  link.serving && (holders === undefined || holders.includes(link)) && !tried.includes(link)

/**
 * The HSM with the fewest outstanding requests, in turn where these are equal. It must accept requests, hold the key
 * (`holders`; undefined: any HSM) and not be in `tried`. The HSM with a quorum approval comes first.
 */
export const chooseSlot = (
  application: ApplicationState,
  holders: ReadonlyArray<Link> | undefined,
  tried: ReadonlyArray<Link>,
): SessionSlot | undefined => {
  const { slots, approvedOn } = application
  if (approvedOn !== undefined && isReady(application, approvedOn) && fits(approvedOn, holders, tried)) {
    return approvedOn
  }
  const first = application.turn++
  let best: SessionSlot | undefined
  let bestLoad = Infinity
  for (let i = 0; i < slots.length; i += 1) {
    const slot = slots[(first + i) % slots.length]
    if (slot === undefined || !isReady(application, slot)) continue
    const { link } = slot
    if (!link.serving || link.pending.size >= bestLoad) continue
    if (holders !== undefined && !holders.includes(link)) continue
    if (tried.length > 0 && tried.includes(link)) continue
    best = slot
    bestLoad = link.pending.size
  }
  return best
}

/**
 * The same for a short call. Over a network a frame costs more than a P-256 signature, so the call joins a frame of calls that
 * has not left yet. The next frame goes to the HSM with the fewest outstanding requests again.
 */
export const chooseSlotForCall: typeof chooseSlot = (application, holders, tried) => {
  if (application.cluster.env.bus.afterInput === undefined || application.approvedOn !== undefined) {
    return chooseSlot(application, holders, tried)
  }
  const hasRoom = ({ outbox }: Link): boolean => outbox[0]?._tag === 'call' && outbox.length < CALLS_IN_FRAME_MAX
  const filling = application.slots.find(
    (slot) => hasRoom(slot.link) && isReady(application, slot) && fits(slot, holders, tried),
  )
  if (filling !== undefined) return filling
  // The process of the last call is still in the processor's caches. So a loop of calls takes turns by ticks.
  const { cluster, calls, turnedAt } = application
  if (turnedAt === cluster.now && calls.done >= CALLS_OF_LOOP) application.turn -= 1
  application.turnedAt = cluster.now
  return chooseSlot(application, holders, tried)
}
