import * as E from 'fp-ts/lib/Either.js'
import { equalBytes } from '@hsmlab/base'
import {
  bucketOf,
  equalBuckets,
  type Hmac,
  type KeyDigest,
  type KeyEntry,
  type KeyTable,
  leafOf,
} from '@hsmlab/domain/hsm'
import type { ClusterId, HsmId, KeyHandle } from '@hsmlab/domain'
import {
  decodeDigest,
  decodeFetched,
  decodeListing,
  encodeHandles,
  encodeListRequest,
  encodeTotal,
  FETCH_HANDLES_MAX,
  LIST_START,
  LISTED_LEAF_SIZE,
  type ListedKey,
  type ListPosition,
} from './bodies.ts'
import { openPeerMessage, type PeerDrop, type PeerKind, sealPeerMessage } from './envelope.ts'

/** The requesting HSM and its peer. `hmac` is `peerHmac` of the masking key. */
export type PeerLink = Readonly<{ clusterId: ClusterId; hsmId: HsmId; peer: HsmId; hmac: Hmac }>

type Stage =
  | Readonly<{ awaits: 'compared' }>
  | Readonly<{ awaits: 'listed'; buckets: ReadonlyArray<number>; after: ListPosition }>
  /** `next` is where the listing continues after this fetch; undefined after the last page. */
  | Readonly<{
      awaits: 'fetched'
      asked: ReadonlyArray<KeyHandle>
      waiting: ReadonlyArray<KeyHandle>
      buckets: ReadonlyArray<number>
      next: ListPosition | undefined
    }>

/** The state of an anti-entropy round with one peer, while it waits for a response. */
export type Round = Readonly<{ nonce: Uint8Array; stage: Stage }>

export type RoundStep =
  /** The message is not the expected response, so the round keeps waiting. */
  | Readonly<{ kind: 'dropped'; why: PeerDrop }>
  /** The caller must merge `entries`, and send `request` to the peer. */
  | Readonly<{ kind: 'next'; round: Round; request: Uint8Array; entries: ReadonlyArray<KeyEntry> }>
  /** After merging `entries`, this HSM has every entry that the peer had at the time of the request. */
  | Readonly<{ kind: 'done'; entries: ReadonlyArray<KeyEntry> }>

const question = (link: PeerLink, kind: PeerKind, nonce: Uint8Array, body: Uint8Array): Uint8Array =>
  sealPeerMessage(link.hmac, {
    clusterId: link.clusterId,
    sender: link.hsmId,
    receiver: link.peer,
    nonce,
    kind,
    body,
  })

/**
 * Starts a round by requesting a comparison from the peer. If the keys differ, the peer returns its buckets. A round only copies keys from
 * the peer; the peer runs its own rounds. `nonce` is 16 random bytes, new for every request.
 */
export const startRound = (
  link: PeerLink,
  mine: KeyTable,
  nonce: Uint8Array,
): Readonly<{ round: Round; request: Uint8Array }> => ({
  round: { nonce, stage: { awaits: 'compared' } },
  request: question(link, 'compare', nonce, encodeTotal(mine.total())),
})

/** Handles a response and returns the next step. If no response arrives, the caller abandons the round and starts a new one later. */
export const onReply = (
  link: PeerLink,
  round: Round,
  mine: KeyTable,
  reply: Uint8Array,
  nonce: Uint8Array,
): RoundStep => {
  const { clusterId, hsmId, peer, hmac } = link
  const opened = openPeerMessage(hmac, { clusterId, receiver: hsmId, isPeer: (sender) => sender === peer }, reply)
  if (E.isLeft(opened)) return { kind: 'dropped', why: opened.left }
  const { kind, body } = opened.right
  if (kind !== round.stage.awaits || !equalBytes(opened.right.nonce, round.nonce)) {
    return { kind: 'dropped', why: { _tag: 'NotAwaited' } }
  }
  return stepFrom(link, round.stage, mine, body, nonce) ?? { kind: 'dropped', why: { _tag: 'Malformed' } }
}

