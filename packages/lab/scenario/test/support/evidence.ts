import { type Fault, faultArguments } from '@hsmlab/operator-api'
import { NO_ALARM_FACTS } from '../../src/evaluate/alarms.ts'
import type { Evidence } from '../../src/evaluate/evidence.ts'
import type { Scenario } from '../../src/file/scenario.ts'
import type { Sample } from '../../src/load/samples.ts'
import type { InjectedFault, Observation } from '../../src/ports/events.ts'
import type { HsmContent } from '../../src/ports/instance.ts'

const ZONES = ['us-east-1a', 'us-east-1b', 'us-east-1c'] as const
export const HSMS = ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb', 'hsm-ccccccccccc'] as const

/** One call every 100 ms. `code` returns the result of a call by its start time. */
export const calls = (seconds: number, code: (at: number) => string = () => 'CKR_OK', client = 0): Sample[] =>
  Array.from({ length: seconds * 10 }, (_, i) => ({ client, at: i * 100, millis: 5, code: code(i * 100) }))

export const content = (i: number, labels: ReadonlyArray<string>, users: ReadonlyArray<string> = []): HsmContent => ({
  hsmId: HSMS[i] ?? '',
  availabilityZone: ZONES[i] ?? '',
  isMember: true,
  keys: labels.map((label, n) => ({ reference: `0x${n}`, label })),
  users,
  made: new Set(),
})

export const observation = (at: number, silent: ReadonlyArray<number> = []): Observation => ({
  at,
  pid: 7,
  hsms: HSMS.map((hsmId, i) => ({
    hsmId,
    availabilityZone: ZONES[i] ?? '',
    state: 'ACTIVE',
    answers: !silent.includes(i),
    served: at,
  })),
})

export const injected = (fault: Fault, zones: ReadonlyArray<string>, from: number, to?: number): InjectedFault => ({
  fault,
  text: faultArguments(fault),
  zones,
  from,
  ...(to === undefined ? {} : { to }),
})

export const SCENARIO: Scenario = {
  name: 'test',
  duration: 10_000,
  load: [{ name: 'signers', kind: 'sign-p256' }],
}

/** The evidence of a successful run, with the given changes. */
export const evidence = (change: Partial<Evidence> = {}): Evidence => ({
  scenario: SCENARIO,
  samples: calls(10),
  missed: [],
  calls: [],
  unrecorded: 0,
  output: { lines: [], leftOut: 0 },
  isStrict: false,
  rulesOff: [],
  endedAt: 10_000,
  schedule: [],
  loadPauses: [],
  loadUser: 'user1',
  outages: [],
  observations: [observation(0), observation(5000), observation(9999)],
  spans: [],
  events: [],
  alarms: NO_ALARM_FACTS,
  ledger: { keys: new Map([['k1', 'made']]), users: new Map() },
  labelOf: (key) => key,
  contents: [0, 1, 2].map((i) => content(i, ['k1'], ['user1'])),
  convergedMillis: 100,
  replay: { holds: true, found: 'the same' },
  audit: { holds: true, found: 'complete' },
  gaps: { notes: [] },
  files: { holds: true, found: 'none' },
  passwords: 0,
  pidBefore: 7,
  pidAfter: 7,
  ...change,
})
