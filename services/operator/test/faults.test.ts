import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { HsmId } from '@hsmlab/domain'
import { RECONNECT_MILLIS_MAX } from '../src/faults/until-reconnected.ts'
import { HSM_B, memoryOperator, sinkOf, ZONE_B } from './support/memory-operator.ts'

const AWAY = { left: { code: 'ServiceAway' } }

const FAULTS = [
  { fault: 'kill-hsm', hsm: HSM_B },
  { fault: 'restart-hsm', hsm: HSM_B },
  { fault: 'kill-az', zone: ZONE_B },
  { fault: 'restart-az', zone: ZONE_B },
] as const

for (const fault of FAULTS) {
  test(`${fault.fault} fails while the hsm-node is unreachable, and succeeds afterwards`, async (t) => {
    const { chaos, unreachable } = memoryOperator()
    unreachable.add('hsm-node-us-east-1b')
    t.like(await chaos.inject(fault), AWAY)
    t.deepEqual(chaos.active(), [])
    unreachable.clear()
    t.like(await chaos.inject(fault), { right: { hsmIds: [HSM_B] } })
  })
}

test('an HSM is reported as unknown only if the controller is reachable', async (t) => {
  const { chaos, unreachable } = memoryOperator()
  const fault = { fault: 'kill-hsm', hsm: 'hsm-ccccccccccc' as HsmId } as const
  t.like(await chaos.inject(fault), { left: { code: 'HsmUnknown' } })
  unreachable.add('controller')
  t.like(await chaos.inject(fault), AWAY)
})

test('healing a killed HSM starts it again', async (t) => {
  const { chaos, status } = memoryOperator()
  await chaos.inject({ fault: 'kill-hsm', hsm: HSM_B })
  t.like((await status()).clusters[0]?.hsms[1], { chaos: 'killed', keys: undefined })
  t.like(await chaos.heal({}), { right: { hsmIds: [HSM_B] } })
  t.like((await status()).clusters[0]?.hsms[1], { chaos: 'none', keys: 2 })
})

test('an individually killed HSM stays off when its zone restarts', async (t) => {
  const { chaos, status } = memoryOperator()
  await chaos.inject({ fault: 'kill-hsm', hsm: HSM_B })
  t.like(await chaos.inject({ fault: 'restart-az', zone: ZONE_B }), { _tag: 'Right' })
  t.is((await status()).clusters[0]?.hsms[1]?.keys, undefined)
})

test('lose-sessions counts the programs of the reachable proxies, and fails if there is none', async (t) => {
  const { chaos, unreachable } = memoryOperator()
  const lose = () => chaos.inject({ fault: 'lose-sessions' })
  t.like(await lose(), { right: { text: '2 PKCS#11 programs have lost their sessions.' } })
  unreachable.add('client-proxy-2')
  t.like(await lose(), { right: { text: '1 PKCS#11 program has lost its sessions.' } })
  unreachable.add('client-proxy')
  t.like(await lose(), AWAY)
})

/** Kills a zone, and starts to heal it while the client proxies are still disconnected from its HSM. */
const healing = async () => {
  const operator = memoryOperator()
  await operator.chaos.inject({ fault: 'kill-az', zone: ZONE_B })
  operator.disconnected.add(HSM_B)
  const results: unknown[] = []
  void operator.handlers.chaosHeal({}, sinkOf()).then((result) => results.push(result))
  return { ...operator, results }
}

test('healing the last fault returns only when the clients have reconnected', async (t) => {
  const { clock, disconnected, results } = await healing()
  await clock.advance(RECONNECT_MILLIS_MAX / 3)
  t.deepEqual(results, [])
  disconnected.clear()
  await clock.advance(RECONNECT_MILLIS_MAX / 3)
  t.like(results, [{ right: { hsmIds: [HSM_B] } }])
})

test('healing succeeds after a limited wait if a client cannot reconnect', async (t) => {
  const { clock, results } = await healing()
  await clock.advance(RECONNECT_MILLIS_MAX * 2)
  t.like(results, [{ right: { hsmIds: [HSM_B] } }])
})

test('only the search heals the faults that it has injected', async (t) => {
  const { chaos } = memoryOperator()
  await chaos.inject({ fault: 'kill-hsm', hsm: HSM_B }, undefined, 'search')
  t.like(await chaos.heal({}), { right: { healed: [] } })
  t.is(chaos.active().length, 1)
  t.like(await chaos.heal({ by: 'search' }), { right: { hsmIds: [HSM_B] } })
})

for (const by of ['scenario', 'bench'] as const) {
  test(`a fault of the user outlasts the same fault of a ${by}, and keeps its expiry`, async (t) => {
    const { chaos, clock, handlers } = memoryOperator()
    const fault = { fault: 'kill-hsm', hsm: HSM_B } as const
    await chaos.inject(fault, 60_000)
    const before = chaos.active()
    const gone: Array<() => void> = []
    const sink = { ...sinkOf(), onGone: (run: () => void) => void gone.push(run) }
    t.like(await handlers.chaosInject({ fault, by, whileConnected: true }, sink), { right: { id: 'f1' } })
    t.deepEqual(await chaos.heal({ id: 'f1', source: by }), E.right({ healed: [], hsmIds: [] }))
    for (const run of gone) run()
    await clock.advance(1000)
    t.deepEqual([gone.length, chaos.active()], [1, before])
    await clock.advance(60_000)
    t.deepEqual(chaos.active(), [])
  })
}

test('a closed operator sends no faults to services that outlive it, as in a reset', async (t) => {
  const { chaos, services, clock } = memoryOperator()
  let broadcasts = 0
  const setFaults = async () => {
    broadcasts += 1
    return E.right({})
  }
  services.push({ name: 'region', setFaults })
  await chaos.inject({ fault: 'throttle', millis: 100 })
  t.is(broadcasts, 1)
  chaos.close()
  await clock.advance(5000)
  t.is(broadcasts, 1)
})
