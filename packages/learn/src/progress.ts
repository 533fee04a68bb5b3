import type { Fault } from '@hsmlab/protocol/local'
import type { Action, Kind, What, WhatOf } from './action.ts'
import { byUsers } from './by-users.ts'

/** What a step may look at beside the action itself. */
export type Before = Readonly<{
  /** The actions that ticked the steps before it. */
  ticked: ReadonlyArray<Action>
  /** The users' faults that were on. */
  faults: ReadonlyArray<Fault>
}>

export type Step = Readonly<{
  title: string
  /** What to do, and what it shows. */
  text: string
  /** To paste into a shell. Several lines are pasted together. */
  command: string
  /** Shows the outcome. */
  look?: string
  /** What happened, if this action is what the step waits for. */
  done: (action: Action, before: Before) => string | undefined
}>

export type Exercise = Readonly<{
  name: string
  title: string
  /** One sentence: what the exercise shows. */
  about: string
  /** It needs a product of its own: in this data folder, started with these options. */
  own?: Readonly<{ folder: string; options?: string }>
  steps: ReadonlyArray<Step>
}>

/** `atMicros`: when the step was done, in microseconds of Unix time. */
export type StepDone = Readonly<{ atMicros: number; note: string }>
export type Progress = Readonly<{ exercise: Exercise; done: ReadonlyArray<StepDone> }>

/** What was done, if it is of this kind. */
export const whatOf = <Name extends Kind>(action: Action | undefined, kind: Name): WhatOf<Name> | undefined => {
  const is = (what: What): what is WhatOf<Name> & What => what._tag === kind
  return action !== undefined && is(action.what) ? action.what : undefined
}

/** The name of a step's command, with or without the random number after it. */
const isNamed = (found: string | undefined, name: string): boolean => found?.replace(/[-_]\d+$/, '') === name

/** The key that was made, if it has the label of the step's command. Keys of other programs tick no step. */
export const keyMade = (action: Action, label: string): WhatOf<'KeyMade'> | undefined => {
  const made = whatOf(action, 'KeyMade')
  return isNamed(made?.label, label) ? made : undefined
}

/** The ARN of the KMS key that was made, if it has the description of the step's command. */
export const kmsKeyMade = (action: Action, description: string): string | undefined => {
  const made = whatOf(action, 'KmsKeyMade')
  return made?.description === description ? made.arn : undefined
}

/** The user that was created, if it has the name of the step's command. */
export const userCreated = (action: Action, name: string): string | undefined => {
  const created = whatOf(action, 'UserCreated')
  return isNamed(created?.username, name) ? created?.username : undefined
}

/** The signatures, if their key has the label of the step's command. */
export const signedWith = (action: Action, label: string): WhatOf<'Signed'> | undefined => {
  const signed = whatOf(action, 'Signed')
  return isNamed(signed?.label, label) ? signed : undefined
}

/** The cluster that was begun, if it has the tag `Name` of the step's command. */
export const clusterStarted = (action: Action, name: string): WhatOf<'ClusterStarted'> | undefined => {
  const started = whatOf(action, 'ClusterStarted')
  return started?.name === name ? started : undefined
}

/** What was done, if it is of this kind and concerns the cluster that an earlier step has begun. */
export const onCluster = <Name extends Kind>(
  action: Action,
  kind: Name,
  started: Action | undefined,
): WhatOf<Name> | undefined =>
  'clusterId' in action.what && action.what.clusterId === whatOf(started, 'ClusterStarted')?.clusterId
    ? whatOf(action, kind)
    : undefined

/** The error code of a refused Decrypt or GetObject, if it concerns the KMS key that an earlier step has made. */
export const readRefused = (action: Action, made: Action | undefined): string | undefined => {
  const refused = whatOf(action, 'CallRefused')
  const isOfKey = refused?.keyArns.includes(whatOf(made, 'KmsKeyMade')?.arn ?? '') === true
  return isOfKey && /^(GetObject|Decrypt)$/.test(refused.operation) ? refused.code : undefined
}

/** People begin again when a step went wrong. The newest attempts are followed, and the one that got furthest. */
const ATTEMPTS_MAX = 8

type Attempt = { readonly done: StepDone[]; readonly ticked: Action[] }

const furthest = (attempts: ReadonlyArray<Attempt>): Attempt | undefined =>
  attempts.reduce<Attempt | undefined>(
    (best, each) => (each.done.length >= (best?.done.length ?? 0) ? each : best),
    undefined,
  )

/**
 * Ticks the steps off in their order: each by the first action after that of the step before. `actions` are in the order of
 * time.
 */
export const progressOf = (exercise: Exercise, actions: ReadonlyArray<Action>): Progress => {
  const attempts: Attempt[] = []
  let running: ReadonlyArray<WhatOf<'FaultBegan'>> = []
  let faults: ReadonlyArray<Fault> = []
  /** What lasts can tick a step that begins to wait in the middle of it. */
  let lasting: ReadonlyArray<Action> = []

  const tick = ({ done, ticked }: Attempt, action: Action, atMicros: number): boolean => {
    const note = exercise.steps[done.length]?.done(action, { ticked, faults })
    if (note === undefined) return false
    done.push({ atMicros, note })
    ticked.push(action)
    return true
  }
  const tickLasting = (attempt: Attempt, atMicros: number): void => {
    while (lasting.some((action) => tick(attempt, action, atMicros))) continue
  }

  for (const action of byUsers(actions)) {
    const { atMicros, untilMicros = atMicros, what } = action
    if (what._tag === 'FaultBegan' || what._tag === 'FaultEnded') {
      running = running.filter(({ id }) => id !== what.id)
      if (what._tag === 'FaultBegan') running = [...running, what]
      faults = running.map(({ fault }) => fault)
      lasting = lasting.filter((each) => whatOf(each, 'FaultBegan')?.id !== what.id)
    }
    lasting = lasting.filter((each) => (each.untilMicros ?? Infinity) > atMicros)
    const next: Attempt = { done: [], ticked: [] }
    for (const attempt of [...attempts, next]) {
      if (tick(attempt, action, atMicros) || what._tag === 'FaultBegan') tickLasting(attempt, atMicros)
    }
    if (next.done.length > 0) attempts.push(next)
    if (attempts.length > ATTEMPTS_MAX) attempts.splice(attempts[0] === furthest(attempts) ? 1 : 0, 1)
    if (untilMicros > atMicros || what._tag === 'FaultBegan') lasting = [...lasting, action]
  }
  return { exercise, done: furthest(attempts)?.done ?? [] }
}
