import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, parseJsonBytes, toBase64, utf8Bytes } from '@hsmlab/base'
import type { AvailabilityZone, ClusterId, HsmId } from '@hsmlab/domain'
import { auditHeadStatement, decodeHsmFact } from '@hsmlab/domain/hsm'
import { payloadOf } from '@hsmlab/event-store'
import {
  type dropCounter,
  type HasBus,
  type HasCryptoEngine,
  type HasLogger,
  type HasRandom,
  subject,
  type Unsubscribe,
} from '@hsmlab/ports'
import {
  decodeLogRun,
  encodeLogRequest,
  LOG_NONCE_SIZE,
  type LogRun,
  SignedAuditHead,
  subjects,
} from '@hsmlab/protocol'
import type { SinkLog } from './sink-log.ts'
import { type FollowedLog, followedLog } from './state.ts'
import { takeRun } from './take-run.ts'

/** An HSM, as a signed membership describes it. */
export type FollowedHsm = Readonly<{
  hsmId: HsmId
  clusterId: ClusterId
  availabilityZone: AvailabilityZone
  identityKey: Uint8Array
  /** When the sink learned of the HSM. A decommissioned HSM answers no request, so only the feed can have its records. */
  standing: 'member' | 'former' | 'decommissioned'
}>

/** The dependencies that the followers of all HSMs share. */
export type FollowerDeps = Readonly<{
  env: HasBus & HasCryptoEngine & HasLogger & HasRandom
  log: SinkLog
  drops: ReturnType<typeof dropCounter>
  isClosed: () => boolean
  /** True while the sink refetches records after a repair of its log. */
  isRecovering: () => boolean
  /** A busy HSM always has more records, so a routine fetch stops early when a reader waits. */
  isReaderWaiting: () => boolean
  onGap: () => void
}>

export const REQUEST_MILLIS = 1000
/** The maximum number of runs that one poll fetches from an HSM. The next poll fetches the rest. */
const RUNS_MAX = 1000
/** Polls to skip after the feed has proved complete. Each poll costs a signature and its verification. */
const QUIET_POLLS = 3

const endsWithZeroization = ({ records }: LogRun): boolean => {
  const last = records.at(-1)
  const fact = last && decodeHsmFact(payloadOf(last))
  return fact !== undefined && E.isRight(fact) && fact.right.event.type === 'HsmZeroized'
}

/** Copies the audit records and signed heads of one HSM into the sink's log. */
export class HsmFollower {
  readonly #deps: FollowerDeps
  readonly #hsm: FollowedHsm
  #queue = Promise.resolve()
  #pollsToSkip = 0
  #queuedRefresh: Promise<void> | undefined
  #isSilent = false
  readonly unsubscribe: Unsubscribe

  constructor(deps: FollowerDeps, hsm: FollowedHsm) {
    this.#deps = deps
    this.#hsm = hsm
    this.unsubscribe = deps.env.bus.follow(
      subject(subjects.log(hsm.clusterId, hsm)),
      this.#stored().length,
      ({ message }) => this.#enqueue(() => this.#onFeedMessage(message)),
    )
  }

  /** Fetches missing records and the signed head. Calls `onBehind` if the HSM may have more records. */
  poll(onBehind: () => void): Promise<void> {
    return this.#enqueue(async () => {
      if (this.#deps.isClosed()) return
      if (this.#pollsToSkip > 0) this.#pollsToSkip -= 1
      else if (!(await this.#pollRecords())) onBehind()
      const { signed, head } = this.#stored()
      if (signed?.head.length !== head.length) await this.#storeHead()
    })
  }

  /** Stores the HSM's current signed head and the records that it covers. Callers share a refresh that has not started yet. */
  refresh(): Promise<void> {
    return (this.#queuedRefresh ??= this.#enqueue(() => {
      this.#queuedRefresh = undefined
      return this.#storeHead()
    }))
  }

  /** Whether the HSM did not reply to the last request. */
  isSilent(): boolean {
    return this.#isSilent
  }

  /** Resolves when all queued work is done. */
  idle(): Promise<void> {
    return this.#queue
  }

  #stored(): FollowedLog {
    return followedLog(this.#deps.log.state, this.#hsm.hsmId)
  }

