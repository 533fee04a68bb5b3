import { sendRaw, signedFor } from '../support/raw-aws.ts'

/** Helpers that call any AWS service without an SDK client. */

export type TrailRecord = Readonly<{
  eventName: string
  eventTime: string
  readOnly: boolean
  recipientAccountId: string
  userIdentity: Readonly<Record<string, unknown>>
  resources?: ReadonlyArray<Readonly<Record<string, string>>>
  additionalEventData?: Readonly<Record<string, unknown>>
}>

const TARGETS = { kms: 'TrentService', cloudhsm: 'BaldrApiService', cloudtrail: 'CloudTrail_20131101' }

export const callJson = async <Output = Readonly<Record<string, unknown>>>(
  endpoint: string,
  service: keyof typeof TARGETS,
  operation: string,
  input: object = {},
): Promise<Output> => {
  const headers = {
    ...signedFor(service),
    'content-type': 'application/x-amz-json-1.1',
    'x-amz-target': `${TARGETS[service]}.${operation}`,
  }
  const { status, body } = await sendRaw(endpoint, { method: 'POST', path: '/', headers, body: JSON.stringify(input) })
  if (status !== 200) throw new Error(`${operation}: ${body}`)
  return JSON.parse(body) as Output
}

/** Returns the XML response. */
export const callQuery = async (endpoint: string, service: string, form: Record<string, string>): Promise<string> => {
  const headers = { ...signedFor(service), 'content-type': 'application/x-www-form-urlencoded' }
  const sent = new URLSearchParams(form).toString()
  const { status, body } = await sendRaw(endpoint, { method: 'POST', path: '/', headers, body: sent })
  if (status !== 200) throw new Error(`${form['Action']}: ${body}`)
  return body
}

type Page = Readonly<{ Events: ReadonlyArray<Readonly<{ CloudTrailEvent: string }>>; NextToken?: string }>

/** The event history, newest first. `requested`: additional members of the LookupEvents request. */
export const history = async (endpoint: string, requested: object = {}): Promise<ReadonlyArray<TrailRecord>> => {
  const records: TrailRecord[] = []
  let NextToken: string | undefined
  do {
    const page = await callJson<Page>(endpoint, 'cloudtrail', 'LookupEvents', { ...requested, NextToken })
    records.push(...page.Events.map(({ CloudTrailEvent }) => JSON.parse(CloudTrailEvent) as TrailRecord))
    NextToken = page.NextToken
  } while (NextToken !== undefined)
  return records
}

/** Lets CloudTrail deliver to a bucket. */
export const deliveryPolicy = (bucket: string): string =>
  JSON.stringify({
    Version: '2012-10-17',
    Statement: {
      Effect: 'Allow',
      Principal: { Service: 'cloudtrail.amazonaws.com' },
      Action: ['s3:GetBucketAcl', 's3:PutObject'],
      Resource: [`arn:aws:s3:::${bucket}`, `arn:aws:s3:::${bucket}/*`],
    },
  })
