import { fc, testProp } from '@fast-check/ava'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type ControlMethods, type Fault, type FaultState, HEAL_MILLIS_MAX } from '@hsmlab/operator-api'
import { HELD_UP_MILLIS_MAX } from '../src/faults/unless-held-up.ts'
import { HSM_B, memoryOperator, sinkOf, ZONE_B } from './support/memory-operator.ts'

const NODE_B = `hsm-node-${ZONE_B}`
const KILL_ZONE = { fault: 'kill-az', zone: ZONE_B } as const
const KILL_NATS = { fault: 'kill-service', service: 'nats' } as const
const KILL_AUDIT = { fault: 'kill-service', service: 'audit' } as const
const PAUSE_AUDIT = { fault: 'pause-service', service: 'audit' } as const

/** An operator with the processes `nats` and `audit`. `audit` cannot start without `nats`, and nothing starts it again by itself. */
const withProcesses = () => {
  const operator = memoryOperator()
  const down = new Set<string>()
  const paused = new Set<string>()
  const faultsOf = new Map<string, FaultState['faults']>()
  const world = { startError: undefined as string | undefined }
  const isUp = (name: string): boolean => !down.has(name) && !paused.has(name)
  for (const name of ['nats', 'audit'] as const) {
    const away = E.left({ code: 'ServiceAway', message: `${name} does not answer.` })
    operator.services.push({
      name,
      check: async () => (isUp(name) ? E.right({}) : away),
      setFaults: async ({ faults }) => (isUp(name) && faultsOf.set(name, faults) ? E.right({}) : away),
      power: {
        kill: async () => void (down.add(name) && paused.delete(name)),
        pause: async () => void (down.has(name) || paused.add(name)),
        resume: async () => void paused.delete(name),
        start: async () => {
          const message = name === 'nats' || isUp('nats') ? world.startError : 'NATS does not answer.'
          if (message !== undefined) return E.left({ code: 'ServiceFailed', message })
          down.delete(name)
          return E.right({})
        },
      },
    })
  }
  /** The result of a call after `millis`, or `undefined` if it has not ended. */
  const within = async <A>(millis: number, call: Promise<A>): Promise<A | undefined> => {
    let result: A | undefined
    void call.then((value) => (result = value))
    await operator.clock.advance(millis)
    return result
  }
  const inject = (fault: Fault, forMillis?: number) => within(1000, operator.chaos.inject(fault, forMillis))
  const heal = (what?: string, millis = 1000) =>
    within(millis, operator.handlers.chaosHeal(what ? { what } : {}, sinkOf()))
  return { ...operator, world, isUp, faultsOf, within, inject, heal }
}

const STEPS: ReadonlyArray<Fault> = [
  KILL_ZONE,
  KILL_NATS,
  KILL_AUDIT,
  PAUSE_AUDIT,
  { fault: 'pause-service', service: 'nats' },
  { fault: 'pause-az', zone: ZONE_B },
  { fault: 'kill-hsm', hsm: HSM_B },
  { fault: 'restart-service', service: 'audit' },
  { fault: 'restart-service', service: 'nats' },
  { fault: 'restart-az', zone: ZONE_B },
]

testProp(
  'everything is back after the last heal in any order, and no heal reports an HSM that is off',
  [fc.array(fc.constantFrom(...STEPS), { maxLength: 6 }), fc.array(fc.nat(), { minLength: 6, maxLength: 6 })],
  async (t, faults, picks) => {
    const { chaos, inject, heal, isUp, status } = withProcesses()
    const isHsmOn = async (): Promise<boolean> => (await status()).clusters[0]?.hsms[1]?.keys !== undefined
    for (const fault of faults) t.truthy(await inject(fault))
    for (const pick of picks) {
      const chosen = chaos.active()[pick % chaos.active().length]
      if (chosen === undefined) break
      const healed = await heal(chosen.id)
      if (healed === undefined || E.isLeft(healed)) return void t.fail(JSON.stringify(healed))
      if (healed.right.hsmIds.length > 0) t.true(await isHsmOn())
    }
    t.deepEqual([isUp('nats'), isUp('audit'), await isHsmOn()], [true, true, true])
  },
)

test('a heal names the fault that keeps its target down, and the heal of that fault reports the target', async (t) => {
  const { inject, heal } = withProcesses()
  for (const fault of [KILL_ZONE, KILL_NATS]) await inject(fault)
  const text = `${ZONE_B} is not back yet, because kill-service nats is active. End that fault with: hsmlab chaos heal f2`
  t.like(await heal('f1', 0), { right: { hsmIds: [], notBack: [{ target: ZONE_B, text }] } })
  t.like(await heal('f2'), { right: { hsmIds: [HSM_B], notBack: undefined } })
})

