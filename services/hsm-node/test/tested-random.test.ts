import test from 'ava'
import { quickEngine } from '@hsmlab/crypto/testing'
import type { Random } from '@hsmlab/ports'
import { seededRandom } from '@hsmlab/ports/memory'
import { testedRandom } from '../src/device/tested-random.ts'

const engine = quickEngine({ random: seededRandom(1) })

/** A generator that returns the same bytes while it is stuck. */
const lab = () => {
  const working = seededRandom(2)
  const state = { stuck: false, drawn: 0, alarms: 0 }
  const source: Random = {
    bytes: (count) => {
      state.drawn += 1
      return state.stuck ? new Uint8Array(count).fill(7) : working.bytes(count)
    },
  }
  return { state, random: testedRandom({ random: source, engine }, () => (state.alarms += 1)) }
}

test('a stuck generator raises one alarm, and no nonce repeats after that', (t) => {
  const { state, random } = lab()
  random.bytes(32)
  state.stuck = true
  const nonces = Array.from({ length: 50 }, () => Buffer.from(random.bytes(12)).toString('hex'))
  t.is(state.alarms, 1)
  t.is(new Set(nonces).size, nonces.length)
  t.is(random.bytes(100).length, 100)
})

test('a stuck generator is healthy again when two draws differ', (t) => {
  const { state, random } = lab()
  state.stuck = true
  random.bytes(12)
  random.bytes(12)
  t.false(random.isHealthy())
  state.stuck = false
  t.true(random.isHealthy())
  random.bytes(12)
  t.is(state.alarms, 1)
})

test('checking a healthy generator draws no extra bytes', (t) => {
  const { state, random } = lab()
  random.bytes(12)
  t.true(random.isHealthy())
  t.is(state.drawn, 1)
})

test('equal short draws raise no alarm', (t) => {
  const { state, random } = lab()
  state.stuck = true
  t.deepEqual(random.bytes(4), random.bytes(4))
  t.is(state.alarms, 0)
})
