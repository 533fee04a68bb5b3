import * as E from 'fp-ts/lib/Either.js'
import { equalBytes, fromBase64 } from '@hsmlab/base'
import type { HsmId } from '@hsmlab/domain'
import { type Bus, subject } from '@hsmlab/ports'
import {
  decodeLogRun,
  encodeLogRequest,
  LOG_NONCE_SIZE,
  logAnswerStatement,
  type LogHead,
  type Member,
  subjects,
} from '@hsmlab/protocol'
import type { HsmEnv } from '../device/hsm-env.ts'

const ANSWER_MILLIS = 1000
/** The request asks for no records, only for the head. */
const FROM_THE_END = Number.MAX_SAFE_INTEGER

type Needs = Pick<HsmEnv, 'engine' | 'logger' | 'random'>

/** Tracks the signed heads of the peers' logs, which must never move backwards. */
export interface PeerHeads {
  /** The signed head of the peer's log; `undefined`: the peer does not answer. */
  readonly ask: (bus: Bus, peer: Member) => Promise<LogHead | undefined>
  readonly isAnswering: (bus: Bus, peer: Member) => Promise<boolean>
}

export const peerHeads = ({ engine, logger, random }: Needs, hsmId: HsmId): PeerHeads => {
  const highest = new Map<HsmId, LogHead>()

  const isSigned = ({ length, hash, signature }: LogHead, peer: Member, nonce: Uint8Array): boolean =>
    engine.ed25519.verify(fromBase64(peer.identityKey), logAnswerStatement(peer.hsmId, nonce, length, hash), signature)

  /** A shorter or different log than before means that the peer was rolled back. */
  const note = (head: LogHead, peer: HsmId): void => {
    const before = highest.get(peer)
    const isOther = before !== undefined && before.length === head.length && !equalBytes(before.hash, head.hash)
    if (before !== undefined && (head.length < before.length || isOther)) {
      const lengths = { was: before.length, is: head.length }
      logger.log('error', 'a peer shows another history than it signed before', { hsmId, peer, ...lengths })
    } else highest.set(peer, head)
  }

  const request = (bus: Bus, peer: Member, nonce: Uint8Array) =>
    bus.request(subject(subjects.logRecords(peer)), encodeLogRequest({ from: FROM_THE_END, nonce }), ANSWER_MILLIS)

  return {
    ask: async (bus, peer) => {
      const nonce = random.bytes(LOG_NONCE_SIZE)
      const reply = await request(bus, peer, nonce)
      const head = E.isRight(reply) ? decodeLogRun(reply.right)?.head : undefined
      if (head === undefined || !isSigned(head, peer, nonce)) return undefined
      const own = { ...head, hash: head.hash.slice(), signature: head.signature.slice() }
      note(own, peer.hsmId)
      return own
    },
    isAnswering: async (bus, peer) => E.isRight(await request(bus, peer, random.bytes(LOG_NONCE_SIZE))),
  }
}
