import * as E from 'fp-ts/lib/Either.js'
import { type Scenario, withCommand } from '@hsmlab/scenario'
import {
  type ExitEvidence,
  type HitEvidence,
  type IncidentStage,
  OK,
  type Result,
  type SeenCall,
} from '@hsmlab/scenario/engine'
import { observeIncident } from '../src/incidents/observe.ts'
import type { Gate } from '../src/incidents/result.ts'
import { apiOf } from '../src/plan/failure-modes.ts'
import { ModelStore } from './model-store.ts'

/** A cluster that is left with one HSM during a call. Each call returns whether it has succeeded. */
export type Cluster = Readonly<{
  sign: () => boolean
  lookUp: () => boolean
  /** Fails as in an outage, also on a healthy cluster. */
  fail: () => boolean
  objects: ModelStore['objects']
  now: () => number
  exit: (evidence?: ExitEvidence) => false
}>

/** Starts the program, and returns the handler of a request. A command is started for each run. */
export type Program = (cluster: Cluster) => () => boolean

export type IncidentOptions = Partial<
  Gate &
    Readonly<{
      isCommand: boolean
      /** The name of the program's calls, and their duration in milliseconds. */
      name: string
      millis: number
      /** False: no call is in flight when the HSM goes. */
      isInFlight: boolean
      incident: Partial<NonNullable<Scenario['incident']>>
      check: (cluster: Cluster) => boolean
    }>
>

/** Plays the part of the scenario engine, in virtual time. Rejects if the incident cannot run. */
export const incidentOfModel = async (program: Program, options: IncidentOptions = {}) => {
  const {
    isCommand = false,
    name = 'C_Sign',
    millis = 5,
    isInFlight = true,
    failOn = 5,
    acceptances = [],
    check,
  } = options
  const fault = { fault: 'kill-hsm', hsm: 'hsm-aaaaaaaaaaa' }
  const subject = { command: 'model', ...(!isCommand && { request: { url: 'http://model' } }) }
  const incident = { source: 'a page', ...options.incident }
  const scenario = withCommand(
    { name: 'model', duration: 1000, incident, timeline: [{ _tag: 'fault', at: 500, fault }] },
    subject,
  )
  const [store, api] = [new ModelStore({ key: 'old' }), apiOf(name)]
  const calls: SeenCall[] = []
  const events: Array<HitEvidence['events'][number]> = []
  let [time, isDown, losesCall] = [1, false, false]
  const record = (result: string, reason = '', reasonCode = '') => {
    const own =
      api === 'aws' ? { usesHsm: true, result: result === 'OK' ? result : 'KMSInvalidStateException' } : { result }
    calls.push({
      api,
      name,
      nth: calls.length + 1,
      at: time + 1,
      atMicros: 1000 * time,
      millis,
      micros: 1000 * millis,
      reason,
      reasonCode,
      ...own,
    })
    time += millis
    return result === 'OK'
  }
  const cluster: Cluster = {
    objects: store.objects,
    now: () => time,
    exit: (evidence) => {
      events.push({
        at: time,
        kind: 'problem',
        text: 'the program ended: exit 1',
        isUnexpected: true,
        isExit: true,
        ...evidence,
      })
      handle = () => false
      return false
    },
    fail: () => record('CKR_DEVICE_ERROR'),
    lookUp: () =>
      isDown
        ? record('CKR_FUNCTION_FAILED', 'The key must be available on at least 2 HSMs', 'key-unavailable')
        : record('OK'),
    sign: () => {
      const result = losesCall ? 'CKR_DEVICE_ERROR' : 'OK'
      losesCall = false
      return record(result)
    },
  }
  const resultOf = (hasSucceeded: boolean): Result => ({ code: hasSucceeded ? OK : 'exit 1' })
  let handle = isCommand ? () => program(cluster)() : program(cluster)
  const stage: IncidentStage = {
    scenario,
    subject,
    call: () => {
      time += 50
      return observer.around(async () => resultOf(handle()))
    },
    restart: async () => {
      handle = program(cluster)
      return OK
    },
    check: async () => check && resultOf(check(cluster)),
    isHsmDown: async () => isDown,
    heal: async () => void (isDown = false),
    forwardClock: async () => undefined,
    events: () => events,
    now: cluster.now,
    signal: new AbortController().signal,
  }
  const lab = {
    now: cluster.now,
    pause: async (pause: number) => void (time += pause),
    profile: async () => async () => ({ warnings: [], held: undefined }),
    resources: async () => store.state(),
    clusterErrors: async () => calls.filter(({ result }) => result !== 'OK').length,
  }
  const observer = observeIncident(stage, lab, { failOn, acceptances })
  const required = E.mapLeft(({ message }: Readonly<{ message: string }>) => {
    throw new Error(message)
  })
  await observer.beforeStart()
  await stage.call()
  void required(await observer.beforeLoad())
  await stage.call()
  await observer.beforeFault()
  const spans = [{ fault, text: '', zones: [], from: (time += 100), hasHeldCall: isInFlight }] as HitEvidence['spans']
  ;[isDown, losesCall] = [true, isInFlight]
  await stage.call()
  void required(await observer.afterLoad())
  return observer.evaluate({ scenario, calls, spans, events }).incident
}