const differing = (mine: KeyDigest, theirs: KeyDigest): ReadonlyArray<number> =>
  mine.buckets.flatMap((bucket, index) => {
    const other = theirs.buckets[index]
    return other !== undefined && equalBuckets(bucket, other) ? [] : [index]
  })

const stepFrom = (
  link: PeerLink,
  stage: Stage,
  mine: KeyTable,
  body: Uint8Array,
  nonce: Uint8Array,
): RoundStep | undefined => {
  switch (stage.awaits) {
    case 'compared': {
      if (body.length === 0) return { kind: 'done', entries: [] }
      const theirs = decodeDigest(body)
      if (theirs === undefined) return undefined
      const buckets = differing(mine.digest(), theirs)
      return buckets.length === 0 ? { kind: 'done', entries: [] } : list(link, buckets, LIST_START, nonce, [])
    }
    case 'listed': {
      const listing = decodeListing(body)
      const next = listing === undefined ? undefined : positionAfter(listing.listed, stage)
      if (listing === undefined || next === undefined) return undefined
      if (listing.more && listing.listed.length === 0) return undefined
      const wanted = listing.listed.filter((each) => isWanted(mine, each)).map(({ handle }) => handle)
      return fetch(link, wanted, stage.buckets, listing.more ? next : undefined, nonce, [])
    }
    case 'fetched': {
      const reply = decodeFetched(body)
      const { asked } = stage
      if (reply === undefined || reply.answered < 1 || reply.answered > asked.length) return undefined
      const expected = new Set(asked.slice(0, reply.answered))
      if (!reply.entries.every(({ handle }) => expected.has(handle))) return undefined
      const waiting = [...asked.slice(reply.answered), ...stage.waiting]
      return fetch(link, waiting, stage.buckets, stage.next, nonce, reply.entries)
    }
  }
}

/** The listing must be in ascending order, or the round might never end. */
const positionAfter = (
  listed: ReadonlyArray<ListedKey>,
  { buckets, after }: Readonly<{ buckets: ReadonlyArray<number>; after: ListPosition }>,
): ListPosition | undefined => {
  let last = after
  for (const { handle } of listed) {
    const bucket = bucketOf(handle)
    const rises = bucket > last.bucket || (bucket === last.bucket && handle > last.handle)
    if (!rises || !buckets.includes(bucket)) return undefined
    last = { bucket, handle }
  }
  return last
}

/** An entry of an older generation is not needed. A newer generation, or different bytes of the same generation, may be. */
const isWanted = (mine: KeyTable, { handle, generation, leaf }: ListedKey): boolean => {
  const own = mine.get(handle)
  if (own === undefined) return true
  return generation >= own.generation && !equalBytes(leaf, leafOf(own).subarray(0, LISTED_LEAF_SIZE))
}

const list = (
  link: PeerLink,
  buckets: ReadonlyArray<number>,
  after: ListPosition,
  nonce: Uint8Array,
  entries: ReadonlyArray<KeyEntry>,
): RoundStep => ({
  kind: 'next',
  round: { nonce, stage: { awaits: 'listed', buckets, after } },
  request: question(link, 'list', nonce, encodeListRequest({ buckets, after })),
  entries,
})

const fetch = (
  link: PeerLink,
  wanted: ReadonlyArray<KeyHandle>,
  buckets: ReadonlyArray<number>,
  next: ListPosition | undefined,
  nonce: Uint8Array,
  entries: ReadonlyArray<KeyEntry>,
): RoundStep => {
  if (wanted.length === 0) {
    return next === undefined ? { kind: 'done', entries } : list(link, buckets, next, nonce, entries)
  }
  const asked = wanted.slice(0, FETCH_HANDLES_MAX)
  const waiting = wanted.slice(FETCH_HANDLES_MAX)
  return {
    kind: 'next',
    round: { nonce, stage: { awaits: 'fetched', asked, waiting, buckets, next } },
    request: question(link, 'fetch', nonce, encodeHandles(asked)),
    entries,
  }
}