test('faults that expire in the wrong order leave nothing down', async (t) => {
  const { inject, isUp, clock } = withProcesses()
  await inject(KILL_AUDIT, 2000)
  await inject(KILL_NATS, 5000)
  await clock.advance(6000)
  t.true(isUp('audit'))
})

test('a heal fails in time with the cause, other commands go on meanwhile, and a second heal waits again', async (t) => {
  const { inject, heal, world, within, chaos } = withProcesses()
  await inject(KILL_AUDIT)
  world.startError = 'The port is taken.'
  const healing = chaos.heal({})
  t.like(await inject({ fault: 'mass-start' }), { _tag: 'Right' })
  t.like(await heal('mass-start'), { _tag: 'Right' })
  const failed = await within(HEAL_MILLIS_MAX - 2000, healing)
  t.like(failed, { left: { code: 'NotBack' } })
  t.regex(
    JSON.stringify(failed),
    /audit-sink is not back after 30 s: The port is taken\..*hsmlab chaos heal audit-sink/,
  )
  world.startError = undefined
  t.like(await heal('audit'), { _tag: 'Right' })
})

test('a heal accepts the printed and the stored name of a service, and all', async (t) => {
  const { inject, heal, isUp } = withProcesses()
  for (const what of ['audit-sink', 'audit', 'all']) {
    const text = 'audit-sink is down. Restore it with: hsmlab chaos heal audit-sink'
    t.like(await inject(KILL_AUDIT), { right: { text } })
    t.like(await heal(what), { right: { healed: [{ fault: KILL_AUDIT, text: 'kill-service audit-sink' }] } })
    t.true(isUp('audit'))
  }
  t.like(await heal('all'), { right: { healed: [] } })
})

test('a restart fails if its service does not return', async (t) => {
  const { world, within, chaos } = withProcesses()
  world.startError = 'The port is taken.'
  const restart = chaos.inject({ fault: 'restart-service', service: 'audit' })
  t.like(await within(HEAL_MILLIS_MAX, restart), { left: { code: 'NotBack' } })
})

test('a heal does not wait for a target that a fault of the caller keeps down', async (t) => {
  const { inject, within, chaos, unreachable, status, clock } = withProcesses()
  await inject(KILL_ZONE)
  unreachable.add(NODE_B)
  t.like(await within(0, chaos.heal({ ownOutage: 'a fault of NATS' })), { right: { notBack: [{ target: ZONE_B }] } })
  unreachable.clear()
  await clock.advance(1000)
  t.is((await status()).clusters[0]?.hsms[1]?.keys, 2)
})

test('a service that was paused while a fault ended does not keep that fault', async (t) => {
  const { inject, heal, faultsOf } = withProcesses()
  for (const fault of [{ fault: 'disk-full', place: 'audit' } as const, PAUSE_AUDIT]) await inject(fault)
  await heal('disk-full')
  t.is(faultsOf.get('audit')?.length, 1)
  await heal(undefined, 0)
  t.deepEqual(faultsOf.get('audit'), [])
})

test('a heal fails if an HSM was damaged while it was off, but not if it had failed before', async (t) => {
  const { inject, heal, failed } = withProcesses()
  await inject(KILL_ZONE)
  failed.add(HSM_B)
  t.regex(JSON.stringify(await heal()), /"NotBack".*hsm-b+ is failed\. Its log is damaged/)
  await inject(KILL_ZONE)
  t.like(await heal(), { right: { hsmIds: [] } })
})

type Call = readonly [keyof ControlMethods, object]
const CALLS: ReadonlyArray<Call> = [
  ['status', {}],
  ['status', { diagnose: true }],
  ['chaosInject', { fault: KILL_ZONE }],
  ['chaosInject', { fault: { fault: 'lose-sessions' } }],
  ['chaosHeal', {}],
  ['readyMadeLogins', {}],
  ['logs', { cut: true }],
  ['refusals', {}],
  ['clockForward', { millis: 1 }],
  ['audit', { follow: false }],
]

for (const [name, params] of CALLS) {
  test(`${name} ${JSON.stringify(params)} ends although no service ever answers`, async (t) => {
    const { inject, handlers, stalled, within } = withProcesses()
    await inject({ fault: 'pause-hsm', hsm: HSM_B })
    stalled.all = true
    const call: Promise<unknown> = handlers[name](params as never, sinkOf<unknown>())
    t.truthy(await within(name.startsWith('chaos') ? HEAL_MILLIS_MAX : HELD_UP_MILLIS_MAX, call))
  })
}

test('a long call is not ended unless a fault can be the cause', async (t) => {
  const { inject, handlers, stalled, within } = withProcesses()
  await inject({ fault: 'mass-start' })
  stalled.all = true
  t.is(await within(3 * HELD_UP_MILLIS_MAX, handlers.logs({}, sinkOf())), undefined)
})
