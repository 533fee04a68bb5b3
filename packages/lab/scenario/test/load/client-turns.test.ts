import { setImmediate } from 'node:timers/promises'
import test from 'ava'
import { clientTurns } from '../../src/load/client-turns.ts'
import { loadGate } from '../../src/load/gate.ts'

const LOAD = [
  { name: 'background', kind: 'sign-p256' },
  { name: 'first', kind: 'command', command: 'sign' },
  { name: 'stopped', kind: 'command', command: 'sign', stop: 500 },
  { name: 'second', kind: 'command', command: 'sign' },
] as const
const now = (): number => 1000

test("the user's running clients take turns, and all other clients pause meanwhile", (t) => {
  const turns = clientTurns(LOAD, loadGate(now), now)
  const open = (): ReadonlyArray<string> => LOAD.filter((_, i) => !turns.gateOf(i).isClosed()).map(({ name }) => name)
  for (const name of ['first', 'second', 'first']) {
    const turn = turns.begin()
    t.deepEqual(open(), [name])
    turn.end()
    t.is(open().length, LOAD.length)
  }
})

test('a turn and a pause of the whole load both wait for a call in progress', async (t) => {
  const whole = loadGate(now)
  const turns = clientTurns(LOAD, whole, now)
  const call = Promise.withResolvers<void>()
  void turns.gateOf(0).track(call.promise)
  const order: string[] = []
  const waits = [turns.begin().paused, whole.close()].map((wait) => wait.then(() => order.push('paused')))
  t.true(turns.gateOf(1).isClosed())
  await setImmediate()
  order.push('ended')
  call.resolve()
  await Promise.all(waits)
  t.deepEqual(order, ['ended', 'paused', 'paused'])
})
