import type { ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { iamAccess, openAccessFor, openSessions, readIamFile } from '@hsmlab/aws-front'
import { openService } from '@hsmlab/aws-kit'
import { memoryClient, type TestCredentials } from '@hsmlab/aws-kit/memory-client'
import { quickEngine } from '@hsmlab/crypto/testing'
import type { CallWatch } from '@hsmlab/ports'
import { memoryDisk, memoryLogger, seededRandom } from '@hsmlab/ports/memory'
import { IAM } from '../../src/iam/definition.ts'
import type { Operations as IamOperations } from '../../src/iam/model.ts'
import type { Credentials, Operations as StsOperations } from '../../src/sts/model.ts'
import { sts } from '../../src/sts/service.ts'

export const ACCOUNT = '111122223333'
export const START_SECONDS = 1_800_000_000
export const ADMIN = { accessKeyId: 'AKIAADMIN00000000001', secretAccessKey: 'admin' }
export const ROOT = { accessKeyId: 'AKIAROOT000000000001', secretAccessKey: 'root' }

export const arnOf = (resource: string): string => `arn:aws:iam::${ACCOUNT}:${resource}`

export const policy = (...Statement: ReadonlyArray<object>): string =>
  JSON.stringify({ Version: '2012-10-17', Statement })
export const allow = (Action: string, Resource = '*') => ({ Effect: 'Allow', Action, Resource })
export const trust = (AWS = arnOf('root'), more: object = {}): string =>
  policy({
    Effect: 'Allow',
    Principal: { AWS },
    Action: ['sts:AssumeRole', 'sts:TagSession', 'sts:SetSourceIdentity'],
    ...more,
  })

/** Lengthens a policy document to exactly `size` characters, by adding a statement id. */
export const padded = (document: string, size: number): string => {
  const withSid = (sid: string): string => document.replace('"Effect"', `"Sid":"${sid}","Effect"`)
  return withSid('a'.repeat(size - withSid('').length))
}

export const credentialsOf = (issued: Credentials | undefined): TestCredentials => ({
  accessKeyId: issued?.AccessKeyId ?? '',
  sessionToken: issued?.SessionToken,
})

const sign = (): never => {
  throw new Error('these tests sign no requests')
}

const iamFileWith = (users: object, roles: object) => {
  const admin = { accessKeys: [ADMIN], policies: [{ Version: '2012-10-17', Statement: allow('*') }] }
  const account = { root: { accessKeys: [ROOT] }, users: { admin, ...users }, roles }
  const read = readIamFile(JSON.stringify({ accounts: { [ACCOUNT]: account } }))
  if (E.isLeft(read)) throw new Error(read.left)
  return read.right
}

/** Users and roles of the IAM file, besides the root user and `admin`. */
type FileEntities = Readonly<{ users?: object; roles?: object }>

/**
 * IAM and STS on an in-memory disk, closed when the test ends. With `file`, policies are enforced as under `--iam`, and the default
 * caller is `admin`. Without it, access is open and the default caller is the root user.
 */
export const memoryIdentity = async (t: ExecutionContext, file?: FileEntities, watch?: CallWatch) => {
  let micros = START_SECONDS * 1_000_000
  const random = seededRandom('identity')
  const clock = { wallMicros: () => micros, monotonicMillis: () => 0, after: () => () => undefined }
  const ports = { clock, random, logger: memoryLogger(), engine: quickEngine({ random }) }
  const rootKey = new Uint8Array(32)
  const sessions = openSessions(ports, rootKey)
  const iamFile = file && iamFileWith(file.users ?? {}, file.roles ?? {})
  const env = { ...ports, rootKey, now: clock.wallMicros, iamFile, uniqueId: sessions.uniqueId }
  const opened = await openService(IAM, env, { disk: memoryDisk(), create: true })
  if (E.isLeft(opened)) throw new Error(opened.left._tag)
  const { services, running, close } = opened.right
  t.teardown(close)
  const access =
    iamFile === undefined
      ? openAccessFor(sessions, running.directory)
      : iamAccess({ clock, sign, sessions }, iamFile, running.directory)
  const clientsFor = (credentials: TestCredentials) => ({
    iam: memoryClient<IamOperations>(services[0]!, credentials, access, watch),
    sts: memoryClient<StsOperations>(sts({ ...ports, access, sessions }), credentials, access, watch),
  })
  return {
    ...clientsFor(iamFile === undefined ? { accessKeyId: ACCOUNT } : ADMIN),
    clientsFor,
    access,
    env,
    log: opened.right.log,
    services: { iam: services[0]!, sts: sts({ ...ports, access, sessions }) },
    logger: ports.logger,
    advanceSeconds: (seconds: number): void => void (micros += seconds * 1_000_000),
  }
}

export type IamClient = Awaited<ReturnType<typeof memoryIdentity>>['iam']

/** Creates a managed policy, and returns its ARN. */
export const newPolicy = async (iam: IamClient, PolicyName: string, action = 'kms:*'): Promise<string> =>
  (await iam.call('CreatePolicy', { PolicyName, PolicyDocument: policy(allow(action)) })).Policy?.Arn ?? ''
