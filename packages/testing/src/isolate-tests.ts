/**
 * Gives each test of a file a fresh cluster, through the hooks of vitest, jest or node:test.
 *
 * A reset before each test would undo the runner's own `beforeAll`, and no runner reports to which block a change belongs. The suite
 * therefore uses our `beforeAll`, which saves the state in a numbered checkpoint until its block ends. A fault or clock jump from any other
 * place between two tests fails the next test. Other changes may come from a client in the background, so they only add the fix to later
 * failures.
 */

import { mutex } from '@hsmlab/base'
import type { HsmError } from '@hsmlab/node-client'
import {
  checkpointIn,
  type ControlMethods,
  LOCAL_ERROR,
  type MissedFaults,
  type ResultOf,
  revisionOf,
} from '@hsmlab/operator-api'
import { openRoute, type Route } from './route.ts'
import { fileEndOf, isTopOfNodeTest, registerLast, type RunningTest, runningTest } from './running-test.ts'
import { internalsOf, reportMissed } from './start-cluster.ts'
import type { TestCluster } from './test-cluster.ts'

type Hook = (run: () => Promise<void>) => unknown

/** The module `vitest`, `@jest/globals` or `node:test`. */
export type TestRunner = Readonly<{ beforeEach: Hook; afterEach: Hook }> &
  (Readonly<{ beforeAll: Hook; afterAll: Hook }> | Readonly<{ before: Hook; after: Hook }>)

export interface IsolatedTests {
  /**
   * Like the runner's hook, but its keys, faults and clock jumps last for all tests of the `describe` block or file. If the runner's own hook
   * injects a fault or moves the clock, the next test fails with the fix. Keys from that hook are removed.
   */
  readonly beforeAll: (setUp: () => unknown) => void
}

type Snapshot = Readonly<{
  requests: number
  revision: string
  faults: ReadonlyMap<string, string>
  /** `undefined` while a service that keeps the time is killed. */
  aheadMicros: number | undefined
}>

/** The default of jest, 5 s, is too short for a start on a busy machine. */
const HOOK_MILLIS_MAX = 120_000
/** The clock's offset is measured, so a smaller difference need not be a jump. */
const JUMP_MICROS_MIN = 10_000_000
const FIX = 'Move that set-up into the test, or into the beforeAll that isolateTests returns.'

const snapshotOf = async (cluster: TestCluster): Promise<Snapshot> => {
  const read = <Method extends keyof ControlMethods>(method: Method) =>
    internalsOf(cluster).operator<ResultOf<ControlMethods[Method]>>(method, {})
  const [faults, logs, clock, { count }] = await Promise.all([
    read('chaosList'),
    read('logs'),
    read('clock').catch((error: HsmError) =>
      error.code === LOCAL_ERROR.serviceAway ? undefined : Promise.reject(error),
    ),
    read('requestCount'),
  ])
  const ofSuite = [...faults.active, ...faults.ended].filter(({ by }) => by === undefined)
  return {
    requests: count,
    revision: revisionOf(logs, faults),
    faults: new Map(ofSuite.map(({ id, text }) => [id, text])),
    aheadMicros: clock?.aheadMicros,
  }
}

