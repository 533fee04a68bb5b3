import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { evaluateFacts } from '../../src/findings/evaluate-facts.ts'
import { factsIn } from '../../src/findings/facts-in.ts'
import { gateOf } from '../../src/findings/undecided.ts'
import type { Logs } from '../../src/logs/log-source.ts'
import { right } from '../support/results.ts'
import { createKey, generate, logsOf, step, timeOf } from '../support/script.ts'

const KEYS = [generate(1, 'key'), createKey()]
const STOPS = ['key-uses', 'cloudtrail'].map((log) =>
  step(log, 'StoppedUncleanly', {}, (at) => ({ fromMicros: at - 1, toMicros: at })),
)

const verdictOf = async (logs: Logs) => {
  const { findings, gaps = [] } = evaluateFacts(right(await factsIn(logs)))
  return [findings.filter(({ rule }) => rule === 'unused-key').length, ...gaps.map(({ log }) => log)]
}

test('only HSM keys and KMS keys from after an unclean stop are called unused', async (t) => {
  t.deepEqual(await verdictOf(logsOf([...KEYS, ...STOPS])), [0, 'key-uses', 'cloudtrail'])
  t.deepEqual(await verdictOf(logsOf([...STOPS, ...KEYS])), [2, 'key-uses', 'cloudtrail'])
})

test('no key is called unused after its uses were lost with a host', async (t) => {
  const loss = { id: '', atMicros: timeOf(9), kind: 'restored', missing: [] } as const
  const hostLosses = E.right(['client-proxy-2', 'region', 'audit-sink'].map((service) => ({ ...loss, service })))
  t.deepEqual(await verdictOf({ ...logsOf(KEYS), hostLosses }), [0, 'key-uses-2', 'cloudtrail'])
})

test('lost evidence leaves the gate incomplete, until that loss is accepted or below --fail-on', async (t) => {
  const loss = { id: '', atMicros: timeOf(9), kind: 'restored', missing: [], service: 'client-proxy-2' } as const
  const cases = [
    [logsOf([...KEYS, ...STOPS]), ['unused-key/missing:uses'], 'passed'],
    [
      { ...logsOf(KEYS), hostLosses: E.right([loss]) },
      ['exported-key/missing:key-uses-2', 'unused-key/missing:uses'],
      'incomplete',
    ],
  ] as const
  for (const [logs, ids, atMedium] of cases) {
    const facts = right(await factsIn(logs))
    const known = evaluateFacts(facts).findings.map(({ id }) => id)
    const accepting = (patterns: ReadonlyArray<string>) =>
      evaluateFacts(facts, { accepted: patterns.map((pattern, line) => ({ line, pattern, reason: '' })) })
    t.deepEqual(
      accepting(known).undecided?.map(({ id }) => id),
      [...ids],
    )
    t.deepEqual([gateOf(accepting(known), 'low'), gateOf(accepting(known), 'medium')], ['incomplete', atMedium])
    t.is(gateOf(accepting([...known, ...ids]), 'low'), 'passed')
  }
})
