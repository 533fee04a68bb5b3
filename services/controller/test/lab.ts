import { utf8Bytes } from '@hsmlab/base'
import { quickEngine } from '@hsmlab/crypto/testing'
import { memoryBus, memoryDisk, memoryLogger, seededRandom, virtualClock } from '@hsmlab/ports/memory'
import type { Disk } from '@hsmlab/ports'
import type { Cluster } from '@hsmlab/domain/cluster'
import type { BackupId, ClusterId, HsmId } from '@hsmlab/domain'
import * as E from 'fp-ts/lib/Either.js'
import { type ControllerLab, LAB_REGION, LAB_ZONES } from './lab/controller-lab.ts'
import { controllerLab, type LabOptions } from './lab/index.ts'

export const [zoneA, zoneB, zoneC] = LAB_ZONES as [
  (typeof LAB_ZONES)[number],
  (typeof LAB_ZONES)[number],
  (typeof LAB_ZONES)[number],
]

const STEPS_MAX = 2000

/** A lab with a virtual clock. Time passes only while `until` waits. */
export const virtualLab = async (
  options: LabOptions = {},
  seed = 1,
  interfere: (disk: Disk) => Disk = (disk) => disk,
) => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => void setImmediate(resolve)) })
  const random = seededRandom(seed)
  const bus = memoryBus({ clock })
  const logger = memoryLogger()
  const engine = quickEngine({ random })
  const disk = interfere(memoryDisk())
  const vault = memoryDisk()
  const env = { clock, random, bus, logger, engine, disk, vault }
  const lab = await controllerLab(env, options)

  const until = async (holds: () => boolean): Promise<void> => {
    for (let step = 0; step < STEPS_MAX && !holds(); step++) await clock.advanceToNext()
    if (!holds()) throw new Error('it never came to be')
  }
  return { ...lab, until, env, clock, logger, bus, disk, vault }
}
export type VirtualLab = Omit<ControllerLab, 'until'> & Awaited<ReturnType<typeof virtualLab>>

export const right = <A>(either: E.Either<unknown, A>): A => {
  if (E.isLeft(either)) throw new Error(`refused: ${JSON.stringify(either.left)}`)
  return either.right
}

export const subnetIds = (lab: VirtualLab): ReadonlyArray<string> =>
  lab
    .controller()
    .vpc(LAB_REGION)
    .subnets.map(({ subnetId }) => subnetId)

export const createCluster = async (lab: VirtualLab, hsmType = 'hsm2m.medium'): Promise<ClusterId> => {
  const request = { hsmType, mode: 'FIPS', subnetIds: subnetIds(lab) } as const
  const { clusterId } = right(await lab.controller().createCluster(LAB_REGION, request))
  await lab.until(() => lab.cluster(clusterId).phase === 'UNINITIALIZED')
  return clusterId
}

export const createHsm = async (lab: VirtualLab, clusterId: ClusterId, availabilityZone = zoneA): Promise<HsmId> => {
  const { hsmId } = right(await lab.controller().createHsm(LAB_REGION, { clusterId, availabilityZone }))
  await lab.until(() => lab.cluster(clusterId).hsms[hsmId]?.state === 'ACTIVE')
  return hsmId
}

export const initialize = async (lab: VirtualLab, clusterId: ClusterId): Promise<Cluster> => {
  const request = { clusterId, signedCert: 'cert', trustAnchor: 'ca' }
  right(await lab.controller().initializeCluster(LAB_REGION, request))
  await lab.until(() => lab.cluster(clusterId).phase === 'INITIALIZED')
  return lab.cluster(clusterId)
}

/** An ACTIVE cluster with one HSM in the first zone, and a backup of it. */
export const activeCluster = async (lab: VirtualLab, hsmType?: string) => {
  const clusterId = await createCluster(lab, hsmType)
  const first = await createHsm(lab, clusterId)
  await initialize(lab, clusterId)
  lab.hsmNode(zoneA).activate(first)
  await lab.until(() => lab.cluster(clusterId).backups.length === 1)
  return { clusterId, first }
}

export const deleteHsm = async (lab: VirtualLab, clusterId: ClusterId, hsmId: HsmId): Promise<void> =>
  void right(await lab.controller().deleteHsm(LAB_REGION, { clusterId, which: { by: 'HsmId', value: hsmId } }))

/** Overwrites a backup in the vault. */
export const harm = async (lab: VirtualLab, backupId: BackupId): Promise<void> => {
  await lab.close()
  const store = right(await lab.vault.open(false))
  const value = utf8Bytes('something else')
  right(await store.batch([{ type: 'put', key: utf8Bytes(`${backupId}/00000000`), value }]))
  await store.close()
  await lab.open()
}
