import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { canonicalJson, decodeJson, fromBase64, parseJsonBytes, toBase64, utf8Bytes } from '@hsmlab/base'
import type { HsmId } from '@hsmlab/domain'
import type { ClientPlace } from '@hsmlab/domain/cluster'
import {
  dropCounter,
  type HasBus,
  type HasClock,
  type HasCryptoEngine,
  type HasLastKnown,
  type HasLogger,
  type HasRandom,
  type LastKnown,
  LONG_POLL_MILLIS,
  sleep,
  subject,
  type Unsubscribe,
} from '@hsmlab/ports'
import { subjects } from '@hsmlab/protocol'
import { ReachableHsms, type ReachableHsm, ReachAnswer, ReachQuestion, reachStatement } from './reach-messages.ts'

/** After this timeout the controller is assumed to have stopped, and the request is sent again for its successor. */
const ANSWER_MILLIS = 2 * LONG_POLL_MILLIS
/** The first request is not held. After this time, the stored response applies. */
const FIRST_ANSWER_MILLIS = 1000
/** The delay after a request that failed or returned no change. */
const PAUSE_MILLIS = 50
const NONCE_SIZE = 16

export type FollowEnv = HasBus & HasClock & HasCryptoEngine & HasLastKnown & HasLogger & HasRandom

export type FollowOptions = Readonly<{
  place: ClientPlace
  /** Ed25519 public key of the controller, raw. */
  controllerKey: Uint8Array
}>

/** A response with its request, because the controller's signature covers both. */
const Exchange = t.strict({ question: t.string, answer: ReachAnswer })
type Exchange = t.TypeOf<typeof Exchange>
type VerifiedExchange = Exchange & Readonly<{ hsms: ReadonlyArray<ReachableHsm> }>

const STORED_PREFIX = 'routes '

const storedName = ({ subnetId, address, account, groups }: ClientPlace): string =>
  STORED_PREFIX + [subnetId, address, account, ...groups].join()

/** Removes the stored responses for all other network locations. Nobody follows those, so they would become outdated. */
export const forgetRoutesExcept = (lastKnown: LastKnown, places: ReadonlyArray<ClientPlace>): void => {
  const kept = new Set(places.map(storedName))
  for (const name of lastKnown.keys()) if (name.startsWith(STORED_PREFIX) && !kept.has(name)) lastKnown.delete(name)
}

/** Returns `undefined` unless the controller has signed this response for this network location. */
const verified = (
  { engine }: FollowEnv,
  { place, controllerKey }: FollowOptions,
  { question, answer }: Exchange,
): VerifiedExchange | undefined => {
  const statement = reachStatement(utf8Bytes(question), answer.document)
  if (!engine.ed25519.verify(controllerKey, statement, fromBase64(answer.signature))) return undefined
  const [asked, reachable] = [decodeJson(ReachQuestion, question), decodeJson(ReachableHsms, answer.document)]
  if (asked === undefined || storedName(asked.place) !== storedName(place)) return undefined
  return reachable && { question, answer, hsms: reachable.hsms }
}

/**
 * Calls `changed` with the HSMs that a client at `place` can reach: after the first request to the controller, and then on every change.
 * While the controller is unreachable, its last response stays in effect, also after a restart. Without one, no HSM is reachable.
 */
export const followReachability = (
  env: FollowEnv,
  options: FollowOptions,
  changed: (hsms: ReadonlyArray<ReachableHsm>) => void,
): Unsubscribe => {
  const { bus, clock, lastKnown, logger, random } = env
  const { place } = options
  const forged = dropCounter(logger, 'an answer about reachable HSMs was dropped: the controller did not sign it', {})
  const stored = decodeJson(Exchange, lastKnown.get(storedName(place)) ?? '')
  let last = stored && verified(env, options, stored)
  let isClosed = false
  let known: ReadonlyArray<HsmId> | undefined

  const ask = async (): Promise<VerifiedExchange | undefined> => {
    const nonce = toBase64(random.bytes(NONCE_SIZE))
    const question = canonicalJson(ReachQuestion.encode({ nonce, place, ...(known && { known }) }))
    const millis = known === undefined ? FIRST_ANSWER_MILLIS : ANSWER_MILLIS
    const reply = await bus.request(subject(subjects.reach), utf8Bytes(question), millis)
    if (E.isLeft(reply)) return undefined
    const answer = ReachAnswer.decode(parseJsonBytes(reply.right))
    const exchange = E.isRight(answer) ? verified(env, options, { question, answer: answer.right }) : undefined
    if (exchange === undefined) forged.add()
    return exchange
  }

  const follow = async (): Promise<void> => {
    while (!isClosed) {
      const fresh = await ask()
      if (isClosed) return
      if (fresh !== undefined && fresh.answer.document !== last?.answer.document) {
        lastKnown.set(storedName(place), JSON.stringify(Exchange.encode(fresh)))
        last = fresh
      }
      const hsms = last?.hsms ?? []
      const ids = hsms.map(({ hsmId }) => hsmId)
      if (ids.join() === known?.join()) await sleep(clock, PAUSE_MILLIS)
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
