import * as t from 'io-ts'
import { RefusalRestart } from '../calls/refusals.ts'
import { CONTROL_METHODS, FORWARD_MILLIS_MAX, RegionTime, WorkDone } from '../methods/control-methods.ts'
import { ApiStatus } from '../status/instance-status.ts'
import { type FaultParams, flagParam, numberParam } from '../faults/fault-params.ts'
import { FAULT_MILLIS_MAX } from '../faults/faults.ts'
import { SLOT_PARAM } from '../methods/fixture-scopes.ts'
import { FINDINGS_PARAMS, KEY_HISTORY_PARAMS } from '../methods/history-methods.ts'
import { FROM_PARAM } from '../methods/recording-methods.ts'
import { TEST_NAME_PARAM } from '../methods/suite-methods.ts'
import { EventPage, EVENTS_PARAMS } from './event-pages.ts'

/** One operation of the operator's HTTP API. */
export type ApiOperation = Readonly<{
  method: 'GET' | 'POST' | 'DELETE'
  /** May end with the path parameter `{what}`. */
  path: string
  summary: string
  /** Parameters in the query. Those that `required` does not name are optional. */
  query?: FaultParams
  required?: ReadonlyArray<string>
  /** The members of its JSON body, all required except flags; or a fault, with `forMillis` and `confirm` among its values. */
  body?: FaultParams | 'fault'
  result: t.Mixed
}>

export const FOR_MILLIS_PARAM = numberParam(
  'MILLIS',
  'end the fault by itself after so many milliseconds',
  1,
  FAULT_MILLIS_MAX,
)

export const CONFIRM_PARAM = flagParam('confirm the losses that the error NotConfirmed lists')

const { chaosInject, chaosList, chaosHeal, clock, startRecording, stopRecording, recordedCalls } = CONTROL_METHODS

/** Version 1 of the operator's HTTP API, by operation id. Only additions are allowed. */
export const API_OPERATIONS = {
  getStatus: {
    method: 'GET',
    path: '/v1/status',
    summary: 'Show clusters, HSMs and active faults',
    result: ApiStatus,
  },
  listFaults: {
    method: 'GET',
    path: '/v1/faults',
    summary: 'List the active faults, and the last 1,000 that have ended',
    result: chaosList.result,
  },
  injectFault: {
    method: 'POST',
    path: '/v1/faults',
    summary: 'Inject a fault, and return its id once it is in effect',
    body: 'fault',
    result: chaosInject.result,
  },
  healAll: { method: 'DELETE', path: '/v1/faults', summary: 'End all faults', result: chaosHeal.result },
  heal: {
    method: 'DELETE',
    path: '/v1/faults/{what}',
    summary: 'End the fault with this id, or all faults of this place or kind',
    result: chaosHeal.result,
  },
  listRefusals: {
    method: 'GET',
    path: '/v1/refusals',
    summary: 'List the latest refused PKCS#11 and AWS calls, with cause and fix, and summarize them as text',
    result: t.strict({
      ...CONTROL_METHODS.refusals.result.types[0].type.props,
      restarts: t.readonlyArray(RefusalRestart),
      summary: t.string,
    }),
  },
  getClock: { method: 'GET', path: '/v1/clock', summary: "Show the Region's time", result: clock.result },
  forwardClock: {
    method: 'POST',
    path: '/v1/clock/forward',
    summary: "Move the Region's time forward, and do the work that falls due",
    body: {
      millis: numberParam('MILLIS', 'how far, in milliseconds', 1, FORWARD_MILLIS_MAX),
      keepSessions: flagParam('do not count the skipped time against STS sessions'),
      confirm: CONFIRM_PARAM,
    },
    result: t.intersection([RegionTime, t.strict({ isComplete: t.boolean, done: t.readonlyArray(WorkDone) })]),
  },
  checkpoint: {
    method: 'POST',
    path: '/v1/checkpoint',
    summary: 'Remember the state of a test instance, in place of an earlier checkpoint',
    query: { slot: SLOT_PARAM },
    result: CONTROL_METHODS.checkpoint.result,
  },
  reset: {
    method: 'POST',
    path: '/v1/reset',
    summary: 'Return to the checkpoint; open sessions end',
    query: { slot: SLOT_PARAM },
    result: CONTROL_METHODS.reset.result,
  },
  getRevision: {
    method: 'GET',
    path: '/v1/revision',
    summary: 'Return an opaque text that changes with the stored state, the faults and the clock',
    result: t.strict({ revision: t.string }),
  },
  beginTest: {
    method: 'POST',
    path: '/v1/test',
    summary: 'Tell a surrounding chaos explore that this test begins',
    body: { name: TEST_NAME_PARAM },
    result: CONTROL_METHODS.beginTest.result,
  },
  takeMissedFaults: {
    method: 'POST',
    path: '/v1/missed-faults',
    summary: 'Return and forget the faults that hit no call: those of the running test, or of the set-up in a slot',
    query: { slot: SLOT_PARAM },
    result: CONTROL_METHODS.takeMissedFaults.result,
  },
  startRecording: {
    method: 'POST',
    path: '/v1/recording/start',
    summary: 'Start to record the PKCS#11, cloudhsm-cli and AWS calls of programs, and forget the last recording',
    result: startRecording.result,
  },
  stopRecording: {
    method: 'POST',
    path: '/v1/recording/stop',
    summary: 'Stop the recording, and keep its calls',
    result: stopRecording.result,
  },
  getRecording: {
    method: 'GET',
    path: '/v1/recording',
    summary: 'List up to 500 recorded calls in order; pass `next` as `from` for more',
    query: { from: FROM_PARAM },
    result: recordedCalls.result,
  },
  getKeyStory: {
    method: 'GET',
    path: '/v1/key-story',
    summary:
      'Return the history of a key in `story`, as `hsmlab audit key --json` prints it; `omitted` counts the lines that were cut',
    query: KEY_HISTORY_PARAMS,
    required: ['name'],
    result: CONTROL_METHODS.keyStory.result,
  },
  listEvents: {
    method: 'GET',
    path: '/v1/events',
    summary: 'List the events after a cursor, as `hsmlab events --json` prints them, or wait for new ones',
    query: EVENTS_PARAMS,
    result: EventPage,
  },
  listFindings: {
    method: 'GET',
    path: '/v1/findings',
    summary: 'Return the `report` of `hsmlab audit findings --json`; `omitted` counts the findings that were cut',
    query: FINDINGS_PARAMS,
    result: CONTROL_METHODS.findings.result,
  },
} as const satisfies Readonly<Record<string, ApiOperation>>
export type ApiOperations = typeof API_OPERATIONS

/** The path of the OpenAPI description. It needs no token. */
export const OPENAPI_PATH = '/v1/openapi.json'
