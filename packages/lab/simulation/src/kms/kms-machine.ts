import * as E from 'fp-ts/lib/Either.js'
import type { Call, Outcome } from '@hsmlab/aws-front'
import { type OpenService, openService } from '@hsmlab/aws-kit'
import { connectCluster, followClusters } from '@hsmlab/client'
import { hsmsOf } from '@hsmlab/domain/cluster'
import { type CallAws, KMS } from '@hsmlab/aws-kms'
import { sleep } from '@hsmlab/ports'
import type { Cluster } from '../cluster/cluster.ts'
import { CUSTOMER } from '../cluster/controller-machine.ts'
import { mortalDisk, type Process, startProcess } from '../cluster/process.ts'
import { PASSWORD } from '../cluster/programs.ts'
import { type SeededDisk, seededDisk } from '../disk/seeded-disk.ts'
import { rngFrom, numbersFrom } from '../random/rng.ts'

/** The location of KMS, outside the Availability Zones. */
export const KMS_ZONE = 'region'

const ROOT_KEY = new Uint8Array(32).fill(7)
const GROUP = 'sg-cluster'

/** The trust anchors that clients need for the cluster. */
export type KmsTrust = Readonly<{ trustAnchor: string; controllerKey: Uint8Array }>

type Members = Readonly<Record<string, unknown>>

/** The machine of KMS, which uses the cluster as any client does. */
export interface KmsMachine {
  readonly start: () => void
  readonly killProcess: () => void
  readonly losePower: () => void
  readonly isOpen: () => boolean
  /** Resolves to `undefined` if KMS is not running. Never resolves if the machine dies during the call. */
  readonly call: (operation: string, input: Members) => Promise<Outcome<Members> | undefined>
  /** The reason why its log could not be opened. */
  readonly failure: () => string | undefined
}

/** Stubs for the calls that KMS makes to EC2 and CloudHSM. They hang if the controller is down. */
const awsOf =
  ({ controller }: Cluster): CallAws =>
  (_accountRegion, _service, operation) => {
    if (controller.controller() === undefined) return new Promise(() => undefined)
    const cluster = controller.cluster()
    const inside = { IpProtocol: '-1', UserIdGroupPairs: [{ GroupId: GROUP }] }
    const answers: Readonly<Record<string, Members>> = {
      DescribeClusters: {
        Clusters: [
          {
            ClusterId: cluster?.clusterId,
            State: cluster?.phase,
            SecurityGroup: GROUP,
            SubnetMapping: { 'us-east-1a': 'subnet-a', 'us-east-1b': 'subnet-b' },
            Hsms: (cluster === undefined ? [] : hsmsOf(cluster)).map(({ hsmId, place, state }) => ({
              HsmId: hsmId,
              AvailabilityZone: place.availabilityZone,
              State: state,
            })),
            Certificates: {},
          },
        ],
      },
      DescribeSecurityGroups: {
        SecurityGroups: [{ GroupId: GROUP, IpPermissions: [inside], IpPermissionsEgress: [inside] }],
      },
      CreateSecurityGroup: { GroupId: 'sg-kms' },
      CreateNetworkInterface: { NetworkInterface: { NetworkInterfaceId: 'eni-1', PrivateIpAddress: '10.0.0.9' } },
    }
    return Promise.resolve(E.right(answers[operation] ?? {}))
  }

const CALL: Call = {
  caller: {
    accountRegion: CUSTOMER,
    identity: { account: CUSTOMER.account, kind: 'root', name: 'root' },
    isTemporary: false,
    refusalOf: () => undefined,
  },
  requestId: 'simulated',
}

export const newKmsMachine = async (
  cluster: Cluster,
  { trustAnchor, controllerKey }: KmsTrust,
): Promise<KmsMachine> => {
  // Loaded in advance, because an import takes real time, which must not pass during a history.
  const code = await KMS.load()
  const { world } = cluster
  const rng = rngFrom(`${world.seed}/disk/kms/time`)
  const disk: SeededDisk = seededDisk({
    random: numbersFrom(`${world.seed}/disk/kms`),
    wait: () => sleep(world.clock, rng.between(0.1, 1)),
  })
  const lastKnown = new Map<string, string>()
  let incarnation = 0
  let process: Process | undefined
  let kms: Pick<OpenService<unknown, unknown, unknown>, 'services' | 'start'> | undefined
  let failure: string | undefined

  const boot = async (running: Process): Promise<void> => {
    const accountRegion = CUSTOMER
    const clusterId = cluster.controller.cluster()?.clusterId ?? ''
    const clusters = followClusters({ ...running, lastKnown }, controllerKey)
    const opened = await openService(
      { ...KMS, load: async () => code },
      {
        ...running,
        rootKey: ROOT_KEY,
        now: running.clock.wallMicros,
        callAws: awsOf(cluster),
        isIssuedBy: () => true,
        openClient: (to) =>
          connectCluster(
            { ...running, clusters, certificates: world.certificates },
            { servers: [], hsmCaCertificate: to.trustAnchor, retryMode: 'standard', controllerKey, clusterId },
          ),
        readyMade: () => Promise.resolve({ accountRegion, clusterId, trustAnchor }),
        readyMadeAdmin: { username: 'admin', password: PASSWORD },
      },
      { disk: mortalDisk(disk, running), create: incarnation === 1 },
    )
    if (!running.isAlive()) return
    if (E.isLeft(opened)) {
      failure = opened.left._tag
      return
    }
    failure = opened.right.log.isDamaged() ? opened.right.log.trouble()?.cause._tag : undefined
    kms = opened.right
    kms.start()
  }

  const die = (stop: () => void): void => {
    process?.kill()
    process = undefined
    kms = undefined
    stop()
  }

  return {
    start: () => {
      if (process !== undefined) return
      incarnation += 1
      process = startProcess(world, 'kms', KMS_ZONE, { incarnation, wallShiftMicros: () => 0 })
      void boot(process)
    },
    killProcess: () => die(disk.killProcess),
    losePower: () => die(disk.losePower),
    isOpen: () => kms !== undefined,
    call: async (operation, input) => {
      const row = kms?.services[0]?.rows[operation]
      if (row === undefined) return undefined
      // In this step, KMS creates the key of an alias on first use.
      const asks = await row.asks?.(input, CALL)
      return asks !== undefined && 'code' in asks ? E.left(asks) : row.run(input, CALL)
    },
    failure: () => failure,
  }
}
