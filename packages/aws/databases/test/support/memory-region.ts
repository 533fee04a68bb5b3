import * as E from 'fp-ts/lib/Either.js'
import type { Caller, Input, Service } from '@hsmlab/aws-front'
import { openService } from '@hsmlab/aws-kit'
import { nobleEngine } from '@hsmlab/crypto/noble'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import type { HasDisk } from '@hsmlab/event-store'
import { type Clock, type KeyValueStore, LENIENT, STRICT } from '@hsmlab/ports'
import { memoryDisk, memoryLogger, seededRandom } from '@hsmlab/ports/memory'
import { DATABASES } from '../../src/definition.ts'
import { databasesEndingBy } from '../../src/lifecycle/endings.ts'
import type { DatabasesState } from '../../src/state/state.ts'
import { memoryDatabases } from './memory-databases.ts'
import { ACCOUNT, neighbours } from './neighbours.ts'

const DAY_MICROS = 86_400_000_000
const TICKS_MAX = 50

const callerIn = (place: Partial<AccountRegion>): Caller => ({
  accountRegion: { account: ACCOUNT, region: 'us-east-1', ...place },
  identity: { account: place.account ?? ACCOUNT, kind: 'user', name: 'alice' },
  isTemporary: false,
  refusalOf: () => undefined,
})

/** Timers run when `tick` is called, so that no test waits. */
const handClock = () => {
  const timers = new Map<number, () => void>()
  let [next, millis] = [0, 0]
  const clock: Clock = {
    wallMicros: () => 1_798_000_000_000_000 + millis * 1000,
    monotonicMillis: () => millis,
    after: (_delay, run) => {
      const id = (next += 1)
      timers.set(id, run)
      return () => void timers.delete(id)
    },
  }
  const tick = async (): Promise<void> => {
    millis += 5000
    const due = [...timers.values()]
    timers.clear()
    for (const run of due) run()
    await new Promise((resolve) => void setImmediate(resolve))
  }
  return { clock, tick, forgetTimers: () => timers.clear() }
}

/** A disk that a test can fill up, or close under the service that uses it. */
const breakableDisk = () => {
  const whole = memoryDisk()
  const state: { isFull: boolean; store?: KeyValueStore } = { isFull: false }
  const disk: HasDisk['disk'] = {
    ...whole,
    open: async (create) => {
      const opened = await whole.open(create)
      if (E.isLeft(opened)) return opened
      const store = (state.store = opened.right)
      return E.right<never, KeyValueStore>({
        ...store,
        batch: (operations) =>
          state.isFull ? Promise.resolve(E.left({ _tag: 'StoreUnavailable' })) : store.batch(operations),
      })
    },
  }
  return { disk, state }
}

/** How a service lists instances or snapshots: the operation, the request's name member, the response's list, and the status member. */
type Listing = readonly [string, string, string, string]
const LISTINGS: Readonly<Record<'rds' | 'redshift', readonly [Listing, Listing]>> = {
  rds: [
    ['DescribeDBInstances', 'DBInstanceIdentifier', 'DBInstances', 'DBInstanceStatus'],
    ['DescribeDBSnapshots', 'DBSnapshotIdentifier', 'DBSnapshots', 'Status'],
  ],
  redshift: [
    ['DescribeClusters', 'ClusterIdentifier', 'Clusters', 'ClusterStatus'],
    ['DescribeClusterSnapshots', 'SnapshotIdentifier', 'Snapshots', 'Status'],
  ],
}

