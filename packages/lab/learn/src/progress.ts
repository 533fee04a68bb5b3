import type { Fault } from '@hsmlab/operator-api'
import type { Action, Kind, ActionDetail, WhatOf } from './action.ts'
import { byUsers } from './by-users.ts'

/** The context that a step can inspect in addition to the action. */
export type StepContext = Readonly<{
  /** The actions that completed the earlier steps. */
  ticked: ReadonlyArray<Action>
  /** All actions so far, including the current action and the automatic ones. */
  past: ReadonlyArray<Action>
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

/** Whether a name is the one in a step's command, which may add a random numeric suffix. */
const isNamed = (found: string | undefined, name: string, hasSuffix = true): boolean =>
  found?.replace(/[-_]\d+$/, '') === name && hasSuffix === (found !== name)

/** The created key, if it has the label from the step's command. Keys of other programs complete no step, because a later step deletes this one. */
export const createdKey = (action: Action, label: string, hasSuffix = true): WhatOf<'KeyMade'> | undefined => {
  const created = whatOf(action, 'KeyMade')
  return isNamed(created?.label, label, hasSuffix) ? created : undefined
}

/** The details of the latest action of one of these kinds that matches. */
export const latest = <Name extends Kind>(
  past: ReadonlyArray<Action>,
  kinds: ReadonlyArray<Name>,
  matches: (what: Extract<ActionDetail, { _tag: Name }>) => boolean,
): Extract<ActionDetail, { _tag: Name }> | undefined => {
  const isMatch = (what: ActionDetail): what is Extract<ActionDetail, { _tag: Name }> =>
    (kinds as ReadonlyArray<Kind>).includes(what._tag) && matches(what as Extract<ActionDetail, { _tag: Name }>)
  const found = past.findLast(({ what }) => isMatch(what))?.what
  return found !== undefined && isMatch(found) ? found : undefined
}

/** The cluster and zone of an HSM, unless its creation is too old to be among the actions. */
export const placeOf = (past: ReadonlyArray<Action>, hsmId: string | undefined): WhatOf<'HsmPlaced'> | undefined =>
  latest(past, ['HsmPlaced'], (placed) => placed.hsmId === hsmId)

/** Whether a user has deleted the key with this handle. */
export const isDeleted = (past: ReadonlyArray<Action>, handle: number | undefined): boolean =>
  latest(past, ['KeyDeleted'], (deleted) => deleted.handle === handle) !== undefined

/** A note, if the action copies the key that an earlier step created to another HSM. */
export const keyCopied = (action: Action, created: Action | undefined): string | undefined => {
  const copied = whatOf(action, 'KeyCopied')
  return copied !== undefined && copied.handle === whatOf(created, 'KeyMade')?.handle && action.log !== created?.log
    ? `replicated to ${action.log}`
    : undefined
}

/** The crypto user that was created, if it has the name of the step's command. */
export const cryptoUserCreated = (action: Action, name: string, hasSuffix = false): string | undefined => {
  const created = whatOf(action, 'UserCreated')
  return created?.role === 'crypto-user' && isNamed(created.username, name, hasSuffix) ? created.username : undefined
}

/** The signatures, if their key has the label of the step's command. */
export const signedWith = (action: Action, label: string): WhatOf<'Signed'> | undefined => {
  const signed = whatOf(action, 'Signed')
  return signed?.label === label || isNamed(signed?.label, label) ? signed : undefined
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

/** The refusal of a Decrypt or GetObject, if its cause is the state of this KMS key, and not a permission or a wrong ciphertext. */
export const readRefused = (action: Action, arn: string | undefined): WhatOf<'CallRefused'> | undefined => {
  const refused = whatOf(action, 'CallRefused')
  const isOfKey = refused?.keyArns.includes(arn ?? '') === true && refused.code.endsWith('KMSInvalidStateException')
  return isOfKey && /^(GetObject|Decrypt)$/.test(refused.operation) ? refused : undefined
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
  const past: Action[] = []
  let running: ReadonlyArray<WhatOf<'FaultBegan'>> = []
  let faults: ReadonlyArray<Fault> = []
  /** An action with a duration can also complete a step that becomes current while the action is in progress. */
  let lasting: ReadonlyArray<Action> = []

  const tick = ({ done, ticked }: Attempt, action: Action, atMicros: number): boolean => {
    const note = exercise.steps[done.length]?.done(action, { ticked, past, faults })
    if (note === undefined) return false
    done.push({ atMicros, note })
    ticked.push(action)
    return true
  }
  const tickLasting = (attempt: Attempt, atMicros: number): void => {
    while (lasting.some((action) => tick(attempt, action, atMicros))) continue
  }

  const ofUsers = new Set(byUsers(actions))
  for (const action of actions) {
    past.push(action)
    if (!ofUsers.has(action)) continue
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
