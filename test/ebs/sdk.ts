import { createRequire } from 'node:module'
import type { ExecutionContext } from 'ava'
import { requireTool } from '../support/tools.ts'

type Output = Readonly<Record<string, unknown>>
type Client = Readonly<Record<string, (input: object) => Readonly<{ promise: () => Promise<Output> }>>>
type Sdk = Readonly<Record<string, new (options: object) => Client>>

/** Calls an AWS operation. Rejects with an error whose `code` is the AWS error code. */
export type Ask = <A = Output>(operation: string, input?: object) => Promise<A>

type Key = Readonly<{ accessKeyId: string; secretAccessKey: string }>
const DEFAULT_KEY: Key = { accessKeyId: '000000000000', secretAccessKey: 'x' }
/** Without IAM, an access key id of twelve digits selects that account. */
export const keyOfAccount = (account: string): Key => ({ ...DEFAULT_KEY, accessKeyId: account })

/** Clients of the AWS SDK for JavaScript v2, which has EC2, EBS and KMS in one package. Returns `undefined` if it is not installed. */
export const sdkFor = (t: ExecutionContext, endpoint: string) => {
  const path = requireTool(t, 'aws-sdk v2')
  if (path === undefined) return undefined
  process.env['AWS_SDK_JS_SUPPRESS_MAINTENANCE_MODE_MESSAGE'] = '1'
  const sdk = createRequire(import.meta.url)(path) as Sdk
  return (
    service:
      'EC2' | 'EBS' | 'KMS' | 'S3' | 'IAM' | 'CloudTrail' | 'CloudWatch' | 'CloudWatchLogs' | 'CloudHSMV2' | 'RAM',
    key: Key = DEFAULT_KEY,
    region = 'us-east-1',
  ): Ask => {
    const Service = sdk[service]
    if (Service === undefined) throw new Error(`the SDK has no ${service}`)
    const client = new Service({ endpoint, region, ...key, maxRetries: 0, s3ForcePathStyle: true })
    return async <A>(operation: string, input: object = {}) => {
      const ask = client[operation]?.bind(client)
      if (ask === undefined) throw new Error(`${service} has no ${operation}`)
      return (await ask(input).promise()) as A
    }
  }
}

/** The error code of a refused call, or `accepted`. */
export const refusal = (requested: Promise<unknown>): Promise<string> =>
  requested.then(
    () => 'accepted',
    ({ code }: Readonly<{ code: string }>) => code,
  )
