import * as E from 'fp-ts/lib/Either.js'
import { type Iam, readIamFile } from '../../src/iam/iam-file.ts'

export const ACCOUNT = '111122223333'
export const PARTNER = '444455556666'

export type Statement = Readonly<Record<string, unknown>>
export const allow = (Action: string | ReadonlyArray<string>, more: Statement = {}): Statement => ({
  Effect: 'Allow',
  Action,
  Resource: '*',
  ...more,
})
export const deny = (Action: string | ReadonlyArray<string>, more: Statement = {}): Statement =>
  allow(Action, { Effect: 'Deny', ...more })
export const to = (AWS: string): Statement => ({ Principal: { AWS } })
export const policy = (...Statement: ReadonlyArray<Statement>): string =>
  JSON.stringify({ Version: '2012-10-17', Statement })

export const userArn = (name: string, account = ACCOUNT): string => `arn:aws:iam::${account}:user/${name}`
export const roleArn = (name: string): string => `arn:aws:iam::${ACCOUNT}:role/${name}`

/** `owner` and `guest` may do everything that their accounts may; `nobody` and `visitor` have no policies. */
export type UserName = 'owner' | 'nobody' | 'guest' | 'visitor'
const keyOf = (name: UserName) => ({ accessKeyId: `AKIA${name.toUpperCase()}`.padEnd(20, '0'), secretAccessKey: name })
const policiesOf = (statement: Statement) => [{ Version: '2012-10-17', Statement: statement }]
const ALL = policiesOf(allow('*'))

/** The role `admin` may do everything, and `idle` nothing. */
export const IAM_FILE = {
  accounts: {
    [ACCOUNT]: {
      users: {
        owner: { accessKeys: [keyOf('owner')], policies: ALL },
        nobody: { accessKeys: [keyOf('nobody')], policies: [] },
      },
      roles: {
        admin: { policies: ALL, tags: { team: 'keys', floor: '1' } },
        idle: { policies: [] },
        member: { policies: policiesOf(allow('*', { Condition: { StringEquals: { 'aws:PrincipalOrgID': 'o-1' } } })) },
      },
    },
    [PARTNER]: {
      users: {
        guest: { accessKeys: [keyOf('guest')], policies: ALL },
        visitor: { accessKeys: [keyOf('visitor')], policies: [] },
      },
    },
  },
}

export const testIam = (): Iam => {
  const iam = readIamFile(JSON.stringify(IAM_FILE))
  if (E.isLeft(iam)) throw new Error(iam.left)
  return iam.right
}

/** Without an IAM file, a user's credentials are those of the account's root user. */
export const credentialsOf = (name: UserName, hasIam: boolean) =>
  hasIam ? keyOf(name) : { accessKeyId: ['guest', 'visitor'].includes(name) ? PARTNER : ACCOUNT, secretAccessKey: name }

/** `allowed`, `denied`, or the name and message of an error that no policy caused. */
export const verdict = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'allowed',
    ({ name, message }: Error) =>
      /AccessDenied|UnauthorizedOperation|InsufficientS3BucketPolicy/.test(name + message)
        ? 'denied'
        : `${name}: ${message}`,
  )
