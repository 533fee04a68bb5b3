import * as E from 'fp-ts/lib/Either.js'
import type { ClusterId, HsmId, KeyHandle } from '@hsmlab/domain'
import { equalBuckets, type Hmac, type KeyEntry, type KeyTable, leafOf } from '@hsmlab/domain/hsm'
import {
  decodeHandles,
  decodeListRequest,
  decodeTotal,
  encodeDigest,
  encodeEntry,
  encodeFetched,
  encodeListing,
  LISTED_SIZE,
  type ListedKey,
  type ListRequest,
} from './bodies.ts'
import { openPeerMessage, PEER_MESSAGE_SIZE_MAX, type PeerDrop, type PeerKind, sealPeerMessage } from './envelope.ts'

/** The answering HSM. `isPeer` is true for members of its cluster. `hmac` is `peerHmac` of the masking key. */
export type PeerEndpoint = Readonly<{
  clusterId: ClusterId
  hsmId: HsmId
  hmac: Hmac
  isPeer: (hsmId: HsmId) => boolean
}>

/** Room for the envelope. */
const BODY_SIZE_MAX = PEER_MESSAGE_SIZE_MAX - 1_000
const LISTED_MAX = Math.floor(BODY_SIZE_MAX / LISTED_SIZE)

type Answer = Readonly<{ kind: PeerKind; body: Uint8Array }>

const NOTHING = new Uint8Array(0)

const compared = (table: KeyTable, body: Uint8Array): Answer | undefined => {
  const theirs = decodeTotal(body)
  if (theirs === undefined) return undefined
  return { kind: 'compared', body: equalBuckets(table.total(), theirs) ? NOTHING : encodeDigest(table.digest()) }
}

const listedEntry = (entry: KeyEntry): ListedKey => ({
  handle: entry.handle,
  generation: entry.generation,
  leaf: leafOf(entry),
})

/** Lists one entry more than fits on a page, to determine `more`. */
const listingAfter = (table: KeyTable, { buckets, after }: ListRequest): ReadonlyArray<ListedKey> => {
  const listed: ListedKey[] = []
  for (const bucket of buckets) {
    if (bucket < after.bucket) continue
    const from = bucket === after.bucket ? after.handle : 0
    const entries = [...table.bucket(bucket)].filter(({ handle }) => handle > from)
    listed.push(...entries.sort((a, b) => a.handle - b.handle).map(listedEntry))
    if (listed.length > LISTED_MAX) return listed
  }
  return listed
}

const listed = (table: KeyTable, body: Uint8Array): Answer | undefined => {
  const request = decodeListRequest(body)
  if (request === undefined) return undefined
  const all = listingAfter(table, request)
  return {
    kind: 'listed',
    body: encodeListing({ listed: all.slice(0, LISTED_MAX), more: all.length > LISTED_MAX }),
  }
}

const fetched = (table: KeyTable, body: Uint8Array): Answer | undefined => {
  const handles = decodeHandles(body)
  if (handles === undefined) return undefined
  const { answered, entries } = asManyAsFit(table, handles)
  return { kind: 'fetched', body: encodeFetched(answered, entries) }
}

/**
 * The entries that fit into one message. An entry larger than a whole message is skipped, so the others still arrive.
 * CloudHSM's limits for label, id and shares keep entries far smaller.
 */
const asManyAsFit = (
  table: KeyTable,
  handles: ReadonlyArray<KeyHandle>,
): Readonly<{ answered: number; entries: ReadonlyArray<Uint8Array> }> => {
  const entries: Uint8Array[] = []
  let room = BODY_SIZE_MAX - 4
  for (const [answered, handle] of handles.entries()) {
    const entry = table.get(handle)
    if (entry === undefined) continue
    const bytes = encodeEntry(entry)
    const size = 4 + bytes.length
    if (size > BODY_SIZE_MAX - 4) continue
    if (size > room) return { answered, entries }
    room -= size
    entries.push(bytes)
  }
  return { answered: handles.length, entries }
}

const answerTo = (table: KeyTable, kind: PeerKind, body: Uint8Array): Answer | undefined => {
  switch (kind) {
    case 'compare':
      return compared(table, body)
    case 'list':
      return listed(table, body)
    case 'fetch':
      return fetched(table, body)
    case 'compared':
    case 'listed':
    case 'fetched':
      return undefined
  }
}

/**
 * Responds to a peer's request about the key table. The HSM keeps no state between requests, so a replay is harmless. Left: the request is
 * dropped and counted.
 */
export const answer = (
  endpoint: PeerEndpoint,
  table: KeyTable,
  request: Uint8Array,
): E.Either<PeerDrop, Uint8Array> => {
  const { clusterId, hsmId, hmac, isPeer } = endpoint
  const opened = openPeerMessage(hmac, { clusterId, receiver: hsmId, isPeer }, request)
  if (E.isLeft(opened)) return opened
  const { sender, nonce, kind, body } = opened.right
  const reply = answerTo(table, kind, body)
  if (reply === undefined) return E.left({ _tag: 'Malformed' })
  return E.right(sealPeerMessage(hmac, { clusterId, sender: hsmId, receiver: sender, nonce, ...reply }))
}
