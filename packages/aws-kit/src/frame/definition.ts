import type { Either } from 'fp-ts/lib/Either.js'
import type { CallService, Service, ServiceModel } from '@hsmlab/aws-front'
import type { Primitives } from '@hsmlab/crypto'
import { type Fact, type TableFacts, utf8Bytes } from '@hsmlab/event-sourcing'
import type { OpenFailure, RecordUnreadable, StateFold, StateLog } from '@hsmlab/event-store'
import type { HasClock, HasCryptoEngine, HasLogger, HasRandom } from '@hsmlab/ports'
import type { ServiceLog } from './decisions.ts'
import type { DueTasks } from './due-work.ts'
import { reviveState, stringifyState } from './state-json.ts'

/** What every service is given. */
export type ServiceEnv = HasClock &
  HasRandom &
  HasLogger &
  HasCryptoEngine &
  Readonly<{
    /** 32 bytes. The keys that authenticate logs and seal secrets are derived from it. */
    rootKey: Uint8Array
    /** The Region's time in microseconds. */
    now: () => number
    /** Does what AWS does where hsmlab is more lenient. */
    strict?: boolean | undefined
    /** What waits on AWS waits as long here. */
    isRealTime?: boolean | undefined
  }>

/** For a service that calls others of the Region. */
export type HasCallService = Readonly<{ callService: CallService }>

/** What a service hands to the frame. */
export type RunningService = Readonly<{
  /** Its APIs. One that the controller has too, such as EC2, gets these operations added. */
  services: ReadonlyArray<Service>
  due?: DueTasks
  /** Logs that it has opened itself, by the names in `otherLogs` of its definition. */
  otherLogs?: Readonly<Record<string, Pick<StateLog<unknown, unknown>, 'store' | 'trouble'>>>
  /** Writes the records that it has buffered for these logs, if the disk takes them. */
  flush?: () => Promise<void>
  /** Removes the files that the state does not name. The frame calls it once, and never for a damaged log. */
  removeUnnamed?: () => Promise<void>
  /** Takes up what a stop cut short. The other services answer by now. Never called for a damaged log. */
  start?: () => void
  /** The frame closes the log afterwards. */
  close?: () => Promise<void>
}>

export type Opening<Running> = Promise<Either<OpenFailure | RecordUnreadable, Running>>

/** The operations of a service. `open` also gets a damaged log, with an empty state: it must not act on the state. */
export type ServiceCode<State, Event, Env, Running> = Readonly<{
  /** AWS's models of its APIs. */
  models: ReadonlyArray<ServiceModel>
  open: (env: Env, log: ServiceLog<State, Event>) => Opening<Running>
}>

/** Something that cannot be read without a KMS key. `name`: as its service's API takes it. */
export type Dependant = Readonly<{
  keyArn: string
  kind: 'object' | 'upload' | 'volume' | 'snapshot' | 'database' | 'database snapshot' | 'trail'
  name: string
}>

/** All that is known of a service's log without running the service. */
export type LogDefinition<State, Event, Name extends string = string, Summary extends object = object> = Readonly<{
  /** Names the log and its folder, and is part of its key. It never changes. */
  name: Name
  /** Names the service in messages. */
  title: string
  facts: TableFacts<Event>
  /** A state holds plain JSON values, `Map`, `Set` and `sortedMap`. No object that changes is reachable in two ways. */
  empty: () => State
  /** Answers the state after `fact`. It may change `state`. It throws only when an earlier record is missing. */
  evolve: (state: State, fact: Fact<Event>) => State
  /** Raise it when the same records fold to another state. The golden test says when. */
  stateVersion: number
  /** The state as text. Two states are equal if and only if their texts are. */
  canonical: (state: State) => string
  /** What `hsmlab replay` shows of a state, without secrets. */
  summary: (state: State) => Summary
  /** What it has encrypted under KMS keys, for `hsmlab audit`. */
  dependants?: (state: State) => Iterable<Dependant>
  /** The error of calls while the log cannot be written. */
  internalError: Readonly<{ code: string; status: number }>
  /** Whether an event makes room on the disk. Such a change is written when the disk is full too. */
  makesRoom?: (event: Event) => boolean
  /** The folder of its files, inside that of the log. */
  filesFolder?: string
  /** Names of further logs, which the service opens itself. They fold to no state. */
  otherLogs?: ReadonlyArray<string>
}>

/** A service with a log of its own. Its operations are loaded on demand: `hsmlab replay` and the console need only the log. */
export type ServiceDefinition<
  State,
  Event,
  Env,
  Running,
  Name extends string = string,
  Summary extends object = object,
> = LogDefinition<State, Event, Name, Summary> &
  Readonly<{ load: () => Promise<ServiceCode<State, Event, Env, Running>> }>

/** How a service's log folds, with snapshots. */
export const foldOf = <State, Event>(definition: LogDefinition<State, Event>): StateFold<State, Event> => {
  const { empty, evolve, facts, stateVersion: version } = definition
  const snapshots = { version, stringify: stringifyState, revive: (json: unknown) => reviveState(json) as State }
  return { empty, evolve, facts, snapshots }
}

/** Derives a key of `bytes` from the Region's root key by HKDF-SHA-256. Stored data depends on `label`. */
export const derivedKey = (
  { hkdfSha256 }: Pick<Primitives, 'hkdfSha256'>,
  rootKey: Uint8Array,
  label: string,
  bytes = 32,
): Uint8Array => hkdfSha256(rootKey, new Uint8Array(0), utf8Bytes(label), bytes)

/** The key that authenticates the records of the log `name`. */
export const logMacKey = (primitives: Pick<Primitives, 'hkdfSha256'>, rootKey: Uint8Array, name: string): Uint8Array =>
  derivedKey(primitives, rootKey, `hsmlab ${name.replaceAll('-', ' ')} log`)
