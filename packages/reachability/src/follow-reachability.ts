import * as E from 'fp-ts/lib/Either.js'
import type { HsmId } from '@hsmlab/domain'
import type { ClientPlace } from '@hsmlab/domain/cluster'
import { canonicalJson, fromBase64, parseJson, parseJsonBytes, toBase64, utf8Bytes } from '@hsmlab/event-sourcing'
import {
  dropCounter,
  type HasBus,
  type HasClock,
  type HasCryptoEngine,
  type HasLogger,
  type HasRandom,
  sleep,
  subject,
  type Unsubscribe,
} from '@hsmlab/ports'
import { subjects } from '@hsmlab/protocol'
import { ReachableHsms, type ReachableHsm, ReachAnswer, ReachQuestion, reachStatement } from './reach-messages.ts'
import { HOLD_MILLIS } from './serve-reachability.ts'

/** After this timeout the controller is assumed to have stopped, and the request is sent again for its successor. */
const ANSWER_MILLIS = 2 * HOLD_MILLIS
/** The delay after a request that failed or returned no change. */
const PAUSE_MILLIS = 50
const NONCE_SIZE = 16

export type FollowEnv = HasBus & HasClock & HasCryptoEngine & HasLogger & HasRandom

export type FollowOptions = Readonly<{
  place: ClientPlace
  /** Ed25519 public key of the controller, raw. */
  controllerKey: Uint8Array
}>

/**
 * Calls `changed` with the HSMs that a client at `place` can reach: after the controller's first response, and then on every change. While
 * the controller is unreachable, its last response stays in effect.
 */
export const followReachability = (
  { bus, clock, engine, logger, random }: FollowEnv,
  { place, controllerKey }: FollowOptions,
  changed: (hsms: ReadonlyArray<ReachableHsm>) => void,
): Unsubscribe => {
  const forged = dropCounter(logger, 'an answer about reachable HSMs was dropped: the controller did not sign it', {})
  let isClosed = false
  let known: ReadonlyArray<HsmId> | undefined

  const ask = async (): Promise<ReadonlyArray<ReachableHsm> | undefined> => {
    const nonce = toBase64(random.bytes(NONCE_SIZE))
    const asked = known === undefined ? { nonce, place } : { nonce, place, known }
    const question = utf8Bytes(canonicalJson(ReachQuestion.encode(asked)))
    const reply = await bus.request(subject(subjects.reach), question, ANSWER_MILLIS)()
    if (E.isLeft(reply)) return undefined
    const answer = ReachAnswer.decode(parseJsonBytes(reply.right))
    const isSigned =
      E.isRight(answer) &&
      engine.ed25519.verify(
        controllerKey,
        reachStatement(question, answer.right.document),
        fromBase64(answer.right.signature),
      )
    const reachable = ReachableHsms.decode(isSigned ? parseJson(answer.right.document) : undefined)
    if (E.isRight(reachable)) return reachable.right.hsms
    forged.add()
    return undefined
  }

  const follow = async (): Promise<void> => {
    while (!isClosed) {
      const hsms = await ask()
      if (isClosed) return
      const ids = hsms?.map(({ hsmId }) => hsmId)
      if (hsms === undefined || ids?.join() === known?.join()) await sleep(clock, PAUSE_MILLIS)
      else {
        known = ids
        logger.log('info', 'the HSMs that clients reach have changed', { subnetId: place.subnetId, hsms: hsms.length })
        changed(hsms)
      }
    }
  }
  void follow()

  return () => {
    isClosed = true
  }
}
