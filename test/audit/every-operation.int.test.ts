import { KMS } from '@aws-sdk/client-kms'
import test from 'ava'
import { eventNameOf } from '@hsmlab/aws-cloudtrail'
import type { UserHistory } from '@hsmlab/audit'
import { awsModels } from '@hsmlab/instance'
import { auditClassOf } from '@hsmlab/region/audit-classes'
import { sampleOf } from '../aws-api/generated/sample-of.ts'
import { type Members, requestOf } from '../aws-api/generated/wire.ts'
import { sendRaw } from '../support/raw-aws.ts'
import { shareInstance } from '../support/shared-instance.ts'

const shared = shareInstance(test, { args: ['--empty'] })

const KINDS = { change: 'change', use: 'use', disclosure: 'export', login: 'login', none: 'read' }
/** Calls on objects, blocks and metrics, which only a trail records. */
const DATA_EVENT =
  /^monitoring:(?:GetMetric|ListMetrics|PutMetricData)|^ebs:(?!Start|Complete)|^s3:(?:\w*Object(?!LockConfiguration)|\w*Multipart|\w*Part|HeadBucket)/

/** `sampleOf` has no values for these members of a path. */
const IN_PATHS: Members = { ResourceArn: 'arn:aws:s3:::one', SnapshotId: 'snap-0123456789abcdef0' }

const historyOf = async (name: string): Promise<UserHistory> => (await shared()).asked('audit', 'user', name)

test.serial('every AWS operation is one line, of its class or as a refusal', async (t) => {
  const { endpoint } = (await shared()).ready
  const expected: string[] = []
  for (const model of await awsModels()) {
    for (const [operation, { input, isUnsigned }] of Object.entries(model.operations)) {
      const name = `${model.signingName}:${operation}`
      const auditClass = auditClassOf(model.signingName, operation)
      t.not(auditClass, undefined, name)
      if (auditClass === undefined || isUnsigned === true) continue
      const sample = input === undefined ? {} : (sampleOf(model, input) as Members)
      const members = Object.fromEntries(
        Object.entries(sample).map(([member, value]) => [member, value || (IN_PATHS[member] ?? value)]),
      )
      const { status, body } = await sendRaw(endpoint, requestOf(model, operation, members))
      if (DATA_EVENT.test(name) || body.includes('hsmlab does not have the operation')) continue
      // A failed read is of no interest, unless it was denied or concerns a KMS key.
      const isRefusal =
        status >= 400 &&
        !/DryRunOperation/.test(body) &&
        (auditClass !== 'none' || /AccessDenied/.test(body) || (model.signingName === 'kms' && 'KeyId' in members))
      const eventName = eventNameOf({ eventSource: `${model.signingName}.amazonaws.com`, eventName: operation })
      expected.push(`${eventName} ${isRefusal ? 'refusal' : status >= 400 ? 'read' : KINDS[auditClass]}`)
    }
  }
  const { lines, blindSpots } = await historyOf('root')
  // A service that calls KMS or EC2 for the caller adds a line of its own.
  const direct = lines.filter(
    ({ key, through, what }) => (key === '' || through === 'KMS') && what !== 'DescribeSubnets',
  )
  t.deepEqual(
    direct.map(({ what, operation = what, kind }) => `${operation} ${kind}`),
    expected.filter((line) => !line.startsWith('DescribeSubnets ')),
  )
  t.regex(blindSpots?.join() ?? '', /S3 objects.* only while a trail/)
})

test.serial("the SDK's uses of a KMS key are uses, and a dry run is no refusal", async (t) => {
  const { endpoint } = (await shared()).ready
  const credentials = { accessKeyId: '444455556666', secretAccessKey: 'any' }
  const kms = new KMS({ endpoint, region: 'us-east-1', credentials })
  t.teardown(() => kms.destroy())
  const { KeyMetadata } = await kms.createKey({ KeySpec: 'ECC_NIST_P256', KeyUsage: 'SIGN_VERIFY' })
  const { KeyId } = KeyMetadata ?? {}
  const signing = { KeyId, Message: Buffer.from('x'), SigningAlgorithm: 'ECDSA_SHA_256' } as const
  await kms.verify({ ...signing, Signature: (await kms.sign(signing)).Signature })
  await kms.getPublicKey({ KeyId })
  await t.throwsAsync(kms.sign({ ...signing, DryRun: true }), { name: 'DryRunOperationException' })
  await t.throwsAsync(kms.encrypt({ KeyId, Plaintext: Buffer.from('x') }))
  t.deepEqual(
    (await historyOf('444455556666')).lines.map(({ kind, what }) => `${kind} ${what}`),
    ['change created', 'use Sign', 'use Verify', 'export GetPublicKey', 'read Sign', 'refusal Encrypt'],
  )
})
