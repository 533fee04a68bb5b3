import * as E from 'fp-ts/lib/Either.js'
import { mtlsPolicyOf } from '@hsmlab/domain/hsm'
import { refuse, type Rejection } from '@hsmlab/pkcs11'
import type { ListenerIdentity } from '@hsmlab/protocol'
import { clusterKeyOf } from '../backup/content.ts'
import type { HsmCore } from '../device/hsm-core.ts'
import { privateBytesOf } from '../keys/cluster-key.ts'
import type { Handler } from './handler.ts'
import { whenSettled } from './when-settled.ts'

const NO_LISTENER = refuse('CKR_FUNCTION_NOT_SUPPORTED', 'This HSM has no public key of a TLS listener.')
const NO_CERTIFICATE = refuse('CKR_DEVICE_ERROR', 'The HSM has no cluster certificate.')

type IssuedCertificates = Readonly<{ clusterCertificate: string; certificates: string }>

/** Every connecting program requests the certificate, so it is signed once and cached. */
const issued = new WeakMap<HsmCore, IssuedCertificates>()

const issue = (core: HsmCore, listenerKey: Uint8Array): IssuedCertificates | undefined => {
  const { hardware, clock, log, sealer } = core
  const { clusterCertificate } = log.state
  const known = issued.get(core)
  if (known !== undefined && known.clusterCertificate === clusterCertificate) return known
  const material = clusterKeyOf(log.state, sealer)
  const clusterKey = material === undefined ? undefined : privateBytesOf(material)
  if (clusterKey === undefined || clusterCertificate === undefined) return undefined
  const own = hardware.certifyListener({ clusterKey, clusterCertificate, listenerKey, nowMicros: clock.wallMicros() })
  const created = { clusterCertificate, certificates: `${own.trimEnd()}\n${clusterCertificate}` }
  issued.set(core, created)
  return created
}

/** Certifies the hsm-node's configured listener key with the cluster's key. A client cannot get any other key certified. */
export const listenerIdentity = (core: HsmCore): E.Either<Rejection, ListenerIdentity> => {
  if (core.listenerKey === undefined) return NO_LISTENER
  const created = issue(core, core.listenerKey)
  if (created === undefined) return NO_CERTIFICATE
  return E.right({ certificates: created.certificates, mtls: mtlsPolicyOf(core.log.state) })
}

export const certifyListener: Handler<'certifyDoor'> = (core) => whenSettled(core, () => listenerIdentity(core))
