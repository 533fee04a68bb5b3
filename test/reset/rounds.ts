import { setTimeout as after } from 'node:timers/promises'
import type { ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { withControl } from '@hsmlab/adapter-node/local'
import { type Fault, faultArguments } from '@hsmlab/operator-api'
import { hsmsOf } from '../support/cluster.ts'
import { type Home, logLinesOf, type Owner, type PermanentInstance } from '../support/instance.ts'
import { until } from '../support/until.ts'
import type { OpenWork } from './open-work.ts'
import { changeState, must, type Scene, stateOf } from './scene.ts'

/** The time in which the work reaches the point at which it waits. No assertion depends on it. */
const ARRIVAL_MILLIS = 30

/** Opens the work, injects the faults, and continues the work. Resolves to a function that closes the work's connections. */
export const leaveBehind = async (scene: Scene, faults: ReadonlyArray<Fault>, work: ReadonlyArray<OpenWork>) => {
  const ends: Array<() => unknown> = []
  const owner: Owner = { teardown: (end) => void ends.push(end) }
  const steps = await Promise.all(work.map((open) => open(owner, scene)))
  for (const fault of faults) {
    const injected = withControl(scene.data, ({ call }) => call('chaosInject', { fault }))
    // The call waits for the new HSM, so it is open work too.
    if (fault.fault === 'replace-hsm') {
      await until(
        () => hsmsOf(scene),
        (hsms) => hsms.some(({ hsmId }) => !scene.hsmIds.includes(hsmId)),
      )
      continue
    }
    const done = await injected
    if (E.isLeft(done)) throw new Error(done.left.message)
  }
  for (const step of steps) step()
  await after(ARRIVAL_MILLIS)
  return () => ends.forEach((end) => void end())
}

/** Takes a checkpoint. Resolves to a function that checks one reset to it, and resolves to the milliseconds that the reset took. */
export const resetRounds = async (scene: Scene) => {
  const expected = await stateOf(scene)
  await must(scene.control.call('checkpoint', {}))
  return async (t: ExecutionContext, faults: ReadonlyArray<Fault>, work: ReadonlyArray<OpenWork>): Promise<number> => {
    await changeState(scene)
    const close = await leaveBehind(scene, faults, work)
    const begin = performance.now()
    const reset = await withControl(scene.data, ({ call }) => call('reset', {}))
    const millis = performance.now() - begin
    const title = faults.map(faultArguments).join(', ')
    t.deepEqual(reset, E.right({}), title)
    t.deepEqual(await stateOf(scene), expected, title)
    close()
    return millis
  }
}

export const checkClosedInTime = async (t: ExecutionContext, home: Home): Promise<void> => {
  t.notRegex(JSON.stringify(await logLinesOf(home)), /did not close in time/)
}

/** Checks that the process exits after its services have closed by themselves. Resolves to the milliseconds that this took. */
export const checkStop = async (t: ExecutionContext, instance: PermanentInstance, how: 'down' | NodeJS.Signals) => {
  const begin = performance.now()
  if (how === 'down') t.like(await instance.hsmlab('down'), { status: 0 })
  else instance.process.kill(how)
  t.is(await instance.exited, 0)
  const millis = performance.now() - begin
  await checkClosedInTime(t, instance)
  return millis
}
