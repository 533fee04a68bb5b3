import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { problemText } from '@hsmlab/user-files'
import { readScenario } from '../../src/file/read-scenario.ts'

const problems = (source: string): string => {
  const read = readScenario(source)
  return E.isLeft(read) ? problemText('chaos/x.yaml', read.left) : 'it is right'
}

const WHOLE = `name: whole
description: all there is
duration: 10s
requires: nats
setup:
  hsms: 2
  availabilityCheck: off
  keys: [{ name: k0, type: ec }]
  users: [{ name: bob }]
steadyState: { within: 1m }
load:
  - { name: signers, kind: sign-p256, connections: 2, sessions: 3, rate: closed, start: 1s, stop: 9s, key: k0 }
  - { name: slow, kind: find, rate: 0.5/s }
timeline:
  - { at: 1500ms, name: cut, fault: cut, places: 'zone-1, hsm-2', oneWay: true }
  - { at: 2s, fault: latency, places: [zone-1, creator of k0], millis: 20, for: 1.5s }
  - { at: 3s, heal: cut }
  - { at: 4s, do: create-key, key: k1, type: ec, expect: CKR_FUNCTION_FAILED }
  - { at: 5s, fault: kill-service, service: nats-zone-1 }
  - { at: 6s, heal: all }
convergence: none
assertions:
  - successRate: { of: signers, atLeast: 99.5%, from: 2s, to: 3s }
  - errors: { only: [CKR_FUNCTION_FAILED], atLeast: 1 }
  - key: { key: k1, on: 2 }
  - user: { user: bob, is: inconsistent }
  - audit: complete
`

test('a scenario with every feature is read, with its times in milliseconds', (t) => {
  const read = readScenario(WHOLE)
  t.true(E.isRight(read), problems(WHOLE))
  if (E.isLeft(read)) return
  const { duration, setup, load = [], timeline = [], assertions = [] } = read.right
  t.is(duration, 10_000)
  t.is(setup?.availabilityCheck, 'off')
  t.like(load[0], { rate: 'closed', start: 1000, stop: 9000 })
  t.is(load[1]?.rate, 0.5)
  t.like(timeline[0], { _tag: 'fault', at: 1500, name: 'cut' })
  t.like(timeline[1], { for: 1500 })
  t.like(timeline[3], { _tag: 'action', action: { do: 'create-key', expect: 'CKR_FUNCTION_FAILED' } })
  t.like(assertions[0], { _tag: 'successRate', params: { atLeast: 0.995, from: 2000, to: 3000 } })
})

const wrong: ReadonlyArray<readonly [title: string, change: readonly [string, string], message: RegExp]> = [
  [
    'a fault that is misspelled',
    ['fault: cut,', 'fault: cutt,'],
    /^chaos\/x\.yaml:15: unknown fault 'cutt'; did you mean cut\?$/,
  ],
  ['a value that a fault does not take', ['oneWay: true', 'oneway: true'], /:15: cut does not take oneway/],
  ['a value that a fault lacks', ['millis: 20, ', ''], /:16: latency needs millis/],
  [
    'a place that is none',
    ["'zone-1, hsm-2'", "'zone-1, hms-2'"],
    /:15: The parameter "places" of the fault cut must be zones, HSMs/,
  ],
  [
    'a key of the file that is misspelled',
    ['duration: 10s', 'durration: 10s'],
    /unknown key 'durration' in scenario; did you mean duration\?/,
  ],
  [
    'a time without a unit',
    ['duration: 10s', 'duration: 10'],
    /^chaos\/x\.yaml:3: duration must be a time of at most an hour, such as 500ms, 5s or 2m$/,
  ],
  [
    'a kind of load that there is not',
    ['sign-p256', 'sign-p265'],
    /:12: unknown kind of load 'sign-p265'; did you mean sign-p256\?/,
  ],
  ['an action that there is not', ['do: create-key', 'do: make-key'], /:18: unknown action 'make-key'/],
  ['a key that an action lacks', ['key: k1, type: ec, ', ''], /:18: create-key needs key/],
  [
    'an assertion that there is not',
    ['audit: complete', 'audits: complete'],
    /:27: unknown assertion 'audits'; did you mean audit\?/,
  ],
  [
    'an assertion about nobody',
    ['of: signers', 'of: singers'],
    /:23: there is no client 'singers'; did you mean signers\?/,
  ],
  ['an assertion about no key', ['key: { key: k1, on: 2 }', 'key: { key: k2, on: 2 }'], /:25: there is no key 'k2'/],
  [
    'KMS work without a KMS key',
    ['sign-p256', 'encrypt-kms'],
    /:12: encrypt-kms needs a key of type kms in setup.keys/,
  ],
  ['a share that is none', ['99.5%', '101%'], /:23: atLeast must be a share from 0% to 100%/],
  ['a healing of nothing', ['heal: cut', 'heal: cat'], /:17: there is no step named 'cat'; did you mean cut\?/],
  [
    'steps out of order',
    ['at: 3s, heal: cut', 'at: 1s, heal: cut'],
    /:17: this step is earlier than the one before it/,
  ],
  ['a step after the end', ['at: 6s', 'at: 11s'], /:20: this step is later than the duration/],
  [
    'an outcome that PKCS#11 does not know',
    ['expect: CKR_FUNCTION_FAILED', 'expect: CKR_FUNCTION_FALED'],
    /:18: .*did you mean CKR_FUNCTION_FAILED\?/,
  ],
  ['what is no YAML', ['load:', 'load: ['], /^chaos\/x\.yaml:\d+: /],
]

