import { setTimeout as after } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type ControlClient, withControl } from '@hsmlab/adapter-node/local'
import {
  type AsyncResult,
  type Fault,
  faultArguments,
  faultKind,
  faultNames,
  HEAL_MILLIS_MAX,
} from '@hsmlab/operator-api'
import { casesOf } from '../reset/fault-cases.ts'
import { OPEN_WORK } from '../reset/open-work.ts'
import { leaveBehind } from '../reset/rounds.ts'
import { openScene, type Scene } from '../reset/scene.ts'
import { startInstance } from '../support/instance.ts'
import { ownAddress } from '../support/network.ts'
import { requireTool } from '../support/tools.ts'

type Command = (control: ControlClient, scene: Scene) => AsyncResult<unknown>

const nothing = (): void => undefined

/** The calls behind the commands of `hsmlab`. */
const COMMANDS = {
  status: ({ call }) => call('status', { diagnose: true }),
  'the status of a scenario': ({ call }) => call('status', {}),
  watch: ({ call }) => new Promise((resolve) => void call('watch', {}, () => resolve(E.right({}))).then(resolve)),
  'chaos list': ({ call }) => call('chaosList', {}),
  'chaos lose-sessions': ({ call }) => call('chaosInject', { fault: { fault: 'lose-sessions' } }),
  why: ({ call }) => call('refusals', {}),
  'why --causes': ({ call }) => call('refusalCauses', {}),
  metrics: ({ call }) => call('metrics', {}),
  env: ({ call }) => call('env', {}),
  clock: ({ call }) => call('clock', {}),
  alarms: ({ call }) => call('alarms', {}),
  calls: ({ call }) => call('calls', {}),
  'quorum tokens': ({ call }) => call('quorumTokens', {}),
  logins: ({ call }) => call('readyMadeLogins', {}),
  audit: ({ call }) => call('audit', { follow: false }, nothing),
  'audit verify': ({ call }) => call('auditHeads', { fresh: true }),
  events: ({ call }) => call('logs', { all: true, cut: true }),
  'replay --diff': ({ call }, { hsm }) => call('liveState', { log: hsm }, nothing),
  'clock forward': ({ call }) => call('clockForward', { millis: 86_400_000 }, nothing),
  'chaos restart-hsm': ({ call }, { hsm }) => call('chaosInject', { fault: { fault: 'restart-hsm', hsm } }),
} as const satisfies Readonly<Record<string, Command>>

/** The stated bound, and some time for a busy machine. */
const MILLIS_MAX = HEAL_MILLIS_MAX + 10_000

/** Runs the commands concurrently under faults and with open work, and then heals. Each must end, and the heal must succeed. */
const checkCommands = async (t: ExecutionContext, scene: Scene, faults: ReadonlyArray<Fault>): Promise<void> => {
  const title = faults.map(faultArguments).join(', ')
  const close = await leaveBehind(scene, faults, [OPEN_WORK['PKCS#11 calls']])
  const run = async (name: string, command: Command) => {
    const begin = performance.now()
    const late = after(MILLIS_MAX, undefined, { ref: false })
    const result = await Promise.race([withControl(scene.data, (control) => command(control, scene)), late])
    const seconds = Math.round((performance.now() - begin) / 1000)
    if (seconds > 5) t.log(`${title}: ${name} took ${seconds} s`)
    t.truthy(result, `${name} under ${title}`)
    return result
  }
  await Promise.all(Object.entries(COMMANDS).map(([name, command]) => run(name, command)))
  t.like(await run('chaos heal', ({ call }) => call('chaosHeal', {})), { _tag: 'Right' }, title)
  close()
}

const openInstance = async (t: ExecutionContext, ...args: ReadonlyArray<string>): Promise<Scene> => {
  const listen = ownAddress()
  const options = { args: ['--listen', listen, ...args] }
  return openScene(
    t,
    await (args.length > 0 ? startInstance(t, { ...options, permanent: true }) : startInstance(t, options)),
    listen,
  )
}

for (const name of faultNames.filter((each) => !faultKind(each).atOnce)) {
  test.serial(`every command ends under ${name} in one process`, async (t) => {
    const scene = await openInstance(t)
    await checkCommands(t, scene, casesOf(name, scene.hsm))
  })
}

test.serial('every command ends under the pausing and slowing faults over NATS', async (t) => {
  const binary = requireTool(t, 'nats-server')
  if (binary === undefined) return
  process.env['HSMLAB_NATS_SERVER'] = binary
  const scene = await openInstance(t, '--nats', 'local')
  const [slow, paused] = [['disk-slow', 'slow-hsm', 'latency'] as const, ['pause-az', 'pause-service'] as const]
  await checkCommands(t, scene, [{ fault: 'pause-service', service: 'nats' }])
  for (const names of [paused, slow])
    await checkCommands(
      t,
      scene,
      names.flatMap((name) => casesOf(name, scene.hsm)),
    )
})
