import { randomUUID } from 'node:crypto'
import { type CreateKeyCommandInput, KMS } from '@aws-sdk/client-kms'
import { type CreateBucketCommandInput, S3 } from '@aws-sdk/client-s3'
import {
  ACCOUNT,
  allow,
  credentialsOf,
  policy,
  roleArn,
  type Statement,
  IAM_FILE,
  to,
  type UserName,
} from '@hsmlab/aws-front/testing'
import type { TestFn } from 'ava'
import { type Credentials, REGION, startWithClients } from '../aws-api/with-clients.ts'
import type { Owner } from '../support/instance.ts'
import { sharedOwner } from '../support/shared-instance.ts'

export const Plaintext = Buffer.from('hello')

type Members = Readonly<Record<string, string>>

export const clientsOf = (endpoint: string, credentials: Credentials, region = REGION) => {
  // The SDK adds members to the credentials that it is given.
  const options = { endpoint, region, credentials: { ...credentials }, maxAttempts: 1 }
  const kms = new KMS(options)
  const s3 = new S3({ ...options, forcePathStyle: true })
  const { host, hostname, protocol } = new URL(endpoint)

  /** For services whose SDK client is not installed. Resolves to the response body, or rejects with the body of an error response. */
  const post = async (signingService: string, more: Members, body: string): Promise<string> => {
    const request = { method: 'POST', protocol, hostname, path: '/', headers: { host, ...more }, body }
    const { headers } = await (await kms.config.signer()).sign(request, { signingService })
    const response = await fetch(endpoint, { method: 'POST', headers, body })
    const text = await response.text()
    if (!response.ok) throw new Error(text)
    return text
  }
  const form = (service: string, members: Members): Promise<string> =>
    post(service, { 'content-type': 'application/x-www-form-urlencoded' }, new URLSearchParams(members).toString())
  const sts = (Action: string, members: Members = {}) => form('sts', { Action, Version: '2011-06-15', ...members })

  return {
    kms,
    s3,
    sts,
    post,
    iam: (Action: string, members: Members = {}) => form('iam', { Action, Version: '2010-05-08', ...members }),
    ec2: (Action: string, members: Members) => form('ec2', { Action, Version: '2016-11-15', ...members }),
    redshift: (Action: string, members: Members) => form('redshift', { Action, Version: '2012-12-01', ...members }),
    cloudtrail: (operation: string, input: object) =>
      post(
        'cloudtrail',
        { 'content-type': 'application/x-amz-json-1.1', 'x-amz-target': `CloudTrail_20131101.${operation}` },
        JSON.stringify(input),
      ),
    /** A presigned GET URL that was signed `ageSeconds` ago. */
    presign: async (path: string, ageSeconds = 0): Promise<string> => {
      const headers = { host, 'X-Amz-Content-Sha256': 'UNSIGNED-PAYLOAD' }
      const signer = await kms.config.signer()
      const { query } = await (signer as typeof signer & Presigner).presign(
        { method: 'GET', protocol, hostname, path, headers },
        { signingService: 's3', expiresIn: 3600, signingDate: new Date(Date.now() - ageSeconds * 1000) },
      )
      return `${endpoint}${path}?${new URLSearchParams(query).toString()}`
    },
  }
}
type Presigner = Readonly<{ presign: (request: object, options: object) => Promise<Readonly<{ query: Members }>> }>
export type Clients = ReturnType<typeof clientsOf>

/** The text of the first element of this name. */
export const element = (xml: string, name: string): string => new RegExp(`<${name}>([^<]*)<`).exec(xml)?.[1] ?? ''

/** Rejects with the body of an error. */
export const get = async (url: string, headers: Members = {}): Promise<void> => {
  const response = await fetch(url, { headers })
  const text = await response.text()
  if (!response.ok) throw new Error(text)
}

export const startLab = async (t: Owner, hasIam: boolean) => {
  const { endpoint, logLines } = await startWithClients(t, hasIam ? { iam: JSON.stringify(IAM_FILE) } : {})
  const as = (name: UserName, region?: string): Clients => clientsOf(endpoint, credentialsOf(name, hasIam), region)
  const owner = as('owner')
  const sessionIn = (xml: string): Clients =>
    clientsOf(endpoint, {
      accessKeyId: element(xml, 'AccessKeyId'),
      secretAccessKey: element(xml, 'SecretAccessKey'),
      sessionToken: element(xml, 'SessionToken'),
    })
  const assume = async (role: string, members: Members = {}, caller = owner): Promise<Clients> =>
    sessionIn(await caller.sts('AssumeRole', { RoleArn: roleArn(role), RoleSessionName: 'job', ...members }))
  return {
    endpoint,
    logLines,
    as,
    owner,
    sessionIn,
    assume,
    /** A caller that may do what these statements allow. */
    limitedTo: (...statements: ReadonlyArray<Statement>) => assume('admin', { Policy: policy(...statements) }),
    /** The ARN of a new key. Its policy trusts its account, and has these statements too. */
    newKey: async (input: CreateKeyCommandInput = {}, ...statements: ReadonlyArray<Statement>): Promise<string> => {
      const Policy = policy(allow('kms:*', to(ACCOUNT)), ...statements)
      return (await owner.kms.createKey({ Policy, ...input })).KeyMetadata?.Arn ?? ''
    },
    newBucket: async (input: Partial<CreateBucketCommandInput> = {}): Promise<string> => {
      const Bucket = randomUUID()
      await owner.s3.createBucket({ Bucket, ...input })
      return Bucket
    },
    /** The statements cover the bucket and its objects. Their default principal is `*`. */
    putPolicy: (Bucket: string, ...statements: ReadonlyArray<Statement>) => {
      const Resource = [`arn:aws:s3:::${Bucket}`, `arn:aws:s3:::${Bucket}/*`]
      return owner.s3.putBucketPolicy({
        Bucket,
        Policy: policy(...statements.map((statement) => ({ Principal: '*', ...statement, Resource }))),
      })
    },
  }
}
export type Lab = Awaited<ReturnType<typeof startLab>>

/** One instance, shared by the tests of a file. Without IAM, the users are the root users of their accounts. */
export const shareLab = (test: Pick<TestFn, 'after'>, hasIam = true): (() => Promise<Lab>) => {
  let lab: Promise<Lab> | undefined
  const owner = sharedOwner(test)
  return () => (lab ??= startLab(owner, hasIam))
}
