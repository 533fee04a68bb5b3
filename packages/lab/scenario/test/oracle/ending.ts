import type { AlarmView } from '@hsmlab/operator-api'
import type { Evidence } from '../../src/evaluate/evidence.ts'
import { type Inventory, RESOURCE_KINDS } from '../../src/file/resources.ts'
import type { Observation } from '../../src/ports/events.ts'
import type { CheckResult } from '../../src/ports/instance.ts'
import { content, observation } from '../support/evidence.ts'
import type { Ending, Item, LogState, World } from './world.ts'

const POLL_MILLIS = 500
const MINUTE_MICROS = 60_000_000
/** The minutes of the Region's clock at which the first episode begins and ends. */
const [CAUSE_MINUTE, HEAL_MINUTE] = [10, 30]

const CHECKS: Readonly<Record<LogState, CheckResult>> = {
  intact: { holds: true, found: 'intact' },
  damaged: { holds: false, found: 'damaged' },
  unreadable: { holds: false, isUnchecked: true, found: 'unreadable' },
}

const observationsOf = ({ unrelated, ending }: World, measured: Evidence): ReadonlyArray<Observation> => {
  const { spans, outages = [], endedAt } = measured
  const away = (at: number): Observation => ({ at, pid: 7, isControllerAway: true, hsms: [] })
  const polls = Array.from({ length: Math.ceil(endedAt / POLL_MILLIS) + 3 }, (_, i) => {
    const at = i * POLL_MILLIS
    if (unrelated === 'controller' && at >= 2000 && at < endedAt) return away(at)
    const down = [...spans, ...outages].filter(({ from, to = Infinity }) => from <= at && at < to)
    return observation(
      at,
      down.flatMap(({ zones }) => zones.map((zone) => (zone.endsWith('a') ? 0 : 1))),
    )
  })
  const last = endedAt + 3000
  return [
    ...polls,
    ending.silent === 'controller' ? away(last) : observation(last, ending.silent === 'zone' ? [2] : []),
  ]
}

/** An alarm that is OK at first, and changes its state at each of these minutes. */
const alarmView = (name: string, minutes: ReadonlyArray<number>): AlarmView => {
  const stateAfter = (count: number): AlarmView['state'] => (count % 2 === 0 ? 'OK' : 'ALARM')
  return {
    name,
    arn: `arn:${name}`,
    account: '',
    region: '',
    description: '',
    rule: '',
    threshold: 1,
    periodSeconds: 60,
    evaluationPeriods: 1,
    metrics: [],
    state: stateAfter(minutes.length),
    reason: '',
    sinceMicros: 0,
    flaws: [],
    changes: minutes.map((minute, i) => ({
      atMicros: minute * MINUTE_MICROS,
      from: stateAfter(i),
      to: stateAfter(i + 1),
      reason: '',
    })),
  }
}

const alarmsOf = ({ alarm: { fires, clears }, hasFalseAlarm }: Ending, { scenario }: Evidence): Evidence['alarms'] => {
  const cause = scenario.timeline?.filter(({ name }) => name === 'begin-0') ?? []
  const cleared = clears === undefined ? [] : [HEAL_MINUTE + clears]
  return {
    // Both alarms have also fired before the run.
    alarms: [
      alarmView('wanted', [1, 2, ...(fires === undefined ? [] : [CAUSE_MINUTE + fires, ...cleared])]),
      alarmView('other', [1, 2, ...(hasFalseAlarm ? [20, 21] : [])]),
    ],
    fromMicros: 5 * MINUTE_MICROS,
    begun: new Map(cause.map((step) => [step, CAUSE_MINUTE * MINUTE_MICROS])),
    ended: new Map(cause.map((step) => [step, HEAL_MINUTE * MINUTE_MICROS])),
  }
}

const recoveryOf = ({ recovery }: Ending): Evidence['recovery'] => {
  if (recovery === 'not tested') return undefined
  return {
    millis: typeof recovery === 'number' ? recovery : 1,
    clients: recovery === 'client down' ? [{ name: 'first', code: 'CKR_DEVICE_ERROR' }] : [],
    causes: recovery === 'service down' ? ['the audit sink is down'] : [],
  }
}

/** Derives what a run would read from the instance after its load. */
export const endingEvidence = (world: World, measured: Evidence): Partial<Evidence> => {
  const { ending } = world
  const { keys, users, silent } = ending
  // The third HSM gets the first copy, so a key with one copy disappears when that HSM cannot be read.
  const namesOn = (hsm: number, items: ReadonlyArray<Item>): ReadonlyArray<string> =>
    items.filter(({ copies }) => copies >= 3 - hsm).map(({ name }) => name)
  const statuses = (items: ReadonlyArray<Item>) => new Map(items.map(({ name, status }) => [name, status]))
  const members = (silent === 'hsm' ? [0, 1] : [0, 1, 2]).map((i) => content(i, namesOn(i, keys), namesOn(i, users)))
  const deletedHsm = { ...content(0, namesOn(3, keys), namesOn(3, users)), hsmId: 'hsm-ddddddddddd', isMember: false }
  const open = { text: 'a zone is down', zones: ['us-east-1c'], services: [], isOutside: true }
  const outages = [
    ...(measured.outages ?? []),
    ...(silent === 'zone' ? [{ ...open, from: measured.endedAt + 2000 }] : []),
  ]
  const inventory = Object.fromEntries(RESOURCE_KINDS.map((kind) => [kind, ending.buckets])) as Inventory
  return {
    observations: observationsOf(world, measured),
    outages: silent === 'outage log' ? undefined : outages,
    ledger: { keys: statuses(keys), users: statuses(users) },
    contents: [...members, deletedHsm],
    unread: silent === 'hsm' ? 'an HSM cannot be read' : undefined,
    inventory: silent === 'hsm' ? undefined : inventory,
    convergedMillis: ending.convergedMillis,
    replay: CHECKS[ending.replay],
    audit: CHECKS[ending.audit],
    files: CHECKS[ending.files],
    passwords: ending.passwords,
    pidAfter: silent === 'operator' ? undefined : measured.pidBefore,
    recovery: recoveryOf(ending),
    alarms: alarmsOf(ending, measured),
  }
}
