import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import type { HsmId } from '@hsmlab/domain'
import type { DeviceStorage } from '@hsmlab/ports'
import type { ControlNotification, ControlRefusal, ControlRequestOf, HsmDescription } from '@hsmlab/protocol'
import { zoneAddresses } from './addresses.ts'
import { destroySealingKey, readDeviceKeys } from '../device/device-key.ts'
import { type Hsm, type HsmResult, refusal } from '../device/hsm.ts'
import type { HsmEnv } from '../device/hsm-env.ts'
import {
  createHsm,
  describeHsmFailure,
  gravityOf,
  type HsmOpenFailure,
  type IdentityReply,
  openHsm,
} from '../device/open-hsm.ts'
import { type TestedRandom, testedRandom } from '../device/tested-random.ts'

export type RunningHsm = Hsm & Readonly<{ identityOf: () => Promise<IdentityReply> }>

/** The condition of an HSM that does not run. `unfinished`: its provisioning is not complete. */
type Trouble = Readonly<{
  condition: 'unfinished' | 'stopped' | 'failed' | 'zeroized'
  reason: string
  isDiskFull?: true
}>

/** The state of one HSM in the hsm-node. The HSM is running, off or failed. */
type Slot = {
  running: RunningHsm | undefined
  trouble: Trouble | undefined
  /** Kept between starts: the HSM is not opened while its generator repeats itself. */
  readonly random: TestedRandom
  /** The number of storage failures since its last long run. */
  failures: number
  openedAt: number
  /** The HSM is erased, and keeps its sealing key until the audit sink has its records. */
  isAwaitingAudit?: boolean
  /** Cancels the next scheduled opening, or the timeout of `isAwaitingAudit`. */
  cancelRetry: () => void
  /** The last task for this HSM. Tasks run one at a time, because two of them could open its log twice. */
  turn: Promise<unknown>
}

/**
 * After a storage failure the HSM is opened again at once, then after this time. The time doubles with each failure.
 */
const RETRY_MILLIS = 1000
const RETRY_MILLIS_MAX = 30_000
/** The number of failures starts from zero after a run of this length. */
const WELL_MILLIS = 60_000
/** The longest time for which an erased HSM keeps its sealing key. It allows for the start of all services after a crash. */
const AUDIT_WAIT_MILLIS_MAX = 30_000
/** One `decommission` waits this long for the audit sink. The controller repeats the command. */
const AUDIT_WAIT_MILLIS = 500

/** The HSMs of one hsm-node. Each does one task at a time. */
export interface Slots {
  readonly ids: () => ReadonlyArray<HsmId>
  readonly running: (hsmId: HsmId) => RunningHsm | undefined
  readonly use: <A>(hsmId: HsmId, use: (hsm: RunningHsm) => HsmResult<A>) => HsmResult<A>
  readonly describe: () => ReadonlyArray<HsmDescription>
  /** Opens every HSM in the storage, except zeroised ones. */
  readonly openAll: (hsmIds: ReadonlyArray<HsmId>) => Promise<void>
  /** Creates the HSM, unless it already exists. */
  readonly provision: (request: ControlRequestOf<'provisionHsm'>) => Promise<void>
  /** Destroys the key of an HSM, running or not, and removes the HSM. See `decommissionHsm` for `awaitsAudit`. */
  readonly decommission: (hsmId: HsmId, awaitsAudit: boolean) => HsmResult<void>
  readonly crash: (hsmId: HsmId) => Promise<void>
  readonly restart: (hsmId: HsmId) => Promise<void>
  /** Runs `work` while the HSM's log stays closed. Returns `undefined` if the HSM is running. */
  readonly whileOff: <A>(hsmId: HsmId, work: () => Promise<A>) => Promise<A | undefined>
  /** Stops all HSMs: `crash` as in a power cut, `stop` gracefully. */
  readonly end: (how: 'crash' | 'stop') => Promise<void>
}

const isStopped = ({ trouble }: Slot): boolean => trouble?.condition === 'stopped'

const NO_DIGEST = toBase64(new Uint8Array(0))

