import * as E from 'fp-ts/lib/Either.js'
import { auditHeadStatement, type ChainedAuditRecord } from '@hsmlab/domain/hsm'
import type { AvailabilityZone, ClusterId, HsmId } from '@hsmlab/domain'
import { fromBase64, parseJson, parseJsonBytes, toBase64, utf8Bytes } from '@hsmlab/event-sourcing'
import {
  dropCounter,
  type HasBus,
  type HasClock,
  type HasCryptoEngine,
  type HasLogger,
  type HasRandom,
  subject,
  type Unsubscribe,
} from '@hsmlab/ports'
import {
  ClusterMemberships,
  decodeLogRun,
  encodeLogRequest,
  LOG_NONCE_SIZE,
  type LogRun,
  Membership,
  type SignedMembership,
  subjects,
} from '@hsmlab/protocol'
import {
  type AuditGap,
  type AuditRange,
  type AuditRepair,
  type AuditStream,
  SignedAuditHead,
} from '@hsmlab/protocol/local'
import { type EventStore, type ReadFailure, keepSnapshots, payloadOf, sameBytes } from '@hsmlab/event-store'
import { type AuditSinkEvent, decodeAuditSinkEvent, encodeAuditSinkEvent } from './codec.ts'
import { encodeSinkSnapshot, type FoldedSink } from './sink-fold.ts'
import { type AuditSinkState, evolveAuditSink, followedLog } from './state.ts'
import { takeRun } from './take-run.ts'

/** The owner of the audit sink's log. */
export const AUDIT_LOG_IDENTITY = 'audit-sink'

export type AuditSinkPart = Readonly<{
  store: EventStore
  /** What the log's records fold to, and how many of them a snapshot covers. */
  folded: FoldedSink
  covered: number
  /** Ed25519, raw: who signs memberships. */
  controllerKey: Uint8Array
  /** How often the sink looks for new HSMs, gaps and signed heads, in milliseconds. */
  periodMillis: number
  /** The log was just made anew from what was left of a damaged one: the HSMs have the rest. */
  wasRepaired: boolean
}>

export interface AuditSink {
  readonly state: AuditSinkState
  /** Records of a range in the order in which they came. */
  readonly read: (
    range: AuditRange,
    visit: (records: ReadonlyArray<ChainedAuditRecord>) => void,
  ) => Promise<E.Either<ReadFailure, void>>
  /** What there is to read, an HSM each. */
  readonly streams: () => ReadonlyArray<AuditStream>
  readonly onRecords: (listener: (records: ReadonlyArray<ChainedAuditRecord>) => void) => Unsubscribe
  /** The longest heads that HSMs signed. A head is stored after the records that it covers, so a later `read` has them all. */
  readonly signedHeads: () => ReadonlyArray<SignedAuditHead>
  /** Stores the records and the signed head that each HSM has now. An HSM that does not answer is skipped. Takes 5 seconds at most. */
  readonly refresh: () => Promise<void>
  /** How often its log was damaged, and made anew. */
  readonly repairs: () => ReadonlyArray<AuditRepair>
  /** Missing records that cannot come any more, because the HSM has left. */
  readonly lost: () => ReadonlyArray<AuditGap>
  /** After a repair: when the HSMs have given what they have, or some seconds have passed. Else at once. */
  readonly whenWhole: () => Promise<void>
  /** How often a run began behind the end of what was taken in, so that the HSM had to be asked. */
  readonly gaps: () => number
  /** Runs that were dropped: forged, or of an HSM that no membership names. */
  readonly dropped: () => number
  readonly close: () => Promise<void>
}

type Source = Readonly<{ clusterId: ClusterId; availabilityZone: AvailabilityZone; identityKey: Uint8Array }>
/** `looksToSkip`: the number of looks before the HSM is asked for records again. */
type Following = { source: Source; end: Unsubscribe; busy: Promise<void>; looksToSkip: number }

const REQUEST_MILLIS = 1000
/** After a repair, HSMs that do not answer are waited for no longer than this. */
const WHOLE_MILLIS = 5000
/** A reader waits no longer than this for the newest records. */
const REFRESH_MILLIS_MAX = 5000
/** Runs that one look at an HSM may take: the rest at the next look. */
const RUNS_MAX = 1000
/** An HSM that had no records beyond the feed's is asked at every fourth look only: each answer is signed and verified. */
const QUIET_LOOKS = 3
/** A start folds at most this many records, plus the records that come while a snapshot is taken. */
const SNAPSHOT_AFTER_RECORDS = 5000

