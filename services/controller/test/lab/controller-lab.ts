import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import type { AvailabilityZone, ClusterId } from '@hsmlab/domain'
import type { Cluster, AccountRegion } from '@hsmlab/domain/cluster'
import type { CertificateVerifier, Disk, HasBus, HasClock, HasCryptoEngine, HasLogger, HasRandom } from '@hsmlab/ports'
import type { IdentityCertificates } from '@hsmlab/protocol'
import type { Controller } from '../../src/controller.ts'
import {
  type ControllerIdentity,
  type ControllerSettings,
  DEFAULT_CONTROLLER_SETTINGS,
} from '../../src/controller-env.ts'
import { openController } from '../../src/open-controller.ts'
import { type ScriptedHsmNode, scriptedHsmNode } from './scripted-hsm-node.ts'

export const LAB_REGION: AccountRegion = { account: '000000000000', region: 'us-east-1' }
export const LAB_ZONES = ['us-east-1a', 'us-east-1b', 'us-east-1c'].map((zone) => zone as AvailabilityZone)

/** Accepts the text `cert` as the certificate for every CSR. Any other text has the wrong key. */
export const scriptedCertificates: CertificateVerifier = {
  verifyChain: (certificate) =>
    certificate === 'cert' ? E.right(undefined) : E.left({ _tag: 'CertificateMalformed', role: 'SignedCert' }),
  verifyClusterCertificate: (certificate) =>
    certificate === 'cert' ? E.right(undefined) : E.left({ _tag: 'CertificateKeyMismatch' }),
  verifySignature: () => true,
  verifyTrustAnchor: () => E.right(undefined),
  verifyClient: () => E.right(undefined),
  certifiesKey: (certificate) => certificate === 'cert',
}

const scriptedIdentity: IdentityCertificates = {
  clusterCsr: 'csr',
  hsmCertificate: 'hsm',
  awsHardwareCertificate: 'aws',
  manufacturerHardwareCertificate: 'manufacturer',
}

type LabEnv = HasBus & HasClock & HasRandom & HasLogger & HasCryptoEngine & Readonly<{ disk: Disk; vault: Disk }>

export type LabOptions = Readonly<{
  settings?: Partial<ControllerSettings>
  certificates?: CertificateVerifier
  certificatesOf?: () => IdentityCertificates
}>

/** A controller with three zones of scripted hsm-nodes. It can be closed and opened again on its log. */
export interface ControllerLab {
  readonly hsmNodes: ReadonlyMap<AvailabilityZone, ScriptedHsmNode>
  readonly hsmNode: (zone: AvailabilityZone) => ScriptedHsmNode
  readonly identity: ControllerIdentity
  readonly controller: () => Controller
  readonly open: () => Promise<Controller>
  readonly close: () => Promise<void>
  /** The cluster on the log. */
  readonly cluster: (clusterId: ClusterId) => Cluster
  /** Resolves when `holds` is true. It is called after every change. */
  readonly until: (holds: () => boolean) => Promise<void>
}

export const controllerLab = async (base: LabEnv, options: LabOptions = {}): Promise<ControllerLab> => {
  const { engine } = base
  const { certificates = scriptedCertificates } = options
  const env = { ...base, certificates }
  const controllerKey = engine.x25519.generate()
  const hsmNodeKeys = new Map(LAB_ZONES.map((zone) => [zone, engine.x25519.generate()] as const))
  const hsmNodes = new Map(
    [...hsmNodeKeys].map(([availabilityZone, hsmNodeKey]) => [
      availabilityZone,
      scriptedHsmNode(env, {
        availabilityZone,
        hsmNodeKey,
        controllerKey: controllerKey.publicKey,
        certificatesOf: options.certificatesOf ?? (() => scriptedIdentity),
      }),
    ]),
  )
  const identity: ControllerIdentity = {
    signingKey: engine.ed25519.generate(),
    controllerKey,
    hsmNodes: new Map([...hsmNodeKeys].map(([zone, { publicKey }]) => [zone, publicKey] as const)),
    logMacKey: env.random.bytes(32),
    create: true,
    settings: { ...DEFAULT_CONTROLLER_SETTINGS, ...options.settings },
  }
  let current: Controller | undefined

  const open = async (): Promise<Controller> => {
    const opened = await openController(env, identity)
    invariant(E.isRight(opened), 'the controller opens on its log')
    current = opened.right
    return current
  }
  const controller = (): Controller => {
    invariant(current !== undefined, 'the controller is open')
    return current
  }
  await open()

  return {
    hsmNodes,
    hsmNode: (zone) => {
      const hsmNode = hsmNodes.get(zone)
      invariant(hsmNode !== undefined, 'a lab has an hsm-node in every zone')
      return hsmNode
    },
    identity,
    controller,
    open,
    close: async () => {
      await current?.close()
      current = undefined
    },
    cluster: (clusterId) => {
      const cluster = controller().state().plane.clusters[clusterId]
      invariant(cluster !== undefined, 'the cluster is on the log')
      return cluster
    },
    until: (holds) =>
      new Promise((resolve) => {
        const check = (): void => {
          if (!holds()) return
          end()
          resolve()
        }
        const end = controller().onChange(check)
        check()
      }),
  }
}
