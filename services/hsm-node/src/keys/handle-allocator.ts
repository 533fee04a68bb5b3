import * as E from 'fp-ts/lib/Either.js'
import type { HsmState } from '@hsmlab/domain/hsm'
import { type KeyHandle, LANE_SIZE } from '@hsmlab/domain'
import { type Rejection, refuse } from '@hsmlab/pkcs11'
import { replaceHsmHint } from '@hsmlab/protocol'
import type { HsmLog } from '../log/hsm-log.ts'
import { busy } from '../operations/reply.ts'

/** The log reserves handles in blocks of this size, so no handle is ever used twice. */
const BLOCK = 256

export interface HandleAllocator {
  /**
   * Allocates `count` consecutive handles, and returns the first. Fails if the HSM has used all of its handles, or if its log refuses
   * events.
   */
  readonly take: (count: 1 | 2) => E.Either<Rejection, KeyHandle>
}

const LANE_SPENT =
  'The HSM has used all of its 16.7 million key handles. Each new token key or session key takes one for good.'
const NOT_NOW = busy('The HSM can reserve no key handles now.')

/**
 * Allocates handles of the form (lane << 24) | counter, for token and session keys. A pair gets H and H + 1. A reservation need not be
 * durable before its handle is used: the key's creation event follows it in the same log, and a session key is lost in any crash.
 */
export const handleAllocator = (log: HsmLog): HandleAllocator => {
  const state: HsmState = log.state
  let next = state.reservedUpTo
  // An HSM that was restored from an older copy has forgotten reservations. It gets the keys of those handles back from its peers.
  const isKnown = (handle: number): boolean =>
    [state.keys, state.certificates, state.tombstones].some((known) => known.has(handle as KeyHandle))
  return {
    take: (count) => {
      if (state.identity === undefined) return NOT_NOW
      const { lane, hsmId } = state.identity
      while (isKnown(lane * LANE_SIZE + next) || isKnown(lane * LANE_SIZE + next + count - 1)) next += 1
      if (next + count > LANE_SIZE) return refuse('CKR_DEVICE_MEMORY', LANE_SPENT, replaceHsmHint(hsmId))
      if (next + count > state.reservedUpTo) {
        const upTo = Math.min(Math.max(state.reservedUpTo, next) + BLOCK, LANE_SIZE)
        // An unreserved handle would be given a second time after the next start.
        if (log.append([{ type: 'HandlesReserved', upTo }])._tag !== 'Taken') return NOT_NOW
      }
      const handle = lane * LANE_SIZE + next
      next += count
      return E.right(handle as KeyHandle)
    },
  }
}
