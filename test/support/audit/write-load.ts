import { join } from 'node:path'
import { createInterface } from 'node:readline'
import * as kms from '@aws-sdk/client-kms'
import * as s3 from '@aws-sdk/client-s3'
import type { ExecutionContext } from 'ava'
import { checkedClient } from '../../kms/clients.ts'
import type { Instance } from '../instance.ts'
import { root } from '../repository.ts'
import { killGroup, launch } from '../run.ts'
import { toolOf } from '../tools.ts'
import { until } from '../until.ts'

/** Acknowledged uses of the HSM key `wrapper` and of the KMS key `alias/busy`. */
export type AcknowledgedCounts = Readonly<{ wraps: number; encryptions: number }>

export type WriteLoad = Readonly<{
  acknowledged: () => AcknowledgedCounts
  /** Repeats `work` concurrently with the rest of the load. */
  add: (work: (round: number) => Promise<unknown>) => void
  /** Rejects if a writer has failed. */
  stop: () => Promise<void>
}>

/** Several writers for each log, so that writes are always in flight. */
const WRITERS = 3

/** Writes to the logs of HSMs, key uses, KMS, S3 and CloudTrail until it is stopped. Needs PyKCS11 and the module. */
export const startWriteLoad = async (t: ExecutionContext, { env, ready }: Instance): Promise<WriteLoad> => {
  const counts = { wraps: 0, encryptions: 0 }
  const failures: string[] = []
  const writers: Array<Promise<void>> = []
  const state = { isStopped: false }
  const add: WriteLoad['add'] = (work) => {
    const repeat = async (): Promise<void> => {
      for (let round = 0; !state.isStopped; round += 1) await work(round)
    }
    writers.push(repeat().catch((error: unknown) => void failures.push(String(error))))
  }

  const python = launch(toolOf(t, 'pytest with PyKCS11'), [join(root, 'test/support/audit/write-load.py')], { env })
  createInterface(python.stdout).on('line', () => (counts.wraps += 1))
  python.stderr.on('data', (chunk: Buffer) => failures.push(chunk.toString()))
  const stop = async (): Promise<void> => {
    state.isStopped = true
    killGroup(python)
    await Promise.all(writers)
  }
  t.teardown(stop)

  const keys = checkedClient(t, ready.endpoint, undefined)
  const { KeyMetadata: { KeyId } = { KeyId: '' } } = await keys.send(new kms.CreateKeyCommand({}))
  const AliasName = 'alias/busy'
  const { Aliases = [] } = await keys.send(new kms.ListAliasesCommand({}))
  const Point = Aliases.some((each) => each.AliasName === AliasName) ? kms.UpdateAliasCommand : kms.CreateAliasCommand
  await keys.send(new Point({ AliasName, TargetKeyId: KeyId }))
  add(async () => {
    await keys.send(new kms.EncryptCommand({ KeyId, Plaintext: Buffer.from('x') }))
    counts.encryptions += 1
  })
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'x' }
  const objects = new s3.S3Client({ endpoint: ready.endpoint, region: 'us-east-1', credentials, forcePathStyle: true })
  const Bucket = `busy-${KeyId}`
  await objects.send(new s3.CreateBucketCommand({ Bucket }))
  for (let writer = 0; writer < WRITERS; writer += 1) {
    add((round) => keys.send(new kms.UpdateKeyDescriptionCommand({ KeyId, Description: `${writer} ${round}` })))
    add((round) =>
      objects.send(
        new s3.PutObjectCommand({ Bucket, Key: `${writer}/${round % 5}`, Body: Buffer.alloc(20_000, round) }),
      ),
    )
  }

  await until(
    async () => counts,
    ({ wraps, encryptions }) => (wraps > 0 && encryptions > 0) || failures.length > 0,
  )
  t.deepEqual(failures, [])
  return {
    acknowledged: () => ({ ...counts }),
    add,
    stop: async () => {
      await stop()
      if (failures.length > 0) throw new Error(`The load has failed: ${failures.join('')}`)
    },
  }
}
