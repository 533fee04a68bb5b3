import assert from 'node:assert/strict'
import type { ClusterClient } from '@hsmlab/client'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import type { Hsm } from '@hsmlab/hsm-node'
import type { OperationName } from '@hsmlab/protocol'
import type { Zone } from '../../src/bus/network.ts'
import type { Delivery } from '../../src/bus/wire.ts'
import { CUSTOMER } from '../../src/cluster/controller-machine.ts'
import { type Placement, placementsOf, proxyNamed } from '../../src/cluster/cluster.ts'
import { CONTROL_ZONE } from '../../src/cluster/places.ts'
import type { ProgramName } from '../../src/cluster/programs.ts'
import { newWorld } from '../../src/cluster/world.ts'
import { ground } from '../../src/ground.ts'
import { type Journal, newJournal, type WorkRecord } from '../../src/history/record.ts'
import { beginHistory, type History } from '../../src/history/run-history.ts'
import type { Fault, Operation, Plan, Step } from '../../src/history/steps.ts'

/**
 * A simulated cluster that a test controls step by step.
 *
 * A seed stops reaching its bug as soon as the planner or the timing changes, and its test then passes for the wrong reason. A script
 * waits for each state that it needs, and throws if that state does not come. Virtual time passes only while the script awaits a method.
 */

export type Settings = Partial<Pick<Plan, 'syncPeriodMillis' | 'replaceAfterMillis' | 'waived'>>
export type Script = (cluster: ScriptedCluster) => Promise<void>

/** The script ends a fault itself, so the fault has no duration. */
type OpenEnded<Each = Fault> = Each extends unknown ? Omit<Each, 'millis'> : never
type HsmConnection = ReturnType<ClusterClient['connections']>[number]
type Zones = Zone | ReadonlyArray<Zone>

/** Shorter than any network delay or disk write, so that a script can act between two messages. */
const POLL_MILLIS = 0.09
const WAIT_MILLIS_MAX = 15_000

const linksBetween = (from: Zones, to: Zones): ReadonlyArray<readonly [Zone, Zone]> =>
  [from].flat().flatMap((source) => [to].flat().map((target) => [source, target] as const))

class ScriptedCluster {
  readonly #history: History
  readonly #plan: Plan
  readonly #journal: Journal
  readonly #deliveries: ReadonlyArray<Delivery>
  readonly #steps: Step[] = []

  constructor(history: History, plan: Plan, journal: Journal, deliveries: ReadonlyArray<Delivery>) {
    this.#history = history
    this.#plan = plan
    this.#journal = journal
    this.#deliveries = deliveries
  }

  now(): number {
    return this.#history.now()
  }

  wait(millis: number): Promise<void> {
    return this.#history.cluster.world.clock.advance(millis)
  }

  async until(description: string, isReached: () => boolean): Promise<void> {
    const deadline = this.now() + WAIT_MILLIS_MAX
    while (!isReached()) {
      assert.ok(this.now() < deadline, `the script waited in vain until ${description}`)
      await this.wait(POLL_MILLIS)
    }
  }

  /** Waits until the next request with this subject reaches its server. The reply has not arrived yet. */
  async untilRequest(subject: string): Promise<void> {
    let next = this.#deliveries.length
    await this.until(`a request reaches ${subject}`, () => {
      const fresh = this.#deliveries.slice(next)
      next += fresh.length
      return fresh.some((delivery) => delivery.kind === 'question' && delivery.subject === subject)
    })
  }

