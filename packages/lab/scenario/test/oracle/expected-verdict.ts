/** Derives the promises and warnings of a run from what its world has planted, without looking at any measurement. */

import { LOG_OUTCOMES, type Outcome } from './expected-assertions.ts'
import { stepsOf } from './play.ts'
import type { Cause, Episode, World } from './world.ts'

/** `blocked`: not checked, because a service could not be asked. */
export type PromiseOutcome = Outcome | 'blocked'

const ONE_ZONE: ReadonlySet<Cause> = new Set(['zone', 'zone twice', 'outside zone'] as const)
/** These faults may leave a call without a return code. */
const ON_THE_PATH: ReadonlySet<Cause> = new Set(['zone and proxy', 'zone and call'] as const)

const codeOf = ({ effect }: Episode): string | undefined => ('code' in effect ? effect.code : undefined)
const failsTokenKey = (episode: Episode): boolean => episode.victim.hasTokenKey && codeOf(episode) !== undefined

/** Without the log of outages, an unknown outage may explain any failure. */
const accused = ({ ending }: World): PromiseOutcome => (ending.silent === 'outage log' ? 'blocked' : 'broken')

const p1 = ({ ending: { keys, users, silent } }: World): PromiseOutcome => {
  const copies = [...keys, ...users].filter(({ status }) => status === 'made').map((item) => item.copies)
  if (copies.length === 0) return 'not checked'
  if (silent === 'hsm') return Math.min(...copies) > 1 ? 'held' : 'blocked'
  return copies.includes(0) ? 'broken' : 'held'
}

const p2 = (world: World): PromiseOutcome => {
  const covered = world.episodes.filter(({ cause }) => ONE_ZONE.has(cause))
  if (covered.length === 0 || !world.clients.some(({ hasTokenKey }) => hasTokenKey)) return 'not checked'
  return covered.some(failsTokenKey) ? accused(world) : 'held'
}

const p3 = ({ ending: { keys, silent, convergedMillis = Infinity } }: World): PromiseOutcome => {
  if (silent === 'operator' || silent === 'controller' || silent === 'zone') return 'blocked'
  const unseen = silent === 'hsm' ? 1 : 0
  if (convergedMillis > 60_000 || keys.some(({ status, copies }) => status === 'deleted' && copies > unseen))
    return 'broken'
  return silent === 'hsm' ? 'blocked' : 'held'
}

const p7 = (world: World): PromiseOutcome => {
  const codes = new Set(world.episodes.filter(({ cause }) => !ON_THE_PATH.has(cause)).map(codeOf))
  if (codes.has('no answer') || codes.has('CKR_GENERAL_ERROR')) return accused(world)
  return codes.has('no connection') || world.ending.silent === 'operator' ? 'blocked' : 'held'
}

export const expectedPromises = (world: World): Readonly<Record<string, PromiseOutcome>> => {
  const ofLog = (log: 'replay' | 'audit' | 'files'): PromiseOutcome =>
    world.ending[log] === 'unreadable' ? 'blocked' : LOG_OUTCOMES[world.ending[log]]
  return {
    P1: p1(world),
    P2: p2(world),
    P3: p3(world),
    P4: ofLog('replay'),
    P5: world.ending.passwords === 0 ? 'not checked' : ofLog('files'),
    P6: ofLog('audit'),
    P7: p7(world),
    P8: 'not checked',
  }
}

export const hasWrongResult = ({ episodes }: World): boolean => episodes.some((each) => codeOf(each) === 'wrong result')

export const WARNINGS = {
  notHit: /^(?:no fault hit a call of the program|the recording of calls is incomplete)$/,
  idle: /hit no call$/,
  neverWorked: /^client third never worked: /,
  neverRecovered: /^client third never recovered: /,
  blocked: /could not be checked: /,
  unsent: /^\d+ of \d+ planned calls of client third were never sent$/,
  unexplained: /failed without a known cause$/,
}

/** These make a run inconclusive. The other warnings do not change its verdict. */
export const UNCHECKED: ReadonlySet<string> = new Set(['notHit', 'idle', 'neverWorked', 'neverRecovered', 'blocked'])

/** The reasons and warnings of a run in which nothing fails. */
export const expectedWarnings = (world: World): ReadonlyArray<string> => {
  const { episodes, clients, ending } = world
  const fate = clients[2]?.fate
  const calls = episodes.filter(({ cause }) => cause === 'zone and call')
  // Only this client is a command of the user, and it makes no call.
  const notHit = fate === 'not started' && stepsOf(world).length > 0
  const isDue: Readonly<Record<keyof typeof WARNINGS, boolean>> = {
    notHit,
    idle: !notHit && (world.hasIdleFault || calls.some(({ effect }) => effect._tag === 'none')),
    neverWorked: fate === 'dead' || fate === 'not started',
    neverRecovered: fate === 'dies' && ending.recovery === 'not tested',
    blocked: Object.values(expectedPromises(world)).includes('blocked'),
    unsent: fate === 'overloaded',
    // The idle fault ends less than three seconds before the third client fails.
    unexplained:
      ((fate === 'dead' || fate === 'not started' || fate === 'dies') && !world.hasIdleFault) ||
      episodes.some((episode) => episode.cause === 'nothing' && codeOf(episode) !== undefined),
  }
  return Object.entries(isDue).flatMap(([name, due]) => (due ? name : []))
}
