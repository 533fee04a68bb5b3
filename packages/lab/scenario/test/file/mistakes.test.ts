import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { warningsAbout, readScenario, withCommand } from '../../src/index.ts'

const KNOWN = {
  awsActions: ['kms:Decrypt'],
  awsErrors: ['Throttling', 'InternalFailure'],
  canStart: (program: string) => program === 'python3',
}
const SIGNERS = 'load: [{ name: s, kind: sign-p256 }]'
const OUTAGE = '{ at: 1s, name: outage, fault: kill-az, zone: zone-1, for: 2s }'
const fires = (more: string): string => `assertions: [alarmFires: { name: a, within: 3m, ${more} }]`
const sourceOf = (lines: string): string => `name: x\nduration: 10s\n${lines}\n`

for (const [lines, message] of [
  ['assertions: [successRate: { atLeast: 100% }]', /there are no calls to count/],
  [`${SIGNERS}\nassertions: [errors: { atLeast: 1, from: 5s, to: 5s }]`, /no call begins between/],
  [`${SIGNERS}\nassertions: [slowestCall: { atMost: 1s, from: 11s }]`, /no call begins between/],
  ['load: [{ name: s, kind: find, stop: 2s }]\nassertions: [longestPause: { atMost: 1s, from: 3s }]', /no call begins/],
  ['convergence: none\nassertions: [converges: { within: 1s }]', /does not wait/],
  ['setup: { hsms: 2 }\nassertions: [hsms: { active: 3 }]', /never has 3 HSMs/],
  ['setup: { hsms: 2 }\ntimeline: [{ at: 1s, fault: kill-hsm, hsm: hsm-3 }]', /has no hsm-3/],
  ['setup: { hsms: 3 }\ntimeline: [{ at: 1s, fault: kill-az, zone: zone-4 }]', /has 3 zones/],
  ['setup: { hsms: 3 }\ntimeline: [{ at: 1s, fault: kill-service, service: nats-zone-1 }]', /requires: nats/],
  ['setup: { hsms: 1, keys: [{ name: k }] }', /needs two HSMs/],
  ['setup: { product: empty, users: [{ name: bob }] }', /has no cluster/],
  [`setup: { product: empty }\n${SIGNERS}`, /cannot log in/],
  ['setup: { users: [{ name: bob }, { name: bob }] }', /defined twice/],
  ['setup: { keys: [{ name: k }] }\nload: [{ name: s, kind: sign-rsa, key: k }]', /key of type ec/],
  ['timeline: [{ at: 1s, do: sign, key: k }, { at: 2s, do: create-key, key: k }]', /k is made later/],
  ['timeline: [{ at: 1s, fault: kill-hsm, hsm: creator of k }, { at: 2s, do: create-key, key: k }]', /made later/],
  [fires(''), /the timeline has no fault/],
  [`timeline: [${OUTAGE}]\n${fires('after: outgae')}`, /no step named 'outgae'; did you mean outage/],
  [`timeline: [${OUTAGE}]\n${fires('healedBy: outage')}`, /healedBy needs clearsWithin/],
  [
    `timeline: [{ at: 0s, name: b, do: run, command: ls }, ${OUTAGE}]\n${fires('healedBy: b, clearsWithin: 1m')}`,
    /a step before the cause/,
  ],
  ['timeline: [{ at: 1s, do: create-key, key: k, type: ec, session: true }]', /has the type aes/],
  ['program: { ready: { port: 80 } }', /needs command or service/],
  ['program: { command: sh, service: mine }', /not both/],
  ['load: [{ name: s, kind: command }]', /needs command/],
  ['load: [{ name: s, kind: command, command: [] }]', /a line for the shell/],
  ['load: [{ name: s, kind: command, command: ls, sessions: 2 }]', /has no sessions/],
  ['load: [{ name: s, kind: find, command: ls }]', /command is for the kind command/],
  ['load: [{ name: s, kind: http }]', /needs url/],
  ['load: [{ name: s, kind: http, url: "localhost:80" }]', /begins with http/],
  ['load: [{ name: s, kind: http, url: "http://localhost:$PORT/" }]', /needs a program/],
  ['load: [{ name: s, kind: http, url: "http://localhost/", method: GET, body: x }]', /GET has no body/],
  ['load: [{ name: s, kind: http, url: "http://localhost/", headers: { a: "b\\r\\nc: d" } }]', /names of headers/],
] as const) {
  test(`a scenario with ${JSON.stringify(lines)} is refused, because no run could pass`, (t) => {
    const read = readScenario(sourceOf(lines))
    t.regex(E.isLeft(read) ? read.left.map((problem) => problem.message).join('\n') : 'it was read', message)
  })
}

