/*
 * A permanent instance is the user's: it may have other passwords, one HSM, users with our names, and its own key store. Before the first
 * change, a run therefore checks its logins and works out what its faults would destroy. A shipped scenario adapts to the instance, and
 * is refused if it would destroy something. The user's own file runs as it is written, after a confirmation.
 */
import * as E from 'fp-ts/lib/Either.js'
import {
  type AsyncResult,
  endangersHsm,
  Fault,
  type FaultName,
  type InstanceStatus,
  type Loss,
  lossesOrUnchecked,
  lossText,
} from '@hsmlab/operator-api'
import { assertsAlarms } from '../file/alarms.ts'
import { lastingEffectsOf, withFreeUserNames } from '../file/footprint.ts'
import { placesIn } from '../file/places.ts'
import type { Scenario } from '../file/scenario.ts'
import { actionsOf, usesKms } from '../file/uses.ts'
import { keyStore, READY_MADE_ALIAS } from '../load/key-store.ts'
import type { RunningInstance } from '../ports/instance.ts'
import { moveMillisMax } from './alarm-watch.ts'
import { chooseFaults } from './choose-faults.ts'
import { clusterPlaces } from './cluster-places.ts'
import { loginProblemOf } from './load-target.ts'
import { checkInstance, notRun, untilSteady } from './prepare.ts'

export type Visit = Readonly<{
  /** Names the instance in a sentence. */
  name: string
  isShipped: boolean
  seed: number
  log: (text: string) => void
  /** Names the losses of `action`, and asks. Left: the user has not agreed. */
  confirm: (action: string, losses: ReadonlyArray<Loss>) => AsyncResult<void>
  signal: AbortSignal
}>

/** `leftOut`: the part of a shipped scenario that does not run on this instance. */
export type GuestScenario = Readonly<{ scenario: Scenario; leftOut?: string }>

const isAliasClient = ({ kind, key }: NonNullable<Scenario['load']>[number]): boolean =>
  kind === 'encrypt-kms' && key === undefined

/** A shipped scenario that runs on a permanent instance ends with as many HSMs as it found. */
const withHsmCount = (scenario: Scenario, active: number): Scenario => ({
  ...scenario,
  assertions: (scenario.assertions ?? []).map((each) =>
    each._tag === 'hsms' ? { ...each, params: { active } } : each,
  ),
})

/** Why a shipped scenario cannot run its steps on a cluster with this number of HSMs, and this key store of the user's. */
const misfitOf = (
  { name, timeline = [] }: Scenario,
  hsmCount: number,
  store: Readonly<{ id: string; isConnected: boolean }> | undefined,
): string | undefined => {
  const places = timeline.flatMap((step) => (step._tag === 'fault' ? Object.values(step.fault).flatMap(placesIn) : []))
  const needed = Math.max(...places.map((place) => (place._tag === 'hsm' ? place.number : 0)))
  if (needed > hsmCount) return `${name} needs ${needed} HSMs, and the cluster has ${hsmCount}.`
  return store?.isConnected === false
    ? `${name} needs the cluster's key store ${store.id}, which is not connected.`
    : undefined
}

/**
 * The sets of faults that a run may inject. An HSM that is chosen only during the run can be any of them. The fault `removal` stands for
 * the deletion of an HSM.
 */
const harmfulFaultsOf = async (
  scenario: Scenario,
  instance: RunningInstance,
  status: InstanceStatus,
  removal: 'replace-hsm' | 'tamper',
): Promise<ReadonlyArray<ReadonlyArray<Fault>>> => {
  const places = clusterPlaces(instance, 1, (key) => key)
  places.number(status)
  const hsms = status.clusters[0]?.hsms ?? []
  const steps = [
    ...(scenario.timeline ?? []).flatMap((step) =>
      step._tag === 'fault' && endangersHsm(step.fault['fault'] as FaultName) ? [step.fault] : [],
    ),
    ...actionsOf(scenario).flatMap((action) => (action.do === 'delete-hsm' ? { fault: removal, hsm: action.hsm } : [])),
  ]
  // An incident aims at the HSM with the program's session keys.
  const isOpen = ({ hsm }: (typeof steps)[number]): boolean =>
    placesIn(hsm).some(
      ({ _tag }) => _tag === 'any' || _tag === 'creator' || (_tag === 'hsm' && scenario.incident !== undefined),
    )
  const resolved = await Promise.all(
    steps
      .filter((step) => !isOpen(step))
      .flatMap(places.expand)
      .map(places.fault),
  )
  const certain = resolved.flatMap((fault) => (E.isRight(fault) ? [fault.right] : []))
  const open = [
    ...steps.filter(isOpen),
    ...((scenario.setup?.hsms ?? Infinity) < hsms.length ? [{ fault: removal }] : []),
  ]
  if (open.length === 0) return [certain]
  return hsms.map(({ hsmId: hsm }) => [...certain, ...open.map((step): unknown => ({ ...step, hsm })).filter(Fault.is)])
}

/** The existing users that a step deletes, or whose password it takes away. */
const userLossesOf = (scenario: Scenario, clusterId: string, existing: ReadonlyArray<string>): ReadonlyArray<Loss> =>
  actionsOf(scenario).flatMap((action) =>
    (action.do === 'delete-user' || action.do === 'set-password' || action.do === 'lock-out') &&
    existing.includes(action.user)
      ? {
          kind: action.do === 'delete-user' ? 'user' : 'password',
          clusterId,
          username: action.user,
          role: action.role ?? 'crypto-user',
        }
      : [],
  )

