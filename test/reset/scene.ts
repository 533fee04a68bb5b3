import { KMS } from '@aws-sdk/client-kms'
import { S3 } from '@aws-sdk/client-s3'
import * as E from 'fp-ts/lib/Either.js'
import { connectControl, type ControlClient } from '@hsmlab/adapter-node/local'
import type { HsmId } from '@hsmlab/domain'
import { connectProgram } from '@hsmlab/scenario/program'
import { hsmsOf } from '../support/cluster.ts'
import { ADMIN, type Instance, type Owner, PIN } from '../support/instance.ts'
import { labelsOf } from '../support/nats-services.ts'
import { sendRaw, signedFor } from '../support/raw-aws.ts'
import { until } from '../support/until.ts'

/** An instance with the resources that open work needs. `listen`: the address of its network listener. */
export type Scene = Instance &
  Readonly<{ control: ControlClient; kms: KMS; s3: S3; hsm: HsmId; hsmIds: ReadonlyArray<HsmId>; listen: string }>

/** More than the buffers of a loopback connection hold. */
const LARGE_SIZE = 16 << 20

export const must = async <A>(answer: Promise<E.Either<Readonly<{ message: string }>, A>>): Promise<A> => {
  const done = await answer
  if (E.isLeft(done)) throw new Error(done.left.message)
  return done.right
}

export const openScene = async (t: Owner, instance: Instance, listen: string): Promise<Scene> => {
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'x' }
  const options = { endpoint: instance.ready.endpoint, region: 'us-east-1', credentials, forcePathStyle: true }
  const [kms, s3, control] = [new KMS(options), new S3(options), await must(connectControl(instance.data))]
  t.teardown(() => [kms.destroy(), s3.destroy(), control.close()])
  await s3.createBucket({ Bucket: 'kept' })
  await s3.putObject({ Bucket: 'kept', Key: 'small', Body: 'before' })
  await s3.putObject({ Bucket: 'kept', Key: 'large', Body: Buffer.alloc(LARGE_SIZE) })
  await kms.encrypt({ KeyId: 'alias/hsmlab', Plaintext: Buffer.from('connects the key store') })
  // An HSM that answers late, as on a busy machine, gets kmsuser in the background.
  await until(
    () => instance.cloudhsmCli(ADMIN, 'user', 'list'),
    ({ status, text }) => status === 0 && !text.includes('inconsistent'),
  )
  const hsmIds = (await hsmsOf(instance)).map(({ hsmId }) => hsmId)
  const [hsm] = hsmIds
  if (hsm === undefined) throw new Error('the cluster has no HSM')
  return { ...instance, control, kms, s3, hsm, hsmIds, listen }
}

/** Sends an operation of RDS, and resolves to the response body. */
export const callRds = async ({ ready }: Instance, Action: string, values = {}): Promise<string> => {
  const headers = { ...signedFor('rds'), 'content-type': 'application/x-www-form-urlencoded' }
  const body = new URLSearchParams({ Action, Version: '2014-10-31', ...values }).toString()
  return (await sendRaw(ready.endpoint, { method: 'POST', path: '/', headers, body })).body
}

/** Changes the HSMs, KMS and S3, so that a reset has something to undo. */
export const changeState = async ({ kms, s3, ready }: Scene): Promise<void> => {
  const program = await connectProgram(ready.pkcs11Socket)
  const session = await program.openSession()
  await program.login(session, PIN)
  await program.generateEc(session, { CKA_TOKEN: true })
  program.close()
  await Promise.all([kms.createKey(), s3.putObject({ Bucket: 'kept', Key: 'small', Body: 'after' })])
}

/** The state as clients see it. Nothing here is retried or polled, so it also shows that the instance is ready. */
export const stateOf = async (scene: Scene) => {
  const { kms, s3, control } = scene
  const { CiphertextBlob } = await kms.encrypt({ KeyId: 'alias/hsmlab', Plaintext: Buffer.from('usable') })
  const { clusters, faults } = await must(control.call('status', {}))
  return {
    decrypted: Buffer.from((await kms.decrypt({ CiphertextBlob })).Plaintext ?? []).toString(),
    labels: await labelsOf(scene),
    users: (await scene.cloudhsmCli(ADMIN, 'user', 'list')).text,
    kmsKeys: (await kms.listKeys()).Keys,
    objects: (await s3.listObjectsV2({ Bucket: 'kept' })).Contents,
    body: await (await s3.getObject({ Bucket: 'kept', Key: 'small' })).Body?.transformToString(),
    databases: (await callRds(scene, 'DescribeDBInstances')).match(/<DBInstance(?:Identifier|Status)>[^<]*/g),
    hsms: clusters.flatMap(({ hsms }) =>
      hsms.map(({ hsmId, state, keys, digest }) => ({ hsmId, state, keys, digest })),
    ),
    faults: faults.map(({ id, text }) => ({ id, text })),
    isAhead: (await must(control.call('clock', {}))).aheadMicros > 60_000_000,
  }
}
