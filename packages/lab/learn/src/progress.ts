import type { Fault } from '@hsmlab/operator-api'
import type { Action, Kind, ActionDetail, WhatOf } from './action.ts'
import { byUsers } from './by-users.ts'

/** The context that a step can inspect in addition to the action. */
export type StepContext = Readonly<{
  /** The actions that completed the earlier steps. */
  ticked: ReadonlyArray<Action>
  /** The active faults that users have injected. */
  faults: ReadonlyArray<Fault>
}>

export type Step = Readonly<{
  title: string
  /** The instruction, and what the step demonstrates. */
  text: string
  /** The command to paste into a shell. It may have several lines. */
  command: string
  /** A command that shows the outcome. */
  look?: string
  /** Returns a note if this action completes the step. */
  done: (action: Action, before: StepContext) => string | undefined
}>

export type Exercise = Readonly<{
  name: string
  title: string
  /** One sentence about what the exercise demonstrates. */
  about: string
  /** Set if the exercise needs its own instance, with this data folder and these options. */
  own?: Readonly<{ folder: string; options?: string }>
  /** The zones that its steps power off. */
  kills?: ReadonlyArray<string>
  steps: ReadonlyArray<Step>
}>

/** `atMicros`: when the step was done, in microseconds of Unix time. */
export type StepDone = Readonly<{ atMicros: number; note: string }>
export type Progress = Readonly<{ exercise: Exercise; done: ReadonlyArray<StepDone> }>

/** The action's details, if it is of this kind. */
export const whatOf = <Name extends Kind>(action: Action | undefined, kind: Name): WhatOf<Name> | undefined => {
  const is = (what: ActionDetail): what is WhatOf<Name> & ActionDetail => what._tag === kind
  return action !== undefined && is(action.what) ? action.what : undefined
}

/** Whether a name is the one in a step's command, with or without a random numeric suffix. */
const isNamed = (found: string | undefined, name: string): boolean => found?.replace(/[-_]\d+$/, '') === name

/** The created key, if it has the label from the step's command. Keys of other programs complete no step, because a later step deletes this one. */
export const createdKey = (action: Action, label: string, hasSuffix = true): WhatOf<'KeyMade'> | undefined => {
  const created = whatOf(action, 'KeyMade')
  return isNamed(created?.label, label) && hasSuffix === (created?.label !== label) ? created : undefined
}

/** The ARN of the created KMS key, if it has the description from the step's command. */
export const createdKmsKeyArn = (action: Action, description: string): string | undefined => {
  const created = whatOf(action, 'KmsKeyMade')
  return created?.description === description ? created.arn : undefined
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

/** The new cluster, if it has the `Name` tag from the step's command. */
export const clusterStarted = (action: Action, name: string): WhatOf<'ClusterStarted'> | undefined => {
  const started = whatOf(action, 'ClusterStarted')
  return started?.name === name ? started : undefined
}

/** The action's details, if it is of this kind and affects the cluster that an earlier step created. */
export const onCluster = <Name extends Kind>(
  action: Action,
  kind: Name,
  started: Action | undefined,
): WhatOf<Name> | undefined =>
  'clusterId' in action.what && action.what.clusterId === whatOf(started, 'ClusterStarted')?.clusterId
    ? whatOf(action, kind)
    : undefined

/** The error code of a refused Decrypt or GetObject, if it involves the KMS key that an earlier step created. */
export const readRefused = (action: Action, created: Action | undefined): string | undefined => {
  const refused = whatOf(action, 'CallRefused')
  const isOfKey = refused?.keyArns.includes(whatOf(created, 'KmsKeyMade')?.arn ?? '') === true
  return isOfKey && /^(GetObject|Decrypt)$/.test(refused.operation) ? refused.code : undefined
}

/** Users often start over after a mistake, so the newest attempts and the furthest attempt are tracked. */
const ATTEMPTS_MAX = 8

type Attempt = { readonly done: StepDone[]; readonly ticked: Action[] }

const furthest = (attempts: ReadonlyArray<Attempt>): Attempt | undefined =>
  attempts.reduce<Attempt | undefined>(
    (best, each) => (each.done.length >= (best?.done.length ?? 0) ? each : best),
    undefined,
  )

/**
 * Completes the steps in order. Each step is completed by the first matching action after the previous step. `actions` must be in
 * chronological order.
 */
export const progressOf = (exercise: Exercise, actions: ReadonlyArray<Action>): Progress => {
  const attempts: Attempt[] = []
  let running: ReadonlyArray<WhatOf<'FaultBegan'>> = []
  let faults: ReadonlyArray<Fault> = []
  /** An action with a duration can also complete a step that becomes current while the action is in progress. */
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
