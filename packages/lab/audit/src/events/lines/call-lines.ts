import type { TrailRecord } from '@hsmlab/aws-cloudtrail'
import type { Base64 } from '@hsmlab/base'
import type { Miss, useFacts } from '@hsmlab/client-proxy/key-uses'
import { programName } from '@hsmlab/operator-api'
import { keyArnsOf } from '../../actions/call-action.ts'
import { callerOf } from '../../actions/caller.ts'
import { hexOf, labelText } from '../../keys/hsm-key.ts'
import { type AnyEvent, type LineContext, lineTable } from './line.ts'

export type CallEvent = Readonly<{ type: TrailRecord['eventType']; record: TrailRecord }>

/** The parameters and the response of a call are left out. CloudTrail's own API returns them. */
const callLine = (event: AnyEvent, { keyText }: LineContext) => {
  const { record } = event as CallEvent
  const { eventID, eventSource, eventName, awsRegion, errorCode } = record
  const caller = callerOf(record).by
  const keys = keyArnsOf(record).map(keyText).join(', ')
  const result = errorCode === undefined ? '' : ` failed with ${errorCode}`
  return {
    text: `${eventSource.split('.')[0]}:${eventName}${keys && ` on ${keys}`}${caller && ` by ${caller}`}${result}`,
    data: { eventID, eventSource, eventName, awsRegion, caller, errorCode },
  }
}

export const AWS_CALL_LINES = lineTable<Pick<CallEvent, 'type'>>({ routine: ['AwsApiCall', 'AwsServiceEvent'] })({
  AwsApiCall: callLine,
  AwsServiceEvent: callLine,
})

const missLine = (miss: Miss, { keyText }: LineContext) => {
  const { clusterId, user, program, script, operation, count, handle } = miss
  const label = miss.label && labelText(miss.label as Base64)
  const id = miss.id && `0x${hexOf(miss.id as Base64)}`
  const name = label === undefined ? `id ${id}` : `"${label}"`
  return {
    text: `${handle === undefined ? name : keyText(handle)} not found by ${user} in ${programName(miss)}, count ${count}`,
    data: { label, id, clusterId, user, program, script, operation, count },
  }
}

export const KEY_USE_LINES = lineTable<Parameters<typeof useFacts.encode>[0]['event']>({
  shared: ['clusterId', 'script', 'refusal.reason', 'keptIn'],
  routine: ['CountingBegan', 'RecordingBegan', 'KeyUsed', 'KeyNotFound'],
})({
  CountingBegan: 'counting of key uses began',
  RecordingBegan: 'recording of key uses and requests began',
  KeyUsed: '{handle}: {operation}[ by {user}] in {program}[ failed with {refusal.code}], count {count}',
  KeyNotFound: missLine,
  RequestMade:
    '[{handle}: ]{operation}[ ({subject})][ under {wrappingHandle}][ by {user}][ in {program}][ failed with {refusal.code}], count {count}',
  RecordLost: 'damaged record removed by a repair',
  UsesLost: 'key uses between {fromMicros} and {toMicros} lost: {why}',
  StoppedUncleanly: 'key uses since {fromMicros} may be missing after an unclean stop',
})
