import { type CreateKeyCommandInput, KMS } from '@aws-sdk/client-kms'
import type { TestFn } from 'ava'
import {
  ACCOUNT,
  allow,
  type ClientOptions,
  memoryEndpoint,
  policy,
  type Statement,
  to,
  type UserName,
} from '@hsmlab/aws-front/testing'
import type { CallWatch } from '@hsmlab/ports'
import { memoryKms } from './memory-kms.ts'

export const Plaintext = Buffer.from('hello')

export type Clients = Readonly<{ kms: KMS }>
const clientsOf = (options: ClientOptions): Clients => ({ kms: new KMS(options) })

export const startLab = async (hasIam: boolean, watch?: CallWatch) => {
  const { env, services, close } = await memoryKms()
  const { user, session } = memoryEndpoint(env, services, hasIam, watch)
  const owner = clientsOf(user('owner'))
  return {
    close,
    owner,
    as: (name: UserName, region?: string) => clientsOf(user(name, region)),
    assume: (role: string) => clientsOf(session(role)),
    /** A caller that has only the permissions of these statements. */
    limitedTo: (...statements: ReadonlyArray<Statement>) => clientsOf(session('admin', ...statements)),
    /** Creates a key and returns its ARN. The key policy trusts the account, and also has these statements. */
    newKey: async (input: CreateKeyCommandInput = {}, ...statements: ReadonlyArray<Statement>): Promise<string> => {
      const Policy = policy(allow('kms:*', to(ACCOUNT)), ...statements)
      return (await owner.kms.createKey({ Policy, ...input })).KeyMetadata?.Arn ?? ''
    },
  }
}

/** One in-memory KMS with SDK clients, shared by the tests of a file. */
export const shareLab = (test: Pick<TestFn, 'after'>, hasIam = true) => {
  let lab: ReturnType<typeof startLab> | undefined
  test.after.always(async () => (await lab)?.close())
  return () => (lab ??= startLab(hasIam))
}