/**
 * Follows the published logs of all HSMs and keeps their audit records, chained per HSM, on a log of its own. A gap is
 * noticed by position and asked for at the HSM; a history that differs from the one it had signed before is recorded.
 */
export const startAuditSink = (
  env: HasBus & HasClock & HasCryptoEngine & HasLogger & HasRandom,
  part: AuditSinkPart,
): AuditSink => {
  const { bus, clock, engine, logger, random } = env
  const { state, catalogue } = part.folded
  const following = new Map<HsmId, Following>()
  const listeners = new Set<(records: ReadonlyArray<ChainedAuditRecord>) => void>()
  const drops = dropCounter(logger, 'a log run or head was dropped: no HSM signed it', {})
  /** How many records of the log are in `state` and `catalogue`. */
  let taken = part.store.durableHead().revision
  let gaps = 0
  let readersWaiting = 0
  let closed = false
  let isWhole = !part.wasRepaired
  let whole = (): void => undefined
  const wholeness = isWhole ? Promise.resolve() : new Promise<void>((resolve) => (whole = resolve))

  const append = async (events: ReadonlyArray<AuditSinkEvent>): Promise<boolean> => {
    const first = part.store.speculativeHead().revision
    const appended = part.store.append(first, events.map(encodeAuditSinkEvent))
    if (E.isLeft(appended)) return false
    if (E.isLeft(await appended.right.durable())) return false
    for (const [i, event] of events.entries()) {
      evolveAuditSink(state, event)
      catalogue.add(first + i, event)
    }
    taken = first + events.length
    const records = events.flatMap((event) => (event.type === 'LogTaken' ? event.audit : []))
    if (records.length > 0) for (const listener of listeners) listener(records)
    return true
  }

  /** Takes a run in; tells whether to go on asking the HSM. */
  const take = async (
    hsmId: HsmId,
    source: Source,
    run: LogRun,
    nonce?: Uint8Array,
  ): Promise<'taken' | 'nothing' | 'ahead'> => {
    const taken = takeRun(engine, followedLog(state, hsmId), source, run, nonce)
    if (E.isRight(taken)) {
      if (taken.right.length === 0) return 'nothing'
      return (await append(taken.right)) ? 'taken' : 'nothing'
    }
    if (taken.left._tag === 'RunAhead') return 'ahead'
    if (taken.left._tag === 'RunForged') drops.add({ hsmId })
    if (taken.left._tag === 'RunForked' && followedLog(state, hsmId).forkedAt === undefined) {
      logger.log('error', 'an HSM shows another history than it did before', { hsmId, from: taken.left.from })
      await append([{ type: 'LogForked', hsmId, from: taken.left.from, length: taken.left.length }])
    }
    return 'nothing'
  }

  /** What the HSM has behind the sink's end, and the nonce of the question that it answers. */
  const ask = async (
    hsmId: HsmId,
    { availabilityZone }: Source,
  ): Promise<(LogRun & Readonly<{ nonce: Uint8Array }>) | undefined> => {
    const nonce = random.bytes(LOG_NONCE_SIZE)
    const question = encodeLogRequest({ from: followedLog(state, hsmId).length, nonce })
    const reply = await bus.request(
      subject(subjects.logRecords({ hsmId, availabilityZone })),
      question,
      REQUEST_MILLIS,
    )()
    const run = E.isRight(reply) ? decodeLogRun(reply.right) : undefined
    return run === undefined ? undefined : { ...run, nonce }
  }

  /** Takes what the HSM has, or stops as soon as `isEnough`. False: the HSM did not answer. */
  const catchUp = async (hsmId: HsmId, source: Source, isEnough: () => boolean): Promise<boolean> => {
    for (let runs = 0; runs < RUNS_MAX && !closed; runs++) {
      const run = await ask(hsmId, source)
      if (run === undefined) return false
      if ((await take(hsmId, source, run, run.nonce)) !== 'taken' || isEnough()) return true
    }
    return false
  }
  /** A busy HSM always has more records, so routine work gives way to a reader. */
  const isReaderWaiting = (): boolean => readersWaiting > 0

  /** The head that the HSM signs now. `undefined`: it did not answer, or the answer is forged. */
  const askForHead = async (hsmId: HsmId, source: Source): Promise<SignedAuditHead | undefined> => {
    const { availabilityZone, identityKey } = source
    const reply = await bus.request(
      subject(subjects.auditHead({ hsmId, availabilityZone })),
      new Uint8Array(0),
      REQUEST_MILLIS,
    )()
    const signed = SignedAuditHead.decode(E.isRight(reply) ? parseJsonBytes(reply.right) : undefined)
    if (E.isLeft(signed) || signed.right.head.hsmId !== hsmId || closed) return undefined
    const statement = utf8Bytes(auditHeadStatement(signed.right.head))
    // The signature does not cover the key that is stored beside it.
    const isHsms = signed.right.identityKey === toBase64(identityKey)
    if (isHsms && engine.ed25519.verify(identityKey, statement, fromBase64(signed.right.signature))) return signed.right
    drops.add({ hsmId })
    return undefined
  }

  /** A head without its records would look like a log that was cut, so the records are stored first. */
  const storeHead = async (hsmId: HsmId, source: Source): Promise<void> => {
    const signed = await askForHead(hsmId, source)
    if (signed === undefined) return
    const lead = (): number => followedLog(state, hsmId).head.length - signed.head.length
    // An HSM with fewer records than the sink has lost history, and its next run proves that.
    if (lead() !== 0) await catchUp(hsmId, source, () => lead() >= 0)
    const isNewer = (followedLog(state, hsmId).signed?.head.length ?? -1) < signed.head.length
    if (lead() >= 0 && isNewer && !closed) await append([{ type: 'AuditHeadSigned', ...signed }])
  }

  /** One thing at a time per HSM, in order. */
  const inTurn = (each: Following, work: () => Promise<void>): Promise<void> => {
    each.busy = each.busy.then(work).catch((cause: unknown) => {
      logger.log('error', 'the audit sink could not follow an HSM', { cause: String(cause) })
    })
    return each.busy
  }

  const follow = (hsmId: HsmId, source: Source): void => {
    if (following.has(hsmId)) return
    const each: Following = { source, end: () => undefined, busy: Promise.resolve(), looksToSkip: 0 }
    following.set(hsmId, each)
    const stream = subject(subjects.log(source.clusterId, { hsmId, availabilityZone: source.availabilityZone }))
    each.end = bus.follow(stream, followedLog(state, hsmId).length, ({ message }) =>
      inTurn(each, async () => {
        const run = decodeLogRun(message)
        if (closed || run === undefined) return
        if ((await take(hsmId, source, run)) !== 'ahead') return
        gaps += 1
        await catchUp(hsmId, source, isReaderWaiting)
      }),
    )
  }

  const isControllers = ({ document, signature }: SignedMembership): boolean =>
    engine.ed25519.verify(part.controllerKey, utf8Bytes(document), fromBase64(signature))

  /** The last answer of the controller. The same answer has no news. */
  let learned: Uint8Array = new Uint8Array(0)

  const learnMembers = async (): Promise<void> => {
    const reply = await bus.request(subject(subjects.memberships), new Uint8Array(0), REQUEST_MILLIS)()
    if (E.isLeft(reply) || sameBytes(reply.right, learned)) return
    learned = reply.right
    const memberships = ClusterMemberships.decode(parseJsonBytes(reply.right))
    if (E.isLeft(memberships)) return
    for (const signed of memberships.right.memberships.filter(isControllers)) {
      const membership = Membership.decode(parseJson(signed.document))
      if (E.isLeft(membership)) continue
      const { clusterId, members } = membership.right
      for (const { hsmId, availabilityZone, identityKey } of members) {
        follow(hsmId, { clusterId, availabilityZone, identityKey: fromBase64(identityKey) })
      }
    }
  }

  const becomeWhole = (): void => {
    isWhole = true
    whole()
  }
  const cancelWaiting = isWhole ? () => undefined : clock.after(WHOLE_MILLIS, becomeWhole)

  /** False when the HSM did not answer. */
  const askForRecords = async (hsmId: HsmId, each: Following): Promise<boolean> => {
    const before = followedLog(state, hsmId).length
    const isCaughtUp = await catchUp(hsmId, each.source, isReaderWaiting)
    if (isWhole && isCaughtUp && followedLog(state, hsmId).length === before) each.looksToSkip = QUIET_LOOKS
    return isCaughtUp
  }

  const look = async (): Promise<void> => {
    await learnMembers()
    let behind = 0
    const looks = [...following].map(([hsmId, each]) =>
      inTurn(each, async () => {
        if (closed) return
        if (each.looksToSkip > 0) each.looksToSkip -= 1
        else if (!(await askForRecords(hsmId, each))) behind += 1
        const { signed, head } = followedLog(state, hsmId)
        if (signed?.head.length !== head.length) await storeHead(hsmId, each.source)
      }),
    )
    await Promise.all(looks)
    if (!isWhole && looks.length > 0 && behind === 0) becomeWhole()
    if (!closed) cancel = clock.after(part.periodMillis, () => void look())
  }

  const refresh = async (): Promise<void> => {
    await wholeness
    readersWaiting += 1
    const storeHeads = async (): Promise<void> => {
      await learnMembers()
      if (closed) return
      await Promise.all([...following].map(([hsmId, each]) => inTurn(each, () => storeHead(hsmId, each.source))))
    }
    await new Promise<void>((resolve) => {
      const cancelTimeout = clock.after(REFRESH_MILLIS_MAX, resolve)
      void storeHeads().then(cancelTimeout).then(resolve)
    })
    readersWaiting -= 1
  }

  let cancel = clock.after(0, () => void look())
  const snapshots = keepSnapshots(part.store, {
    covered: part.covered,
    everyRecords: () => SNAPSHOT_AFTER_RECORDS,
    take: async () => ({ revision: taken, state: encodeSinkSnapshot({ state, catalogue }) }),
    failed: ({ _tag: why }) => logger.log('warn', 'a snapshot of the audit sink could not be kept', { why }),
  })

  /** Records behind gaps, which no longer run of the HSM's log has replaced. */
  const readBehindGaps = async (
    { hsmId: wanted, from = 0, to = Infinity }: AuditRange,
    visit: (records: ReadonlyArray<ChainedAuditRecord>) => void,
  ): Promise<E.Either<ReadFailure, void>> => {
    for (const { from: first, position } of catalogue.behindGaps(wanted)) {
      const read = await part.store.read(position, position + 1, (_position, record) => {
        const event = decodeAuditSinkEvent(payloadOf(record))
        if (E.isLeft(event) || event.right.type !== 'RecordsKept') return
        const start = Math.max(first, from)
        const records = event.right.audit.filter(({ record: { sequence } }) => sequence >= start && sequence < to)
        if (records.length > 0) visit(records)
      })()
      if (E.isLeft(read)) return read
    }
    return E.right(undefined)
  }

  return {
    state,
    read: async (range, visit) => {
      const { hsmId, from = 0, to = Infinity } = range
      const start = hsmId === undefined ? 0 : catalogue.positionOf(hsmId, from)
      const read = await part.store.read(start, part.store.durableHead().revision, (_position, record) => {
        const event = decodeAuditSinkEvent(payloadOf(record))
        if (E.isLeft(event)) return false
        if (event.right.type !== 'LogTaken' || (hsmId !== undefined && event.right.hsmId !== hsmId)) return true
        const records = event.right.audit.filter(({ record: { sequence } }) => sequence >= from && sequence < to)
        if (records.length > 0) visit(records)
        // All HSMs have their own numbers: of one it is known where to stop.
        return hsmId === undefined || (event.right.audit.at(-1)?.record.sequence ?? 0) + 1 < to
      })()
      return E.isLeft(read) ? read : readBehindGaps(range, visit)
    },
    streams: catalogue.streams,
    onRecords: (listener) => {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
    signedHeads: () => [...state.logs.values()].flatMap(({ signed }) => signed ?? []),
    refresh,
    repairs: () => state.repairs,
    lost: () => {
      // Only the controller knows who has left.
      if (following.size === 0 || state.repairs.length === 0) return []
      const cutOff = [...state.logs.values()].flatMap(({ hsmId, signed }): ReadonlyArray<AuditGap> => {
        const from = catalogue.streams().find((stream) => stream.hsmId === hsmId)?.records ?? 0
        const to = (signed?.head.length ?? 0) - 1
        return to < from ? [] : [{ hsmId, from, to }]
      })
      return [...catalogue.gaps(), ...cutOff].filter(({ hsmId }) => !following.has(hsmId))
    },
    whenWhole: () => wholeness,
    gaps: () => gaps,
    dropped: drops.count,
    close: async () => {
      closed = true
      cancel()
      cancelWaiting()
      whole()
      await snapshots.finish()
      snapshots.close()
      for (const each of following.values()) each.end()
      await Promise.all([...following.values()].map((each) => each.busy))
      await part.store.close()()
    },
  }
}
