import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type Fault, readFault } from '@hsmlab/operator-api'
import { virtualClock, seededRandom } from '@hsmlab/ports/memory'
import { callMemory } from '../src/call-memory.ts'
import { faultHits } from '../src/fault-hits.ts'
import { watchCalls } from '../src/watch-calls.ts'

const faultOf = (values: object) => E.toUnion(readFault(values)) as Fault
const OUTAGE = faultOf({ fault: 'kill-az', zone: 'us-east-1a' })

const open = (fault: Fault) => {
  const [hits, env] = [faultHits(), { clock: virtualClock(), random: seededRandom(1) }]
  const { watch, set } = watchCalls('aws', env, undefined, callMemory('aws', env.clock, undefined, hits))
  hits.add(fault)
  set({ faults: [fault], hsms: [] })
  return { hits, watch }
}

test('a fault of calls is missed exactly if no call got its error', (t) => {
  for (const action of ['kms:Sign', 'kms:Verify', 'kms:*', 's3:*'])
    for (const choice of [{}, { nth: 2 }, { nth: 4 }, { times: 1, after: true }, { rate: '1%' }])
      for (const length of [0, 1, 3]) {
        const { hits, watch } = open(faultOf({ fault: 'aws', action, error: 'Failure', ...choice }))
        const calls = Array.from({ length }, () => watch.begin('kms:Sign'))
        const isHit = calls.some(({ before, after }) => (before ?? after)?.error !== undefined)
        t.deepEqual(
          hits.take().map((each) => each.calls),
          isHit ? [] : [length === 0 ? [] : [{ name: 'kms:Sign', count: length }]],
        )
      }
})

test('an outage misses standard KMS keys, and hits those of a key store', (t) => {
  for (const usesHsm of [false, true]) {
    const { hits, watch } = open(OUTAGE)
    t.true(watch.isOn())
    watch.begin('kms:Decrypt').note?.(usesHsm ? { usesHsm } : {})
    t.is(hits.take().length, usesHsm ? 0 : 1)
    t.false(watch.isOn())
  }
})

test('only the tests of a set-up can hit its fault', (t) => {
  for (const slot of ['outer', 'inner']) {
    const hits = faultHits()
    hits.checkpoint('outer')
    hits.add(OUTAGE)
    hits.checkpoint('inner')
    hits.reset('inner')
    t.deepEqual(hits.take(), [])
    hits.reset(slot)
    hits.noteCall('C_Sign')
    t.is(hits.take('inner').length, slot === 'inner' ? 0 : 1)
  }
})

test('a loss of sessions that found no program is missed, whatever follows', (t) => {
  const hits = faultHits()
  hits.add({ fault: 'lose-sessions' }, true)
  hits.noteCall('C_Sign')
  t.regex(hits.take()[0]?.hint ?? '', /No PKCS#11 program was running/)
})

test('the kill of a service is reported as missed only if hsmlab still sees the calls', (t) => {
  const missed = (service: string) => open(faultOf({ fault: 'kill-service', service })).hits.take().length
  t.deepEqual(['region', 'client-proxy', 'controller', 'audit-sink'].map(missed), [0, 0, 1, 1])
})
