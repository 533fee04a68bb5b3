import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { createCustomerCa, hardwareIssuer } from '@hsmlab/adapter-node'
import { fromBase64 } from '@hsmlab/base'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import { defaultVpc } from '@hsmlab/domain/cluster'
import { answeringProbes, faultyHsmNode } from '@hsmlab/faults'
import {
  CAPACITIES,
  DEFAULT_HSM_SETTINGS,
  type HsmEnv,
  hsmNodeMetrics,
  localHsmNode,
  type PasswordCache,
  passwordCache,
} from '@hsmlab/hsm-node'
import { HSM_NODE_METHODS, type HsmNodeHandle, HsmNodeKeys, type ServicePower } from '@hsmlab/operator-api'
import { subjects } from '@hsmlab/protocol'
import { READY_MADE } from '../ready-made/facts.ts'
import type { StartFailure } from '../start-failure.ts'
import { ANY, anyHsm } from './any-subject.ts'
import { rawPair } from './keys.ts'
import { type OpenService, operatorServer, readOwnKeys, type ServiceHost } from './open-service.ts'
import type { Service } from './service.ts'

/** One cache for the process, because HSMs that were restored from a backup or reset have the verifiers of others. */
let passwords: PasswordCache | undefined

const open = async (host: ServiceHost): Promise<E.Either<StartFailure, OpenService>> => {
  const keys = readOwnKeys(host, HsmNodeKeys)
  if (E.isLeft(keys)) return keys
  const { env, paths, logs, options, hardware } = host
  const { clock, engine } = env
  if (hardware === undefined) return E.left({ _tag: 'InstanceKeysDamaged', path: host.keys.path })
  const { availabilityZone, channelKey, controllerPublicKey, manufacturerKey, awsKey, doorPublicKey } = keys.right
  const foreignCertificate = (): string => createCustomerCa(clock.wallMicros()).certificate
  const faulty = faultyHsmNode(availabilityZone, env, foreignCertificate)
  faulty.set(host.faults)
  const hsmEnv: HsmEnv = {
    ...env,
    ...answeringProbes(faulty.ports),
    hardware: hardwareIssuer(hardware),
    settings: {
      ...DEFAULT_HSM_SETTINGS,
      capacity: CAPACITIES[options.capacity ?? ''],
    },
    backupAuthorities: { manufacturerKey: fromBase64(manufacturerKey), awsKey: fromBase64(awsKey) },
    passwordCache: (passwords ??= passwordCache(engine)),
    listenerKey: fromBase64(doorPublicKey),
  }
  const hsms = paths.hsmsIn(availabilityZone)
  const storage = logs.devicesIn(hsms)
  const hsmNode = await localHsmNode(
    hsmEnv,
    {
      availabilityZone,
      hsmNodeKey: rawPair(channelKey),
      controllerKey: fromBase64(controllerPublicKey),
      storage: faulty.storage(storage),
      envOf: (hsmId: HsmId): HsmEnv => ({ ...hsmEnv, ...answeringProbes(faulty.device(hsmId, engine)) }),
    },
    { set: faulty.set, clock, storage, harmFiles: (hsmId, harm) => logs.harm(join(hsms, hsmId), harm) },
  )
  return E.right({
    apis: { hsmNodes: [hsmNode] },
    vantage: { ...faulty, facts: () => ({ isOff: hsmNode.isOff() }) },
    setFaults: faulty.set,
    release: faulty.release,
    metrics: () =>
      hsmNodeMetrics(
        availabilityZone,
        hsmNode.descriptions().filter(({ hsmId }) => !faulty.isPaused(hsmId)),
      ),
    forOperator: operatorServer(HSM_NODE_METHODS, hsmNode),
    close: hsmNode.stop,
  })
}

/** The addresses in a zone's subnet, which its HSMs use. */
const addressesIn = (zone: AvailabilityZone): ReadonlyArray<string> =>
  defaultVpc({ account: READY_MADE.account, region: zone.slice(0, -1) }, [zone]).subnets.map(
    ({ networkPrefix }) => `${networkPrefix}${ANY}`,
  )

/** Where the operator manages the process, it kills the process. Otherwise the hsm-node stops its HSMs and keeps running. */
const processPower = (power: ServicePower): Pick<HsmNodeHandle, 'crash' | 'restart' | 'pause' | 'resume'> => ({
  crash: () => power.kill().then(() => E.right({})),
  restart: power.start,
  ...(power.pause && { pause: power.pause }),
  resume: power.resume,
})

/** The HSMs of one zone. */
export const hsmNode = (zone: AvailabilityZone): Service => {
  const ownHsm = { hsmId: ANY, availabilityZone: zone }
  return {
    name: 'hsm-node',
    zone,
    keyFile: `rack-${zone}`,
    secrets: ['channelKey', 'manufacturerKey', 'awsKey'],
    knows: ({ channelKeyOf, listenerKeyOf }) => ({
      availabilityZone: zone,
      controllerPublicKey: channelKeyOf('controller'),
      doorPublicKey: listenerKeyOf('client-proxy'),
    }),
    logFolders: [join('hsm', zone)],
    isZoned: true,
    rights: {
      receives: [
        subjects.hello(ownHsm),
        ...addressesIn(zone).map(subjects.helloAt),
        subjects.handshake(ownHsm),
        subjects.hsmFrames(ownHsm),
        subjects.peer(ownHsm),
        subjects.handOver(ownHsm),
        subjects.logRecords(ownHsm),
        subjects.auditHead(ownHsm),
        subjects.controlHandshake(zone),
        subjects.controlFrames(zone),
      ],
      sends: [
        subjects.proxyFrames(ANY, zone),
        subjects.controllerFrames(ANY, zone),
        subjects.peer(anyHsm),
        subjects.handOver(anyHsm),
        subjects.logRecords(anyHsm),
      ],
      publishes: [subjects.log(ANY, ownHsm)],
    },
    read: ({ HSMLAB_CAPACITY: capacity = '' }) =>
      capacity !== '' && CAPACITIES[capacity] === undefined
        ? E.left(`HSMLAB_CAPACITY: of ${capacity} no rates are known`)
        : E.right({ capacity }),
    open,
    remoteApis: ({ api, power }) => ({
      hsmNodes: [{ ...api(HSM_NODE_METHODS), availabilityZone: zone, ...(power && processPower(power)) }],
    }),
  }
}
