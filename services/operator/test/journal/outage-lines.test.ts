import test from 'ava'
import type { ComponentState, Diagnosis, OutageCause } from '@hsmlab/operator-api'
import { virtualClock } from '@hsmlab/ports/memory'
import { serverFindings } from '../../src/diagnosis/nats-findings.ts'
import { operatorEventText } from '../../src/journal/event-text.ts'
import { memoryJournal } from '../../src/journal/journal.ts'
import { outageRecorder } from '../../src/journal/outage-recorder.ts'

const [HSM, NATS] = ['hsm-aaaaaaaaaaa', 'nats-us-east-1b']
const SERVICES = ['audit-sink', 'client-proxy', 'controller', 'region', 'hsm-node']

type ComponentView = readonly [name: string, state: ComponentState, cause?: OutageCause]

const seen = (name: string, state: ComponentState, predicate: string): ComponentView => [
  name,
  state,
  { components: [name], summary: `${name} ${predicate}`, text: '' },
]
const down = (name: string) => seen(name, 'down', 'is down')

/** The NATS server, as the diagnosis sees it if this many services reach it. */
const nats = (count: number): ComponentView => {
  const [finding] = serverFindings([
    { name: 'other', reachedBy: SERVICES, missedBy: [] },
    { name: NATS, reachedBy: SERVICES.slice(0, count), missedBy: SERVICES.slice(count) },
  ])
  const { fix: _fix, ...cause } = finding!.cause!
  return [NATS, finding!.state, { components: [NATS], ...cause }]
}

const start = (resumedMicros?: number) => {
  const journal = memoryJournal(virtualClock())
  const lines: string[] = []
  const record: typeof journal.record = (event, at) => {
    lines.push(operatorEventText(event).replace(' Calls with keys and clusters are not affected.', ''))
    journal.record(event, at)
  }
  const recorder = outageRecorder({ ...journal, record }, resumedMicros)
  let micros = 100e6
  /** One round each second. */
  const rounds = (count: number, ...all: ReadonlyArray<ComponentView>) => {
    const stateOf = (name: string) => all.find(([each]) => each === name)?.[1] ?? 'ok'
    const diagnosis = {
      causes: all.flatMap(([, , cause]) => cause ?? []),
      capabilities: [{ name: 'useHsmKeys', verdict: stateOf('client-proxy') === 'down' ? 'no' : 'yes' }],
      services: SERVICES.map((name) => ({ name, state: stateOf(name) })),
      natsServers: [{ name: NATS, state: stateOf(NATS) }],
      hsms: [{ hsmId: HSM, state: stateOf(HSM) }],
    } as unknown as Diagnosis
    for (let round = 0; round < count; round += 1, micros += 1e6)
      recorder.noteRound({ startMicros: micros, endMicros: micros, diagnosis })
  }
  const stall = () => recorder.noteStall((micros += 60e6))
  return { lines, rounds, stall, journal }
}

test('an outage names the others that its effects may come from, also if one round finds both', (t) => {
  for (const isAtOnce of [false, true]) {
    const { lines, rounds } = start()
    if (!isAtOnce) rounds(2, down('client-proxy'))
    rounds(2, down('audit-sink'), down('client-proxy'))
    t.true(
      lines.includes(
        'outage began: audit-sink is down. At the same time, client-proxy had an outage too. Fails: using HSM keys.',
      ),
    )
    t.is(lines.includes('outage began: client-proxy is down. Fails: using HSM keys.'), !isAtOnce)
  }
})

test('a record of 0.9.0 does not claim its effects for itself', (t) => {
  const outage = {
    components: [],
    summary: 'down',
    text: '',
    affected: [{ name: 'useHsmKeys', verdict: 'no' }],
  } as const
  t.regex(operatorEventText({ type: 'OutageChanged', ...outage, fromMicros: 0 }), /Other outages may have added/)
})

test('a restart of NATS is no partition, however many rounds see its stages', (t) => {
  for (const [before, silent, after] of [
    [0, 1, 1],
    [0, 1, 4],
    [0, 4, 4],
    [1, 1, 0],
  ] as const) {
    const { lines, rounds } = start()
    rounds(before, nats(1))
    rounds(silent, nats(0))
    rounds(after, nats(1))
    rounds(1)
    t.deepEqual(lines, [
      `outage began: NATS server ${NATS} does not answer.`,
      `outage ended after ${before + silent + after} s: NATS server ${NATS} does not answer`,
    ])
  }
})

test('a round that sees the end of a pause replaces neither its cause nor its effects', (t) => {
  const { lines, rounds } = start()
  rounds(1, seen('region', 'silent', 'does not answer'), down('client-proxy'))
  rounds(1, ['region', 'impaired', { components: ['region'], summary: 'is back', text: '', mayBeTransient: true }])
  t.regex(lines.at(-1) ?? '', /^outage began: region does not answer\. .*Fails: /)
})

test('a partition is recorded at once, and after a restart if it lasts', (t) => {
  const alone = start()
  alone.rounds(2, nats(1))
  t.deepEqual(alone.lines, [`outage began: NATS server ${NATS} is cut off.`])
  const { lines, rounds, journal } = start()
  rounds(2, nats(0))
  rounds(6, nats(1))
  t.is(lines[1], `outage changed: NATS server ${NATS} is cut off.`)
  t.is(journal.history().outages[1]?.fromMicros, 102e6)
})

test('a booting HSM or service has no outage of its own, unless it stays silent', (t) => {
  for (const booting of [seen(HSM, 'silent', 'does not answer'), seen('hsm-node', 'cut-off', 'is cut off')])
    for (const seconds of [4, 7]) {
      const { lines, rounds } = start()
      rounds(3, down('hsm-node'), [HSM, 'down'])
      rounds(seconds, booting)
      t.is(lines.join().includes(booting[2]!.summary), seconds === 7)
    }
})

test('an outage that ends or begins during a stall has no duration', (t) => {
  const { lines, rounds, stall, journal } = start()
  rounds(3, down('region'), down('controller'))
  stall()
  rounds(10, down('audit-sink'), down('controller'))
  rounds(2)
  rounds(3, down('region'))
  rounds(1)
  t.deepEqual(lines.slice(2), [
    'outage is over, end not observed: region is down',
    'outage found, start not observed: audit-sink is down.',
    'outage ended after 73 s: controller is down',
    'outage ended after an unknown time: audit-sink is down',
    'outage began: region is down.',
    'outage ended after 3 s: region is down',
  ])
  t.like(journal.history().outages, [{ isEndUnknown: true }, { isEndUnknown: undefined }, { isStartUnknown: true }])
})

test("an operator's first round cannot date an outage of services that ran before it", (t) => {
  for (const [resumedMicros, roundsBefore, isKnown] of [
    [100e6, 0, false],
    [100e6, 1, true],
    [undefined, 0, true],
  ] as const) {
    const { lines, rounds } = start(resumedMicros)
    rounds(roundsBefore)
    rounds(1, down('region'))
    rounds(3, seen('region', 'paused', 'is paused'))
    rounds(1)
    t.is(lines.at(-1), `outage ended after ${isKnown ? '4 s' : 'an unknown time'}: region is paused`)
  }
})

test('an operator that was cut off cannot date the end of another outage', (t) => {
  const { lines, rounds } = start()
  rounds(2, down('region'))
  rounds(9, seen('operator', 'cut-off', 'is cut off'), ['region', 'unknown'])
  rounds(1)
  t.deepEqual(lines.slice(2), [
    'outage is over, end not observed: region is down',
    'outage ended after 9 s: operator is cut off',
  ])
})