  /** Runs the tasks for this HSM one at a time, in order. */
  #enqueue(task: () => Promise<void>): Promise<void> {
    this.#queue = this.#queue.then(task).catch((cause: unknown) => {
      this.#deps.env.logger.log('error', 'the audit sink could not follow an HSM', { cause: String(cause) })
    })
    return this.#queue
  }

  async #onFeedMessage(message: Uint8Array): Promise<void> {
    const run = decodeLogRun(message)
    if (this.#deps.isClosed() || run === undefined) return
    const outcome = await this.#storeRun(run)
    // A leaving HSM keeps its signing key until a request shows that the sink has its last record.
    if (outcome === 'stored' && endsWithZeroization(run) && this.#hsm.standing !== 'decommissioned') {
      await this.#storeHead()
      await this.#catchUp(() => false)
    }
    if (outcome !== 'ahead') return
    this.#deps.onGap()
    await this.#catchUp(this.#deps.isReaderWaiting)
  }

  /** Verifies a run and stores its new records. `ahead`: records before the run are missing. */
  async #storeRun(run: LogRun, nonce?: Uint8Array): Promise<'stored' | 'nothing' | 'ahead'> {
    const { env, log, drops } = this.#deps
    const { hsmId } = this.#hsm
    const events = takeRun(env.engine, this.#stored(), this.#hsm, run, nonce)
    if (E.isRight(events)) {
      if (events.right.length === 0) return 'nothing'
      return (await log.append(events.right)) ? 'stored' : 'nothing'
    }
    const failure = events.left
    if (failure._tag === 'RunAhead') return 'ahead'
    if (failure._tag === 'RunForged') drops.add({ hsmId })
    if (failure._tag === 'RunForked' && this.#stored().forkedAt === undefined) {
      env.logger.log('error', 'an HSM shows another history than it did before', { hsmId, from: failure.from })
      await log.append([{ type: 'LogForked', hsmId, from: failure.from, length: failure.length }])
    }
    return 'nothing'
  }

  /** Requests the records after the last stored one. `undefined`: no valid reply arrived, and the next poll retries. */
  async #requestRun(): Promise<(LogRun & Readonly<{ nonce: Uint8Array }>) | undefined> {
    const { bus, random } = this.#deps.env
    const nonce = random.bytes(LOG_NONCE_SIZE)
    const request = encodeLogRequest({ from: this.#stored().length, nonce })
    const reply = await bus.request(subject(subjects.logRecords(this.#hsm)), request, REQUEST_MILLIS)
    this.#isSilent = E.isLeft(reply)
    const run = E.isRight(reply) ? decodeLogRun(reply.right) : undefined
    return run === undefined ? undefined : { ...run, nonce }
  }

  /** Fetches runs until the HSM has no more or `isEnough` is true. False if the HSM did not reply, or after `RUNS_MAX` runs. */
  async #catchUp(isEnough: () => boolean): Promise<boolean> {
    for (let runs = 0; runs < RUNS_MAX && !this.#deps.isClosed(); runs++) {
      const run = await this.#requestRun()
      if (run === undefined) return false
      if ((await this.#storeRun(run, run.nonce)) !== 'stored' || isEnough()) return true
    }
    return false
  }

  async #pollRecords(): Promise<boolean> {
    const before = this.#stored().length
    const isCaughtUp = await this.#catchUp(this.#deps.isReaderWaiting)
    if (!this.#deps.isRecovering() && isCaughtUp && this.#stored().length === before) this.#pollsToSkip = QUIET_POLLS
    return isCaughtUp
  }

  /** Requests the HSM's current signed head. `undefined`: the HSM did not reply, or the reply is forged. */
  async #requestHead(): Promise<SignedAuditHead | undefined> {
    const { env, drops, isClosed } = this.#deps
    const { hsmId, identityKey } = this.#hsm
    const reply = await env.bus.request(subject(subjects.auditHead(this.#hsm)), new Uint8Array(0), REQUEST_MILLIS)
    this.#isSilent = E.isLeft(reply)
    const signed = SignedAuditHead.decode(E.isRight(reply) ? parseJsonBytes(reply.right) : undefined)
    if (E.isLeft(signed) || signed.right.head.hsmId !== hsmId || isClosed()) return undefined
    const statement = utf8Bytes(auditHeadStatement(signed.right.head))
    // The signature does not cover the reply's `identityKey`, so that field is checked separately.
    const hasOwnKey = signed.right.identityKey === toBase64(identityKey)
    if (hasOwnKey && env.engine.ed25519.verify(identityKey, statement, fromBase64(signed.right.signature)))
      return signed.right
    drops.add({ hsmId })
    return undefined
  }

  /** A head without its records would look like a truncated log, so the records are stored first. */
  async #storeHead(): Promise<void> {
    const signed = await this.#requestHead()
    if (signed === undefined) return
    const lead = (): number => this.#stored().head.length - signed.head.length
    // An HSM with fewer records than the sink has lost history, and its next run proves that.
    if (lead() !== 0) await this.#catchUp(() => lead() >= 0)
    const isNewer = (this.#stored().signed?.head.length ?? -1) < signed.head.length
    if (lead() >= 0 && isNewer && !this.#deps.isClosed())
      await this.#deps.log.append([{ type: 'AuditHeadSigned', ...signed }])
  }
}