export const hsmSlots = (
  env: HsmEnv,
  { storage, envOf = () => env }: Readonly<{ storage: DeviceStorage; envOf?: (hsmId: HsmId) => HsmEnv }>,
  notify: (notification: ControlNotification) => void,
): Slots => {
  const { clock, logger } = env
  const slots = new Map<HsmId, Slot>()
  const addresses = zoneAddresses()
  let hasEnded = false

  const slotOf = (hsmId: HsmId): Slot =>
    slots.getOrInsertComputed(hsmId, () => ({
      running: undefined,
      trouble: undefined,
      random: testedRandom(envOf(hsmId), () => alarm(hsmId)),
      failures: 0,
      openedAt: 0,
      cancelRetry: () => undefined,
      turn: Promise.resolve(),
    }))

  /** Runs `work` after all earlier tasks of this HSM. */
  const inTurn = <A>(hsmId: HsmId, work: (slot: Slot) => Promise<A>): Promise<A> => {
    const slot = slotOf(hsmId)
    const run = (): Promise<A> => work(slot)
    const done = slot.turn.then(run, run)
    slot.turn = done
    return done
  }

  const troubleOf = (hsmId: HsmId, failure: HsmOpenFailure): Trouble => ({
    condition: gravityOf(failure),
    reason: describeHsmFailure(failure, hsmId),
    ...(failure._tag === 'StoreFull' && { isDiskFull: true }),
  })

  /** Stops the HSM as soon as its random number generator repeats itself. */
  const alarm = (hsmId: HsmId): void => {
    logger.log('error', 'the random number generator of an HSM repeats itself', { hsmId })
    const silent = slots.get(hsmId)?.running?.crash()
    void inTurn(hsmId, async (slot) => {
      await silent
      await recover(slot, hsmId, { _tag: 'SelfTestFailed' })
    })
  }

  const opened = async ({ random }: Slot, hsmId: HsmId): Promise<E.Either<HsmOpenFailure, RunningHsm>> => {
    if (!random.isHealthy()) return E.left({ _tag: 'SelfTestFailed' })
    return openHsm({ ...envOf(hsmId), random }, storage.home(hsmId), hsmId, {
      failed: (why) => void inTurn(hsmId, (failed) => recover(failed, hsmId, why)),
      notify: (what) => notify({ hsmId, what }),
      addresses,
    })
  }

  const open = async (slot: Slot, hsmId: HsmId): Promise<void> => {
    if (slot.running !== undefined || hasEnded) return
    slot.cancelRetry()
    slot.isAwaitingAudit = false
    const opening = await opened(slot, hsmId)
    slot.openedAt = clock.monotonicMillis()
    slot.running = E.isRight(opening) ? opening.right : undefined
    slot.trouble = E.isLeft(opening) ? troubleOf(hsmId, opening.left) : undefined
    if (slot.trouble !== undefined) logger.log('error', slot.trouble.reason, { hsmId })
    if (isStopped(slot)) retryLater(slot, hsmId)
    if (slot.running?.hasSealingKey() && slot.running.describe().condition === 'zeroized') awaitAudit(slot, hsmId)
  }

  /** The key is destroyed after the timeout, even if the controller does not ask again. */
  const awaitAudit = (slot: Slot, hsmId: HsmId): void => {
    if (slot.isAwaitingAudit) return
    slot.isAwaitingAudit = true
    const giveUp = async (): Promise<void> => {
      logger.log('warn', 'an erased HSM destroys its sealing key, and waits no longer for the audit sink', { hsmId })
      const gone = await slot.running?.zeroize()
      slot.isAwaitingAudit = false
      if (gone !== undefined && E.isLeft(gone)) awaitAudit(slot, hsmId)
      else await shut(slot)
    }
    slot.cancelRetry = clock.after(AUDIT_WAIT_MILLIS_MAX, () => void inTurn(hsmId, giveUp))
  }

  const retryLater = (slot: Slot, hsmId: HsmId): void => {
    const delay = Math.min(RETRY_MILLIS * 2 ** slot.failures, RETRY_MILLIS_MAX)
    slot.failures += 1
    const retry = async (): Promise<void> => {
      await open(slot, hsmId)
      if (slot.running !== undefined) notify({ hsmId, what: 'returned' })
    }
    slot.cancelRetry = clock.after(delay, () => void inTurn(hsmId, retry))
  }

  const crashNow = async (slot: Slot): Promise<void> => {
    slot.cancelRetry()
    const { running } = slot
    slot.running = undefined
    await running?.crash()
  }

  /** Reopens an HSM after a failed write or a generator alarm. The result of opening decides whether the HSM can continue. */
  const recover = async (slot: Slot, hsmId: HsmId, why: HsmOpenFailure): Promise<void> => {
    // The HSM was switched off in the meantime.
    if (slot.running === undefined) return
    await crashNow(slot)
    if (clock.monotonicMillis() - slot.openedAt > WELL_MILLIS) slot.failures = 0
    logger.log('warn', 'opening a failed HSM again', { hsmId })
    if (slot.failures === 0) {
      slot.failures = 1
      await open(slot, hsmId)
    } else {
      slot.trouble = {
        condition: 'stopped',
        reason: `${hsmId} failed again and again. ${describeHsmFailure(why, hsmId)}`,
        ...(why._tag === 'StoreFull' && { isDiskFull: true }),
      }
      retryLater(slot, hsmId)
    }
    notify({ hsmId, what: slot.running === undefined ? 'failed' : 'returned' })
  }

  const described = ([hsmId, { running, trouble }]: [HsmId, Slot]): ReadonlyArray<HsmDescription> => {
    if (running !== undefined) return [running.describe()]
    if (trouble === undefined || trouble.condition === 'unfinished') return []
    const nothing = { position: 0, membershipVersion: 0, keys: 0, users: 0, digest: NO_DIGEST, lag: {} }
    return [{ hsmId, ...trouble, condition: trouble.condition, activated: false, ...nothing }]
  }

  const use: Slots['use'] = async (hsmId, work) => {
    const slot = slots.get(hsmId)
    if (slot === undefined) return refusal('unknownHsm', `This zone has no ${hsmId}.`)
    if (slot.running !== undefined) return work(slot.running)
    return refusal('damaged', slot.trouble?.reason ?? `${hsmId} is switched off.`)
  }

  /** Destroys the sealing key of a stopped HSM. Without the key the content is lost. */
  const destroyKeyOf = async (hsmId: HsmId): Promise<E.Either<ControlRefusal, void>> => {
    const { deviceKey } = storage.home(hsmId)
    const keys = await readDeviceKeys(deviceKey)
    if (E.isLeft(keys)) {
      const isGone = keys.left._tag === 'DeviceKeyMissing' || keys.left._tag === 'DeviceKeyMalformed'
      return isGone ? E.right(undefined) : refusal('damaged', 'The sealing key cannot be reached.')
    }
    const destroyed = await destroySealingKey(deviceKey, keys.right)
    return E.isLeft(destroyed) ? refusal('damaged', 'The sealing key could not be destroyed.') : E.right(undefined)
  }

  /** Stops a zeroised HSM after its start. */
  const shut = async (slot: Slot): Promise<void> => {
    if (slot.running?.describe().condition !== 'zeroized') return
    await slot.running.stop()
    slot.running = undefined
    slot.trouble = { condition: 'zeroized', reason: 'The HSM was zeroized.' }
  }

  return {
    ids: () => [...slots.keys()],
    running: (hsmId) => slots.get(hsmId)?.running,
    use,
    describe: () => [...slots].flatMap(described),
    openAll: async (hsmIds) => {
      const opening = hsmIds.map((hsmId) =>
        inTurn(hsmId, async (slot) => {
          await open(slot, hsmId)
          if (!slot.isAwaitingAudit) await shut(slot)
        }),
      )
      await Promise.all(opening)
    },
    provision: (request) =>
      inTurn(request.hsmId, async (slot) => {
        const { hsmId } = request
        slot.trouble = undefined
        // An existing HSM is not provisioned again, even if it is off or fails to open at the moment.
        if ((await storage.list()).includes(hsmId)) await open(slot, hsmId)
        if (slot.running !== undefined || isStopped(slot) || hasEnded) return
        await storage.remove(hsmId)
        const created = await createHsm({ ...envOf(hsmId), random: slot.random }, storage.home(hsmId), request)
        if (E.isLeft(created)) slot.trouble = troubleOf(hsmId, created.left)
        // The HSM's keys came from a repeating generator, so they may be predictable. The next request provisions the HSM again.
        else if (!slot.random.isHealthy()) slot.trouble = troubleOf(hsmId, { _tag: 'HsmUnprovisioned' })
        else await open(slot, hsmId)
      }),
    decommission: async (hsmId, awaitsAudit) => {
      if (!slots.has(hsmId)) return E.right(undefined)
      return inTurn(hsmId, async (slot) => {
        if (awaitsAudit && slot.running?.hasSealingKey() && !(await slot.running.erase(AUDIT_WAIT_MILLIS))) {
          awaitAudit(slot, hsmId)
          return refusal('unready', 'The audit sink has not collected the last records of the HSM.')
        }
        slot.cancelRetry()
        const gone = await (slot.running?.zeroize() ?? destroyKeyOf(hsmId))
        if (E.isLeft(gone)) return gone
        await slot.running?.stop()
        slots.delete(hsmId)
        return gone
      })
    },
    crash: (hsmId) => inTurn(hsmId, crashNow),
    restart: (hsmId) =>
      inTurn(hsmId, async (slot) => {
        slot.failures = 0
        await open(slot, hsmId)
      }),
    whileOff: (hsmId, work) =>
      slots.has(hsmId) ? inTurn(hsmId, async ({ running }) => (running === undefined ? work() : undefined)) : work(),
    end: async (how) => {
      hasEnded = true
      const ending = [...slots.keys()].map((hsmId) =>
        inTurn(hsmId, async (slot) => {
          slot.cancelRetry()
          if (how === 'crash') return crashNow(slot)
          await slot.running?.stop()
          slot.running = undefined
        }),
      )
      await Promise.all(ending)
    },
  }
}