  /** Starts an operation without waiting for it. */
  start(program: ProgramName, operation: Operation): WorkRecord {
    const step = { kind: 'work', id: this.#steps.length, at: this.now(), program, operation } as const
    this.#steps.push(step)
    return this.#history.startWork(step)
  }

  /** Waits for a started operation. Returns `ok`, or the name of its error. */
  async outcome(record: WorkRecord): Promise<string> {
    await this.until(`${record.step.operation.type} returns`, () => record.outcome._tag !== 'pending')
    return record.outcome._tag === 'failed' ? record.outcome.ckr : record.outcome._tag
  }

  attempt(program: ProgramName, operation: Operation): Promise<string> {
    return this.outcome(this.start(program, operation))
  }

  /** Runs an operation that must succeed. Returns the id of its step, which also identifies a key that it created. */
  async run(program: ProgramName, operation: Operation): Promise<number> {
    const record = this.start(program, operation)
    assert.equal(await this.outcome(record), 'ok', `${operation.type} failed: ${JSON.stringify(record.outcome)}`)
    return record.step.id
  }

  /** Whether a search by the program lists the key. */
  async finds(program: ProgramName, key: number): Promise<boolean> {
    const search = await this.run(program, { type: 'find' })
    return this.#journal.found.get(search)?.includes(this.#handleOf(key)) === true
  }

  /** Starts a fault. Returns a function that ends it. */
  inject(openEnded: OpenEnded): () => void {
    const fault = { ...openEnded, millis: Infinity }
    this.#steps.push({ kind: 'fault', id: this.#steps.length, at: this.now(), fault })
    return this.#history.startFault(fault)
  }

  cutOneWay(from: Zones, to: Zones): () => void {
    return this.inject({ type: 'cut', links: linksBetween(from, to) })
  }

  cut(some: Zones, others: Zones): () => void {
    return this.inject({ type: 'cut', links: [...linksBetween(some, others), ...linksBetween(others, some)] })
  }

  /** Leaves a backlog on these links, as low bandwidth does. New messages wait behind it, even after all faults have ended. */
  congest(from: Zones, to: Zones, millis: number): void {
    const { network } = this.#history.cluster.world.bus
    network.setFaults({ delayMin: millis, delayMax: millis })
    for (const [source, target] of linksBetween(from, to)) assert.equal(network.transit(source, target, 0).length, 1)
    network.calm()
  }

  /** Deletes the zone's member, and asks for a new HSM at its address. The zone is cut off meanwhile, so the old HSM survives. */
  async recreateHsm(availabilityZone: AvailabilityZone): Promise<void> {
    const machine = this.#history.cluster.controller
    const [controller, cluster, hsmId] = [machine.controller(), machine.cluster(), this.memberIn(availabilityZone)]
    assert.ok(controller !== undefined && cluster !== undefined, 'the controller is down')
    const { clusterId } = cluster
    const ipAddress = cluster.hsms[hsmId]?.place.eniIp
    const count = (): number => Object.keys(machine.cluster()?.hsms ?? {}).length
    const before = count()
    const reconnect = this.cut(CONTROL_ZONE, availabilityZone)
    const fault = { type: 'delete-hsm', zone: availabilityZone } as const
    this.#steps.push({ kind: 'fault', id: this.#steps.length, at: this.now(), fault })
    void controller.deleteHsm(CUSTOMER, { clusterId, which: { by: 'HsmId', value: hsmId } })
    await this.until('the HSM is deleted', () => count() < before)
    reconnect()
    void controller.createHsm(CUSTOMER, { clusterId, availabilityZone, ipAddress })
    await this.until('a new HSM is listed', () => count() === before)
  }

  /** The id of the zone's member of the cluster, according to the controller. */
  memberIn(zone: AvailabilityZone): HsmId {
    return this.#placementIn(zone).place.hsmId
  }

  /** The state of the zone's member, according to the controller. */
  stateIn(zone: AvailabilityZone): string | undefined {
    return this.#history.cluster.controller.cluster()?.hsms[this.memberIn(zone)]?.state
  }

  /** A running HSM of the zone: by default its member. */
  hsmIn(zone: AvailabilityZone, hsmId: HsmId = this.memberIn(zone)): Hsm | undefined {
    return this.#placementIn(zone).machine.hsmNode()?.hsm(hsmId)
  }

  hasKey(zone: AvailabilityZone, key: number): boolean {
    return this.hsmIn(zone)?.keyHandles().includes(this.#handleOf(key)) === true
  }

  /** The proxy's connection to the zone's member. */
  connectionTo(zone: AvailabilityZone): HsmConnection | undefined {
    const connections = proxyNamed(this.#history.cluster, 'proxy')?.client()?.connections()
    return connections?.find(({ hsmId }) => hsmId === this.memberIn(zone))
  }

  /** The members of the cluster, according to the proxy. */
  hsmsOfProxy(): ReadonlyArray<HsmId> {
    return (proxyNamed(this.#history.cluster, 'proxy')?.client()?.connections() ?? []).map(({ hsmId }) => hsmId)
  }

  /** Counts the proxy's requests of one kind to the zone's member. */
  requestsTo(zone: AvailabilityZone, name: OperationName): Readonly<{ answered: number; failed: number }> {
    const operations = this.connectionTo(zone)?.operations() ?? []
    const { latencies = [], failed = 0 } = operations.find(({ operation }) => operation === name) ?? {}
    return { answered: latencies.reduce((sum, count) => sum + count, 0), failed }
  }

  isLoggedIn(): boolean {
    return proxyNamed(this.#history.cluster, 'proxy')?.isLoggedIn() === true
  }

  /** Ends all faults, and asserts that the history keeps all promises. `faultyZone` adds the checks for faults in a single zone. */
  async finish(faultyZone?: AvailabilityZone): Promise<void> {
    const violations = await this.#history.finish({ ...this.#plan, faultyZone, steps: this.#steps })
    assert.ok(violations.length === 0, violations.map(({ promise, what }) => `${promise}: ${what}`).join('\n'))
  }

  #placementIn(zone: AvailabilityZone): Placement {
    const placement = placementsOf(this.#history.cluster).find(({ place }) => place.zone === zone)
    assert.ok(placement !== undefined, `${zone} has no HSM`)
    return placement
  }

  #handleOf(key: number): number {
    const handle = this.#journal.keys.get(key)?.views[0]?.handle
    assert.ok(handle !== undefined, `step ${key} created no key`)
    return handle
  }
}

/** Runs a script on a new cluster. Rejects if an assertion fails. The seed decides only the small delays of networks and disks. */
export const runScript = async (script: Script, settings: Settings, seed: number): Promise<void> => {
  const plan: Plan = {
    seed,
    cryptography: 'stand-in',
    syncPeriodMillis: 200,
    faultsEndAt: Infinity,
    faultyZone: undefined,
    fromNothing: false,
    waived: false,
    replaceAfterMillis: undefined,
    steps: [],
    ...settings,
  }
  const deliveries: Delivery[] = []
  const world = newWorld(ground, String(seed), plan.cryptography, undefined, (delivery) => deliveries.push(delivery))
  const journal = newJournal()
  // Without snapshots, a script may damage any log.
  const history = await beginHistory(ground, world, plan, { snapshots: false }, journal)
  await script(new ScriptedCluster(history, plan, journal, deliveries))
}
