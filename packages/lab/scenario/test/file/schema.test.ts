import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { Ajv } from 'ajv'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { parse } from 'yaml'
import { findAbove } from '@hsmlab/adapter-node/local'
import { readScenario, scenarioSchema } from '../../src/index.ts'

const SHIPPED_SCHEMA = findAbove(import.meta.url, 'chaos/scenario.schema.json')
const folder = dirname(SHIPPED_SCHEMA)
const scenarios = readdirSync(folder).filter((name) => name.endsWith('.yaml'))
const fits = new Ajv({ allErrors: true, allowUnionTypes: true }).compile(scenarioSchema)

test('the shipped JSON schema equals the schema of the reader', (t) => {
  const message = 'regenerate it with: hsmlab chaos schema > chaos/scenario.schema.json'
  t.deepEqual(JSON.parse(readFileSync(SHIPPED_SCHEMA, 'utf8')), JSON.parse(JSON.stringify(scenarioSchema)), message)
})

for (const name of scenarios) {
  test(`${name} conforms to the schema that it references`, (t) => {
    const source = readFileSync(join(folder, name), 'utf8')
    t.is(source.split('\n')[0], '# yaml-language-server: $schema=scenario.schema.json')
    t.true(fits(parse(source)), JSON.stringify(fits.errors, undefined, 2))
  })
}

const STEP = '{ at: 1s, fault: latency, places: [zone-1], millis: 20, for: 2s }'
const WHOLE = `name: whole
duration: 10s
load: [{ name: signers, kind: sign-p256, rate: 40/s }]
timeline:
  - ${STEP}
  - { at: 2s, do: create-key, key: k1, expect: ok }
  - { at: 3s, heal: all }
convergence: none
assertions: [{ successRate: { atLeast: 99% } }, { key: { key: k1, on: 2 } }, { audit: complete }]
`

test('both the schema and the reader accept a valid scenario', (t) => {
  t.true(fits(parse(WHOLE)), JSON.stringify(fits.errors, undefined, 2))
  t.true(E.isRight(readScenario(WHOLE)))
})

test('both the schema and the reader accept a duration for milliseconds, and the printed name of a service', (t) => {
  const source = WHOLE.replace(STEP, '{ at: 1s, fault: clock-skew, place: audit-sink, millis: -1.5s }')
  t.true(fits(parse(source)), JSON.stringify(fits.errors, undefined, 2))
  t.true(E.isRight(readScenario(source)))
})

for (const [right, wrong] of [
  ['name: whole', 'nmae: whole'],
  ['name: whole', 'name: 1st'],
  ['duration: 10s', 'duration: 10'],
  ['load: [', 'load: [1, '],
  ['sign-p256', 'sign-p265'],
  ['40/s', '40'],
  [STEP, 'kill-az'],
  [STEP, '{ at: 1s }'],
  [STEP, '{ at: 1s, fault: latency, places: [zone-1] }'],
  [STEP, '{ at: 1s, fault: kill-az, zone: zone-1, millis: 20 }'],
  [STEP, '{ at: 1s, fault: kill-az, zone: zone-1, heal: all }'],
  ['millis: 20', 'millis: 0'],
  ['millis: 20', 'millis: soon'],
  ['places: [zone-1]', 'places: 3'],
  ['fault: latency', 'fault: latancy'],
  ['do: create-key', 'do: make-key'],
  ['do: create-key, key: k1', 'do: create-key'],
  ['expect: ok', 'expect: CKR_FINE'],
  ['heal: all', 'heal: all, for: 3s'],
  ['convergence: none', 'convergence: soon'],
  ['99%', '99'],
  ['audit: complete', 'audit: complete, replay: verifies'],
  ['on: 2', 'on: some'],
] as const) {
  test(`both the schema and the reader refuse ${wrong} in place of ${right}`, (t) => {
    const source = WHOLE.replace(right, wrong)
    t.not(source, WHOLE)
    t.false(fits(parse(source)))
    t.true(E.isLeft(readScenario(source)))
  })
}