const clientOf = (
  service: Service,
  [instances, snapshots]: readonly [Listing, Listing],
  tick: () => Promise<void>,
  place: Partial<AccountRegion>,
) => {
  const run = async (operation: string, input: Input) => {
    const row = service.rows[operation]
    if (row === undefined) throw new Error(`There is no ${operation}.`)
    return row.run(input, { caller: callerIn(place), requestId: 'test' })
  }
  /** Resolves to the output, or to the error code. */
  const ask = async (operation: string, input: Input = {}): Promise<Input | string> => {
    const answered = await run(operation, input)
    return E.isLeft(answered) ? answered.left.code : answered.right
  }
  /** Resolves to the error message. */
  const refusalOf = async (operation: string, input: Input): Promise<string> => {
    const answered = await run(operation, input)
    return E.isLeft(answered) ? answered.left.message : 'it was not refused'
  }
  const look = async ([operation, member, list, status]: Listing, name: string) => {
    const found = await ask(operation, { [member]: name })
    const [first = {}] = typeof found === 'string' ? [] : (found[list] as ReadonlyArray<Input>)
    return { described: first, status: typeof found === 'string' ? found : String(first[status]) }
  }
  /** Runs timers until the resource has the wanted status or error code, and returns its description. */
  const untilIn =
    (listing: Listing) =>
    async (name: string, wanted: string): Promise<Input> => {
      for (let ticks = 0; ; ticks += 1) {
        const { described, status } = await look(listing, name)
        if (status === wanted) return described
        if (ticks === TICKS_MAX) throw new Error(`${name} is ${status}, not ${wanted}`)
        await tick()
      }
    }
  const statusOf = async (name: string): Promise<string> => (await look(instances, name)).status
  return { ask, refusalOf, statusOf, until: untilIn(instances), untilSnapshot: untilIn(snapshots) }
}

/** RDS or Redshift on an in-memory disk, with fake database servers. */
export const memoryRegion = (name: 'rds' | 'redshift', strict = false) => {
  const [random, memory] = [seededRandom('databases'), memoryDatabases()]
  const { disk, state: diskState } = breakableDisk()
  const { clock, tick, forgetTimers } = handClock()
  const { callService, ...kms } = neighbours(random)
  let aheadMicros = 0
  const open = async () => {
    const now = () => clock.wallMicros() + aheadMicros
    const ports = {
      clock,
      random,
      logger: memoryLogger(),
      engine: nobleEngine({ random }),
      now,
      rootKey: new Uint8Array(32),
    }
    const opened = await openService(
      DATABASES,
      {
        ...ports,
        strictness: strict ? STRICT : LENIENT,
        databaseEngine: () => memory.databases,
        callService,
        watchService: callService,
      },
      { disk, create: diskState.store === undefined },
    )
    if (E.isLeft(opened)) throw new Error(opened.left._tag)
    const { close, start, due, log, services } = opened.right
    const [dueWork, { store }, service] = [due!, log, services[name === 'rds' ? 0 : 1]!]
    start()
    const clientIn = (place: Partial<AccountRegion>) => clientOf(service, LISTINGS[name], tick, place)
    /** The state as `replay --verify` compares it: lists in the order of their ARNs. */
    const state = async () =>
      JSON.parse(DATABASES.canonical(log.state())) as {
        [List in keyof DatabasesState]: Array<NonNullable<ReturnType<DatabasesState[List]['get']>>>
      }
    const endingIn = (days: number) => [
      ...databasesEndingBy(log.state(), clock.wallMicros() + aheadMicros + days * DAY_MICROS),
    ]
    return { ...clientIn({}), clientIn, endingIn, close, dueWork, state, store }
  }
  /** Simulates kill -9 and a restart. */
  const killAndOpen = async () => {
    await diskState.store?.close()
    forgetTimers()
    memory.killAll()
    return open()
  }
  return {
    open,
    killAndOpen,
    kms,
    ...memory,
    tick,
    fillDisk: (isFull: boolean) => void (diskState.isFull = isFull),
    forward: (days: number) => void (aheadMicros += days * DAY_MICROS),
  }
}

/** The minimal input of CreateDBInstance. */
export const INSTANCE = {
  DBInstanceIdentifier: 'shop',
  DBInstanceClass: 'db.t4g.micro',
  Engine: 'postgres',
  AllocatedStorage: 20,
  MasterUsername: 'owner',
  MasterUserPassword: 'pass-word-1',
}

/** The minimal input of CreateCluster. */
export const CLUSTER = {
  ClusterIdentifier: 'sales',
  NodeType: 'ra3.large',
  MasterUsername: 'admin',
  MasterUserPassword: 'Pass-word-1',
}