for (const [title, [from, to], message] of wrong) {
  test(`${title} is reported with its line number`, (t) => {
    t.true(WHOLE.includes(from), 'the file has what is changed')
    t.regex(problems(WHOLE.replace(from, to)), message)
  })
}

test('all errors are reported together, in line order', (t) => {
  const text = problems(WHOLE.replace('duration: 10s', 'duration: soon').replace('hsms: 2', 'hsms: 29'))
  t.deepEqual(
    text.split('\n').map((line) => line.split(':')[1]),
    ['3', '6'],
  )
})

test('no-break spaces count as spaces in YAML syntax, and are preserved inside strings', (t) => {
  const pasted = WHOLE.replace('name: whole', 'name:\u{a0}whole').replace(
    '- { name: slow',
    '-\u{a0}{ name:\u{202f}slow',
  )
  t.is(problems(pasted), 'it is right')
  const read = readScenario(WHOLE.replace('all there is', 'all\u{a0}there is'))
  t.is(E.isRight(read) && read.right.description, 'all\u{a0}there is')
})

test('compound durations and quoted numbers are accepted', (t) => {
  const step = "{ at: 1.5 s, fault: latency, places: zone-1, millis: '20' }"
  const load = "{ name: signers, kind: find, sessions: '2' }"
  t.like(readScenario(`name: a\nduration: 1m30s\nload: [${load}]\ntimeline: [${step}]`), {
    right: { duration: 90_000, load: [{ sessions: 2 }], timeline: [{ at: 1500, fault: { millis: 20 } }] },
  })
})

test('an error message points out a look-alike character on its line', (t) => {
  t.is(
    problems(WHOLE.replace('name: whole', 'name: “whole”')),
    "chaos/x.yaml:1: name must be a name: letters, digits, - and _, at most 40 (this line has a typographic quotation mark “ after 'name:')",
  )
  t.regex(
    problems(WHOLE.replace('duration: 10s', 'duration: 10\u{200b}s')),
    /^chaos\/x\.yaml:3: .*zero-width space after/,
  )
})

test('a file that is not a scenario is refused with a one-line message', (t) => {
  for (const source of ['{', '[1, 2', 'name: a: b\n- c\n  d: [\n', '\t- x\n\t- y', 'just words', '- 1\n- 2\n']) {
    t.regex(problems(source), /^chaos\/x\.yaml:\d+: [^\n]+$/, source)
  }
})

test('YAML aliases that would exhaust memory are refused', (t) => {
  const levels = Array.from({ length: 30 }, (_, i) => `a${i + 1}: &a${i + 1} [${`*a${i},`.repeat(9)}]`)
  t.regex(problems(`a0: &a0 [x]\n${levels.join('\n')}\n`), /^chaos\/x\.yaml:1: there are too many aliases/)
})