const faultLossesOf = async (
  scenario: Scenario,
  instance: RunningInstance,
  status: InstanceStatus,
): Promise<ReadonlyArray<Loss>> => {
  const lossesWith = async (removal: 'replace-hsm' | 'tamper'): Promise<ReadonlyArray<Loss>> => {
    const losses: Loss[] = []
    for (const faults of await harmfulFaultsOf(scenario, instance, status, removal))
      losses.push(...lossesOrUnchecked(await instance.losses(faults)))
    return losses
  }
  const hsmCount = status.clusters[0]?.hsms.length ?? 0
  const deletions = actionsOf(scenario).filter((action) => action.do === 'delete-hsm').length
  const removes = deletions > 0 || (scenario.setup?.hsms ?? Infinity) < hsmCount
  // A deleted HSM hands over its keys, but has no successor that could take its users and policies. A last HSM leaves them in a backup.
  const withoutSuccessor = removes && hsmCount > 1 ? await lossesWith('tamper') : []
  return [
    ...(await lossesWith('replace-hsm')),
    ...withoutSuccessor.filter((loss) => 'username' in loss || loss.kind === 'policy'),
  ]
}

const clockLossesOf = async (scenario: Scenario, instance: RunningInstance): Promise<ReadonlyArray<Loss>> => {
  if (!assertsAlarms(scenario)) return []
  const seen = await instance.alarms()
  return lossesOrUnchecked(
    E.isLeft(seen) ? seen : await instance.clockLosses(moveMillisMax(scenario, seen.right.alarms)),
  )
}

/** Checks that a scenario may run on a permanent instance, and announces it. Left: nothing was changed. */
export const admitGuest = async (
  asked: Scenario,
  instance: RunningInstance,
  visit: Visit,
): AsyncResult<GuestScenario> => {
  const { name, isShipped, log, signal } = visit
  const fresh = instance.containers === undefined ? 'add --fresh' : 'use --fresh instead of --docker'
  const refuse = (why: string) => notRun(`${why}\nNothing was changed. To run it on a temporary instance, ${fresh}.`)
  const store = usesKms(asked) ? await keyStore(instance).ofCluster() : E.right(undefined)
  // The key store of `alias/hsmlab` cannot be removed afterwards, and a cluster takes only one.
  const dropsClient =
    isShipped && asked.load?.some(isAliasClient) === true && E.isRight(store) && store.right?.isConnected !== true
  const fitted = dropsClient ? { ...asked, load: asked.load?.filter((client) => !isAliasClient(client)) ?? [] } : asked
  const checked = await checkInstance(fitted, instance, false)
  const status = E.isLeft(checked) ? checked : await untilSteady(fitted, instance, signal)
  if (E.isLeft(status)) return status
  const clusterId = status.right.clusters[0]?.clusterId ?? ''

  const ownStore = E.isRight(store) && usesKms(fitted) && store.right?.isReadyMade === false ? store.right : undefined
  const createsStore = usesKms(fitted) && E.isRight(store) && store.right === undefined
  const hsmCount = fitted.setup?.hsms ?? status.right.clusters[0]?.hsms.length ?? 0
  const problem =
    (isShipped && misfitOf(fitted, hsmCount, ownStore)) ||
    (await loginProblemOf(fitted, instance, status.right, createsStore && isShipped))
  if (problem !== undefined) return refuse(problem)
  const hasUsers = fitted.setup?.users !== undefined || actionsOf(fitted).some((action) => 'user' in action)
  const contents = hasUsers ? await instance.contents() : E.right({ hsms: [] })
  if (E.isLeft(contents)) return contents
  const users = contents.right.hsms.flatMap((hsm) => (hsm.isMember ? hsm.users : []))
  const scenario = isShipped ? withHsmCount(withFreeUserNames(fitted, users), hsmCount) : fitted
  const expanded = await chooseFaults(scenario, instance, status.right, visit.seed)
  if (E.isLeft(expanded)) return expanded
  const found = [
    ...(await faultLossesOf(scenario, instance, status.right)),
    ...(await clockLossesOf(scenario, instance)),
    ...userLossesOf(scenario, clusterId, users),
  ]
  const losses = [...new Map(found.map((loss) => [JSON.stringify(loss), loss])).values()]
  const action = `At worst, ${asked.name}`
  if (isShipped && losses.length > 0) return refuse(lossText(action, losses))

  const count = (name: string): number => actionsOf(scenario).filter((each) => each.do === name).length
  const hsmsLeft = hsmCount + count('create-hsm') - count('delete-hsm')
  const lasting = [
    ...lastingEffectsOf(expanded.right),
    ...(hsmsLeft <= 0 ? ['a cluster without HSMs'] : []),
    ...(ownStore !== undefined && scenario.load?.some(isAliasClient) ? ['a KMS key that is pending deletion'] : []),
    ...(createsStore ? [`the key store of ${READY_MADE_ALIAS} with its user`] : []),
  ]
  const leftOut = dropsClient ? 'the KMS client, because the cluster has no connected key store' : undefined
  log(`${asked.name} will disturb ${name}. To use a temporary instance, ${fresh}.`)
  log(
    `If it passes, it leaves ${lasting.length === 0 ? 'only records in the logs' : lasting.join(', ')}.${leftOut === undefined ? '' : ` It runs without ${leftOut}.`}`,
  )
  return E.map(() => ({ scenario, ...(leftOut && { leftOut }) }))(await visit.confirm(action, losses))
}
