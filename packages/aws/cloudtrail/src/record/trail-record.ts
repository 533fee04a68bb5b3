import type { TrailObject, TrailResource } from '@hsmlab/aws-front'

/** One event in the format of log files ("CloudTrail record contents"). Members that are `undefined` are omitted from the file. */
export type TrailRecord = Readonly<{
  eventVersion: string
  userIdentity: TrailObject
  /** `2026-01-02T03:04:05Z`. */
  eventTime: string
  eventSource: string
  eventName: string
  awsRegion: string
  sourceIPAddress: string
  userAgent: string
  errorCode?: string | undefined
  errorMessage?: string | undefined
  requestParameters: TrailObject | null
  responseElements: TrailObject | null
  additionalEventData?: TrailObject | undefined
  requestID?: string
  eventID: string
  readOnly: boolean
  resources?: ReadonlyArray<TrailResource> | undefined
  eventType: 'AwsApiCall' | 'AwsServiceEvent'
  managementEvent: boolean
  recipientAccountId: string
  /** Links the record in the caller's account to the record in the key's account. */
  sharedEventID?: string | undefined
  eventCategory: 'Management' | 'Data'
  tlsDetails?: TrailObject | undefined
}>

export const arnOf = ({ ARN, ARNPrefix }: TrailResource): string => ARN ?? ARNPrefix ?? ''

export const EVENT_VERSION = '1.11'

/** AWS's limits, in characters. */
const MESSAGE_MAX = 1024
const PARAMETERS_MAX = 100_000
const ADDITIONAL_MAX = 28_000

export const shortened = (text: string): string => text.slice(0, MESSAGE_MAX)

const fits = (value: unknown, max: number): boolean => JSON.stringify(value).length <= max

/** The record as a line of JSON. Members that exceed AWS's size limits are omitted. */
export const recordLine = (record: TrailRecord): string => {
  const whole = JSON.stringify(record)
  if (whole.length <= ADDITIONAL_MAX) return whole
  const { requestParameters, responseElements, additionalEventData } = record
  return JSON.stringify({
    ...record,
    requestParameters: fits(requestParameters, PARAMETERS_MAX) ? requestParameters : null,
    responseElements: fits(responseElements, PARAMETERS_MAX) ? responseElements : null,
    additionalEventData:
      additionalEventData !== undefined && fits(additionalEventData, ADDITIONAL_MAX) ? additionalEventData : undefined,
  })
}
