import test, { type ExecutionContext } from 'ava'
import { type Fault, faultArguments, faultNames } from '@hsmlab/protocol/local'
import { succeeds } from '../support/cluster.ts'
import { type Owner, startInstance, up } from '../support/instance.ts'
import { ownAddress } from '../support/network.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { requireTool } from '../support/tools.ts'
import { casesOf } from './fault-cases.ts'
import { OPEN_WORK, type OpenWork, startingDatabase } from './open-work.ts'
import { checkStop, leaveBehind, resetRounds } from './rounds.ts'
import { openScene } from './scene.ts'

const STOPS = ['down', 'SIGTERM', 'SIGINT'] as const
/** A round that takes longer is logged. */
const NOTABLE_MILLIS = 1000

const owner = sharedOwner(test)

const workOf = (t: ExecutionContext): ReadonlyArray<readonly [string, OpenWork]> => [
  ...Object.entries(OPEN_WORK),
  ...(requireTool(t, 'postgres') === undefined ? [] : [['a starting database', startingDatabase] as const]),
]

const note = (t: ExecutionContext, fault: Fault, what: string, millis: number): void => {
  if (millis > NOTABLE_MILLIS) t.log(`${faultArguments(fault)}, ${what}: ${Math.round(millis)} ms`)
}

const startPermanent = async (t: Owner) => {
  const listen = ownAddress()
  const args = ['--allow-reset', '--listen', listen]
  const instance = await startInstance(t, { permanent: true, args })
  return { instance, args, scene: await openScene(t, instance, listen) }
}

const startRounds = async (permanent: boolean) => {
  const listen = ownAddress()
  const scene = permanent
    ? (await startPermanent(owner)).scene
    : await openScene(owner, await startInstance(owner, { args: ['--listen', listen] }), listen)
  return { hsm: scene.hsm, check: await resetRounds(scene) }
}
let temporary: ReturnType<typeof startRounds> | undefined
let permanent: ReturnType<typeof startRounds> | undefined

for (const name of faultNames) {
  test.serial(`a temporary instance is reset under ${name}, with each kind of open work`, async (t) => {
    const { hsm, check } = await (temporary ??= startRounds(false))
    for (const fault of casesOf(name, hsm)) {
      for (const [what, work] of workOf(t)) note(t, fault, what, await check(t, [fault], [work]))
    }
  })

  test.serial(`a permanent instance is reset under ${name}, with all open work`, async (t) => {
    const { hsm, check } = await (permanent ??= startRounds(true))
    const all = workOf(t).map(([, work]) => work)
    for (const fault of casesOf(name, hsm)) note(t, fault, 'all work', await check(t, [fault], all))
  })

  test.serial(`an instance stops under ${name}, with all open work, and starts again`, async (t) => {
    const all = workOf(t).map(([, work]) => work)
    for (let at = 0, count = 1; at < count; at += 1) {
      const { instance, args, scene } = await startPermanent(t)
      const cases = casesOf(name, scene.hsm)
      count = cases.length
      const [fault = cases[0], how = 'down'] = [cases[at], STOPS[(faultNames.indexOf(name) + at) % STOPS.length]]
      t.teardown(await leaveBehind(scene, [fault], all))
      note(t, fault, how, await checkStop(t, instance, how))
      const restarted = await up(t, instance, ...args)
      await succeeds(t, instance, 'status')
      await restarted.kill()
    }
  })
}
