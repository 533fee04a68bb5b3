import type { Either } from 'fp-ts/lib/Either.js'
import type { CallService, Service, ServiceModel } from '@hsmlab/aws-front'
import { utf8Bytes } from '@hsmlab/base'
import type { Primitives } from '@hsmlab/crypto'
import type { Fact, TableFacts } from '@hsmlab/event-sourcing'
import type { OpenFailure, RecordUnreadable, StateFold, StateLog } from '@hsmlab/event-store'
import type { HasClock, HasCryptoEngine, HasLogger, HasRandom, Strictness } from '@hsmlab/ports'
import type { ServiceLog } from './decisions.ts'
import type { DueTasks } from './due-work.ts'
import { reviveState, stringifyState } from './state-json.ts'

/** The dependencies of every service. */
export type ServiceEnv = HasClock &
  HasRandom &
  HasLogger &
  HasCryptoEngine &
  Readonly<{
    /** 32 bytes. The keys that authenticate logs and seal secrets are derived from it. */
    rootKey: Uint8Array
    /** The Region's time in microseconds. */
    now: () => number
    /** Decides the cases in which hsmlab is normally more lenient than AWS. */
    strictness?: Strictness | undefined
    /** Delays take as long as they do on AWS. */
    isRealTime?: boolean | undefined
  }>

/** For a service that calls other services of the Region. */
export type HasCallService = Readonly<{ callService: CallService }>

/** The interface of an opened service towards the frame. */
export type RunningService = Readonly<{
  /** The service's APIs. If the controller serves the same API, as for EC2, the operations are merged. */
  services: ReadonlyArray<Service>
  due?: DueTasks
  /** Additional logs that the service opened itself, keyed by the names in its definition's `otherLogs`. */
  otherLogs?: Readonly<Record<string, Pick<StateLog<unknown, unknown>, 'store' | 'trouble'>>>
  /** Writes the buffered records of these logs, if the disk accepts writes. Resolves to false if that fails. */
  flush?: () => Promise<boolean>
  /** Removes the files that the state does not refer to. The frame calls it once, and never for a damaged log. */
  removeUnnamed?: () => Promise<void>
  /** Resumes work that a shutdown interrupted. The other services are available by then. Never called for a damaged log. */
  start?: () => void
  /** Resolves when the resources that the state lists as usable can be used again after `start`. */
  ready?: () => Promise<void>
  /** The frame closes the log afterwards. */
  close?: () => Promise<void>
}>

export type Opening<Running> = Promise<Either<OpenFailure | RecordUnreadable, Running>>

/** The operations of a service. `open` also gets a damaged log, with an empty state: it must not act on the state. */
export type ServiceCode<State, Event, Env, Running> = Readonly<{
  /** AWS's models of the service's APIs. */
  models: ReadonlyArray<ServiceModel>
  open: (env: Env, log: ServiceLog<State, Event>) => Opening<Running>
}>

/** Data that cannot be read without a KMS key, or a setting that stops working. `name` is its identifier in its service's API. */
export type Dependant = Readonly<{
  /** The ARN of the key. A setting may have the ARN of an alias instead. */
  keyArn: string
  kind:
    | 'object'
    | 'upload'
    | 'volume'
    | 'snapshot'
    | 'database'
    | 'database snapshot'
    | 'log group'
    | 'trail'
    | 'bucket'
    | 'EBS default'
  name: string
}>

/** Data that scheduled work deletes permanently. `id` is its identifier in its service's API, and `name` a key's aliases. */
export type Ending = Readonly<{
  kind: 'kms-key' | 'key-material' | 'object' | 'database' | 'database-snapshot'
  id: string
  name?: string
}>

/** Everything needed to read a service's log without running the service. */
export type LogDefinition<State, Event, Name extends string = string, Summary extends object = object> = Readonly<{
  /** The name of the log and its folder. The log's key is derived from it, so it must never change. */
  name: Name
  /** Names the service in messages. */
  title: string
  facts: TableFacts<Event>
  /** A state consists of plain JSON values, `Map`, `Set` and `sortedMap`. A mutable object must not be referenced twice. */
  empty: () => State
  /** Returns the state after `fact`, and may mutate `state`. Throws only if an earlier record is missing. */
  evolve: (state: State, fact: Fact<Event>) => State
  /** Increase it when the same records fold to a different state. The golden test detects this. */
  stateVersion: number
  /** The state as text. Two states are equal if and only if their texts are. */
  canonical: (state: State) => string
  /** The summary that `hsmlab replay` prints. It must contain no secrets. */
  summary: (state: State) => Summary
  /** The service's data and settings that need KMS keys, for `hsmlab audit`. */
  dependants?: (state: State) => Iterable<Dependant>
  /** The data that the service's scheduled work deletes up to this time of the Region. It may mutate `state`. */
  endingBy?: (state: State, untilMicros: number) => Iterable<Ending>
  /** The error that calls return while the log cannot be written. */
  internalError: Readonly<{ code: string; status: number }>
  /** Whether an event frees disk space. Such events are written even when the disk is full. */
  makesRoom?: (event: Event) => boolean
  /** The folder for the service's files, inside the log's folder. */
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
  Readonly<{
    load: () => Promise<ServiceCode<State, Event, Env, Running>>
    /**
     * The ids of the service's APIs, if it has no work while its log is empty. The Region then loads it at the first call of one of
     * them, which shortens the start. Its `open` must not fail.
     */
    onDemandApis?: ReadonlyArray<string>
  }>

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
