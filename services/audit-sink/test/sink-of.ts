import * as E from 'fp-ts/lib/Either.js'
import { canonicalJson, utf8Bytes } from '@hsmlab/base'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import { type DiskReplacement, subject } from '@hsmlab/ports'
import { memoryDisk, seededRandom } from '@hsmlab/ports/memory'
import { subjects } from '@hsmlab/protocol'
import { openAuditSink } from '../src/open-audit-sink.ts'
import type { realCluster } from '@hsmlab/hsm-node/testing'

export const CLUSTER = 'cluster-aaaaaaaaaaa'

export const LOG_MAC_KEY = new Uint8Array(32).fill(3)

export type SinkOptions = Readonly<{
  create?: boolean
  replacement?: DiskReplacement
  /** The number of the cluster's HSMs that are still members. */
  members?: number
  periodMillis?: number
}>

/** An audit sink on `disk`, with a stub controller that serves the cluster's membership. */
export const sinkOf = async (
  cluster: Awaited<ReturnType<typeof realCluster>>,
  disk = memoryDisk(),
  { create = true, replacement, members: count = Infinity, periodMillis = 100 }: SinkOptions = {},
) => {
  const { bus, clock, engine, controller, hsms, settled } = cluster
  const identityKeys = await Promise.all(
    hsms.map(async (hsm) => {
      const live = await settled(hsm.canonicalState())
      return E.isRight(live) ? live.right.state : ''
    }),
  )
  const members = hsms.slice(0, count).map((hsm, i) => ({
    hsmId: hsm.hsmId,
    availabilityZone: `us-east-1${'abc'[i]}`,
    eniIp: `10.0.${i}.10`,
    lane: i + 1,
    identityKey: (JSON.parse(identityKeys[i] ?? '') as { identity: { identityKey: string } }).identity.identityKey,
  }))
  const document = canonicalJson({ clusterId: CLUSTER, version: 9, mode: 'FIPS', hsmType: 'hsm2m.medium', members })
  const signature = Buffer.from(engine.ed25519.sign(controller.privateKey, utf8Bytes(document))).toString('base64')
  const endServing = bus.serve(subject(subjects.memberships), async () =>
    utf8Bytes(canonicalJson({ memberships: [{ document, signature }] })),
  )
  const logger = { log: () => undefined, with: () => never() }
  const sink = await openAuditSink(
    { bus, clock, disk, engine, random: seededRandom('audit sink'), logger },
    {
      create,
      logMacKey: LOG_MAC_KEY,
      controllerKey: controller.publicKey,
      periodMillis,
      ...(replacement !== undefined && { replacement }),
    },
  )
  if (E.isLeft(sink)) throw new Error(sink.left._tag)
  const close = async (): Promise<void> => {
    endServing()
    await sink.right.close()
  }
  return { sink: sink.right, disk, close }
}

const never = (): never => {
  throw new Error('no logger of its own')
}

export const recordsOf = async ({ sink }: Awaited<ReturnType<typeof sinkOf>>) => {
  const records: ChainedAuditRecord[] = []
  await sink.read({}, (run) => void records.push(...run))
  return records
}