const warnings = (lines: string): string => {
  const read = readScenario(sourceOf(lines))
  if (E.isLeft(read)) throw new Error(JSON.stringify(read.left))
  return warningsAbout(sourceOf(lines), read.right, KNOWN)
    .map(({ line, message }) => `${line}: ${message}`)
    .join('\n')
}

for (const [lines, message] of [
  ['timeline: [{ at: 1s, fault: aws, action: "kms:Decrpyt", error: Throttling }]', /^3: .*Did you mean kms:Decrypt/],
  ['timeline: [{ at: 1s, fault: aws, action: "kms:*", error: Throttlng }]', /did you mean Throttling/],
  ['timeline: [{ at: 1s, fault: aws, action: "kms:*", error: MyOwnError }]', /^$/],
  ['timeline: [{ at: 1s, heal: a }, { at: 2s, name: a, fault: kill-az, zone: zone-1 }]', /no earlier step/],
  ['timeline: [{ at: 1s, fault: restart-hsm, hsm: hsm-1, for: 1s }]', /happens once/],
  ['timeline: [{ at: 1s, do: restore-cluster, before: k }]', /no earlier KMS key 'k'/],
  ['timeline: [{ at: 1s, do: run, command: [pyhton3] }]', /no program pyhton3/],
  ['program: { command: [python3, -m, app] }', /^$/],
  ['setup: { keys: [{ name: k }] }\nload: [{ name: s, kind: encrypt-aes-gcm, key: k }]', /^4: .*would not use/],
  [`timeline: [${OUTAGE}]\n${fires('')}`, /^$/],
  [`load: [{ name: s, kind: find, start: 4s }]\ntimeline: [${OUTAGE}]\n${fires('')}`, /^4: the alarms need 5s/],
  [`${SIGNERS}\nassertions: [errors: {}]`, /asserts nothing/],
  [`${SIGNERS}\nassertions: [errors: { only: [CKR_DEVICE_EROR] }]`, /did you mean CKR_DEVICE_ERROR/],
] as const) {
  test(`the warnings about ${JSON.stringify(lines)} are as expected`, (t) => void t.regex(warnings(lines), message))
}

const replaced = (lines: string) => {
  const read = readScenario(sourceOf(lines))
  if (E.isLeft(read)) throw new Error(JSON.stringify(read.left))
  return withCommand(read.right, { command: ['pytest'] })
}

test('a command inherits the highest success rate of each window, and the limits for the calls of its clients', (t) => {
  const { load, assertions } = replaced(`load: [{ name: a, kind: find }, { name: b, kind: find }]
assertions:
  - successRate: { of: a, atLeast: 90% }
  - successRate: { of: b, atLeast: 60% }
  - successRate: { of: b, atLeast: 100%, to: 2s }
  - longestPause: { of: a, atMost: 1s }
  - audit: complete`)
  t.deepEqual(load, [{ name: 'command', kind: 'command', command: ['pytest'] }])
  t.deepEqual(
    assertions?.map(({ params }) => params),
    [
      { of: 'command', atLeast: 0.9 },
      { of: 'command', atLeast: 1, to: 2000 },
      { of: 'command', atMost: 1000 },
      'complete',
    ],
  )
})

test('every run of a command must succeed if the scenario requires no success rate', (t) => {
  t.deepEqual(replaced('').assertions, [{ _tag: 'successRate', params: { of: 'command', atLeast: 1 } }])
})