const scopesOf = async (cluster: TestCluster, route: Route) => {
  const { operator, setUps, isStopped } = internalsOf(cluster)
  route.enter()
  const inSlot = (method: 'checkpoint' | 'reset', slot: number) => operator(method, checkpointIn(slot))
  /** The slot from which tests start, and the slot that the main checkpoint equals. */
  let [top, current] = [0, 0]
  /** The state after the last test or set-up. */
  let last: Snapshot | undefined
  let hasDroppedChanges = false
  const push = async (): Promise<void> => {
    await inSlot('checkpoint', top + 1)
    await cluster.checkpoint()
    current = top += 1
    setUps.add(checkpointIn(top).name ?? '')
    last = await snapshotOf(cluster)
  }
  const droppedFaults = async (before: Snapshot): Promise<ReadonlyArray<string>> => {
    // Without a request, only background work has changed the cluster.
    if ((await operator<Readonly<{ count: number }>>('requestCount', {})).count === before.requests) return []
    const now = await snapshotOf(cluster)
    hasDroppedChanges ||= now.revision !== before.revision
    const faults = [...now.faults].filter(([id]) => !before.faults.has(id)).map(([, text]) => text)
    const [from, to] = [before.aheadMicros, now.aheadMicros]
    return from !== undefined && to !== undefined && to - from > JUMP_MICROS_MIN ? [...faults, 'clock forward'] : faults
  }
  await push()
  return {
    push,
    pop: async (): Promise<void> => {
      const slot = checkpointIn(top)
      top -= 1
      if (!isStopped()) reportMissed(await operator<MissedFaults>('takeMissedFaults', slot))
    },
    restore: async (): Promise<void> => {
      route.enter()
      const dropped = last === undefined ? [] : await droppedFaults(last)
      last = undefined
      await operator('reset', checkpointIn(current === top ? undefined : top))
      if (current !== top) await cluster.checkpoint()
      current = top
      if (dropped.length > 0)
        throw new Error(`A reset has undone set-up from outside a test: ${dropped.join(', ')}. ${FIX}`)
    },
    endTest: async (test: RunningTest): Promise<void> => {
      last = await snapshotOf(cluster)
      const missed = await operator<MissedFaults>('takeMissedFaults', {})
      if (test.isSkipped()) return
      if (!test.hasFailed())
        return reportMissed({ ...missed, summary: missed.summary && `${missed.summary}\nTest: ${test.name}` })
      const note = hasDroppedChanges ? `The cluster changed outside a test, and was then reset. ${FIX}` : ''
      const text = [await cluster.refusals(), missed.summary, note].filter(Boolean).join('\n\n')
      if (text !== '') test.attach(text)
    },
  }
}

/**
 * Points the AWS clients of this process at the cluster, and resets it before each test. From this call on, a signed request for AWS or for
 * the shell's endpoint goes to the cluster or fails. The function also reports the faults that hit no call, and adds the refused calls of a
 * test to its failure. Call it once, at the top of the file. `runner` is the module `vitest`, `@jest/globals` or `node:test`.
 *
 * When the cluster is ready, its variables replace your AWS settings in `process.env`. If a test replaces or clears the whole environment, the
 * next test gets the variables again. Your settings return after the last hook, or when a file of node:test exits.
 */
export const isolateTests = (cluster: TestCluster | Promise<TestCluster>, runner: TestRunner): IsolatedTests => {
  const [before, after] = 'beforeAll' in runner ? [runner.beforeAll, runner.afterAll] : [runner.before, runner.after]
  const register = (hook: Hook, run: (context: unknown) => Promise<unknown>): void => {
    // jest takes a declared parameter for a callback, and vitest for a list of fixtures.
    const withoutParameters = async function (): Promise<void> {
      await run(arguments[0])
    }
    Reflect.apply(hook, undefined, [withoutParameters, 'beforeAll' in runner ? HOOK_MILLIS_MAX : undefined])
  }
  const route = openRoute(cluster, fileEndOf(runner))
  let opened: ReturnType<typeof scopesOf> | undefined
  const queue = mutex()
  /** node:test starts the hooks at the top of a file without waiting for earlier ones. */
  const inTurn = (step: (scopes: Awaited<ReturnType<typeof scopesOf>>) => unknown): Promise<unknown> =>
    queue(async () => step(await (opened ??= scopesOf(await cluster, route))))
  let running: RunningTest | undefined

  register(before, () => inTurn(() => undefined))
  // The suite's own clean-up needs the variables. Under node:test, a hook from after a top-level await runs even later than ours.
  const leave = (context: unknown) =>
    inTurn(() => (isTopOfNodeTest(context) ? process.prependOnceListener('exit', route.leave) : route.leave()))
  registerLast(!('beforeAll' in runner), () => register(after, leave))
  register(runner.beforeEach, async (context) => {
    const test = runningTest(context)
    if (test.isConcurrent)
      throw new Error('Concurrent tests would reset the cluster of each other. Remove "concurrent".')
    if (running?.hasSubtests() === true) return
    running = test
    await inTurn((scopes) => scopes.restore())
    if (test.search !== undefined && !(await (await cluster).beginTest(test.search.name))) test.search.skip()
  })
  register(runner.afterEach, async (context) => {
    const test = running
    if (test === undefined || test.context !== context) return
    running = undefined
    await inTurn((scopes) => scopes.endTest(test))
  })
  return {
    beforeAll: (setUp) => {
      let isPushed = false
      register(before, () =>
        inTurn(async (scopes) => {
          await scopes.restore()
          await setUp()
          await scopes.push()
          isPushed = true
        }),
      )
      register(after, () => inTurn((scopes) => isPushed && scopes.pop()))
    },
  }
}
