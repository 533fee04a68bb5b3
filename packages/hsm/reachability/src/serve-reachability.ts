import * as E from 'fp-ts/lib/Either.js'
import { canonicalJson, parseJsonBytes, toBase64, utf8Bytes } from '@hsmlab/base'
import type { HsmId } from '@hsmlab/domain'
import type { ClientPlace } from '@hsmlab/domain/cluster'
import { type HasBus, type HasClock, type HasCryptoEngine, longPolls, subject, type Unsubscribe } from '@hsmlab/ports'
import { subjects } from '@hsmlab/protocol'
import { ReachableHsms, type ReachableHsm, ReachAnswer, ReachQuestion, reachStatement } from './reach-messages.ts'

const NOTHING = new Uint8Array(0)

export type ReachabilitySource = Readonly<{
  /** Ed25519 private key of the controller, raw. */
  signingKey: Uint8Array
  reachableFrom: (place: ClientPlace) => ReadonlyArray<ReachableHsm>
  /** Called whenever a network or a cluster may have changed. */
  onChange: (listener: () => void) => Unsubscribe
}>

const isSame = (hsms: ReadonlyArray<ReachableHsm>, known: ReadonlyArray<HsmId>): boolean =>
  hsms.length === known.length && hsms.every(({ hsmId }) => known.includes(hsmId))

/**
 * Reports to clients which HSMs they can reach, by long polling: a client sends a new request after each response, and the controller holds
 * it until the response changes. Clients see changes immediately, and the controller stores nothing about them.
 */
export const serveReachability = (
  { bus, clock, engine }: HasBus & HasClock & HasCryptoEngine,
  { signingKey, reachableFrom, onChange }: ReachabilitySource,
): Unsubscribe => {
  const polls = longPolls(clock)

  const answer = async (question: Uint8Array): Promise<Uint8Array> => {
    const asked = ReachQuestion.decode(parseJsonBytes(question))
    if (E.isLeft(asked)) return NOTHING
    const { place, known } = asked.right
    await polls.holdWhile(() => known !== undefined && isSame(reachableFrom(place), known))
    const document = canonicalJson(ReachableHsms.encode({ hsms: reachableFrom(place) }))
    const signature = toBase64(engine.ed25519.sign(signingKey, reachStatement(question, document)))
    return utf8Bytes(canonicalJson(ReachAnswer.encode({ document, signature })))
  }

  const ends = [onChange(polls.check), bus.serve(subject(subjects.reach), answer)]
  return () => {
    for (const end of ends) end()
    polls.close()
  }
}
