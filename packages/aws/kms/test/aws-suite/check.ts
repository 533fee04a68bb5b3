import { createPublicKey, type KeyObject } from 'node:crypto'
import { type CreateKeyCommandInput, type DecryptCommandInput, KMS } from '@aws-sdk/client-kms'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { ACCOUNT, memoryEndpoint, outcomeOf, titleWithChecks } from '@hsmlab/aws-front/testing'
import type { CallAws } from '../../src/stores/customer-cluster.ts'
import { memoryKms } from '../support/memory-kms.ts'

export const Plaintext = new TextEncoder().encode('forty-two orders')
export const EncryptionContext = { team: 'keys', city: 'Zürich', 部門: '🔑 a/b&c=d' }
export const DAY = 86_400
export const ROOT = `arn:aws:iam::${ACCOUNT}:root`
export const HOME = `arn:aws:kms:us-east-1:${ACCOUNT}`
export const ABSENT_KEY = '00000000-0000-0000-0000-000000000000'
export const NEW_CLUSTER = 'cluster-22222222222'
export const P256 = { KeySpec: 'ECC_NIST_P256', KeyUsage: 'SIGN_VERIFY' } as const

export const DRY_RUN = 'DryRunOperationException: The request would have succeeded, but the DryRun option is set.'
export const INCORRECT_KEY =
  'IncorrectKeyException: The key ID in the request does not identify a CMK that can perform this operation.'
export const disabled = (arn: string): string => `DisabledException: ${arn} is disabled.`
export const inState = (arn: string, state: string): string => `KMSInvalidStateException: ${arn} is ${state}.`
export const incompatible = (algorithm: string, spec: string): string =>
  `InvalidKeyUsageException: Algorithm ${algorithm} is incompatible with key spec ${spec}.`
export const violation = (value: string, rule: string): string =>
  `ValidationException: 1 validation error detected: Value ${value} failed to satisfy constraint: Member must ${rule}`
export const sessionArn = (role: string): string => `arn:aws:sts::${ACCOUNT}:assumed-role/${role}/job`
export const denied = (role: string, action: string, rest: string): string =>
  `AccessDeniedException: User: ${sessionArn(role)} is not authorized to perform: kms:${action} on ${rest}`
/** The role `idle` lacks an identity policy. Only a key policy can stop the role `admin`. */
export const notAllowed = (role: 'admin' | 'idle', action: string, arn: string): string =>
  denied(
    role,
    action,
    `resource: ${arn} because no ${role === 'idle' ? 'identity' : 'resource'}-based policy allows the kms:${action} action`,
  )
export const concealed = (action: string, resource = 'this resource'): string =>
  denied(
    'admin',
    action,
    `${resource} because the resource does not exist in this Region, no resource-based policies allow access, or a resource-based policy explicitly denies access`,
  )

export const idOf = (arn: string): string => arn.replace(/.*\//, '')
export const bytes = (value: Uint8Array | undefined): Buffer => Buffer.from(value ?? [])
export const flipped = (value: Uint8Array | undefined, at = 0): Uint8Array =>
  bytes(value).map((byte, index) => (index === at ? byte ^ 1 : byte))
export const publicKeyOf = (der: Uint8Array | undefined): KeyObject =>
  createPublicKey({ key: bytes(der), format: 'der', type: 'spki' })
export const spki = (key: KeyObject): Buffer => key.export({ format: 'der', type: 'spki' })

/** DescribeClusters in an account whose only cluster is not initialized. */
const describeClusters: CallAws = async (_scope, _service, _operation, input) =>
  E.right({
    Clusters: JSON.stringify(input).includes(NEW_CLUSTER)
      ? [{ ClusterId: NEW_CLUSTER, State: 'UNINITIALIZED', Mode: 'NON_FIPS', HsmType: 'hsm2m.medium' }]
      : [],
  })

export const openLab = async (t: ExecutionContext, strict = false) => {
  const { env, services, close, due, pass } = await memoryKms(strict, undefined, describeClusters)
  t.teardown(close)
  const hints: string[] = []
  const { session } = memoryEndpoint({ ...env, refused: ({ cure = '' }) => void hints.push(cure) }, services, true)
  const kms = new KMS(session('admin'))
  return {
    kms,
    /** What `hsmlab why` advises for each refusal. */
    hints,
    west: new KMS({ ...session('admin'), region: 'us-west-2' }),
    idle: new KMS(session('idle')),
    /** Creates a key with the default policy, and returns its ARN. */
    key: async (input: CreateKeyCommandInput = {}) => (await kms.createKey(input)).KeyMetadata?.Arn ?? '',
    describe: async (KeyId: string, client = kms) => (await client.describeKey({ KeyId })).KeyMetadata,
    /** Returns the input of Decrypt. */
    seal: async (KeyId: string, client = kms) => ({
      CiphertextBlob: (await client.encrypt({ KeyId, Plaintext, EncryptionContext })).CiphertextBlob,
      EncryptionContext,
    }),
    opens: async (input: DecryptCommandInput, KeyId: string, client = kms) =>
      t.like(await client.decrypt(input), { Plaintext, KeyId }),
    /** Compares AWS's code and message, without the note of a rule that follows them. */
    refuses: async (call: Promise<unknown>, expected: string) =>
      t.is((await outcomeOf(call)).split(' [AWS rule ')[0], expected),
    dateIn: (seconds: number) => new Date(env.now() / 1000 + seconds * 1000),
    wait: async (seconds: number) => {
      pass(seconds * 1_000_000)
      await due?.run()
    },
  }
}

export type Lab = Awaited<ReturnType<typeof openLab>>

/** Restates checks of `behavioral/kms` in the AWS Emulator Evaluation Suite (CC0-1.0), against a new in-memory KMS. */
export const check = (
  title: string,
  checks: string,
  run: (t: ExecutionContext, lab: Lab) => Promise<void>,
  { strict = false } = {},
): void => test(titleWithChecks(title, checks), async (t) => run(t, await openLab(t, strict)))
