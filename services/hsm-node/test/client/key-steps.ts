import * as E from 'fp-ts/lib/Either.js'
import type { Application } from '@hsmlab/client'
import type { KeyTemplate } from '@hsmlab/domain/hsm'
import { CKM, type Mechanism, NO_PARAMETER } from '@hsmlab/pkcs11'
import type { KeyView } from '@hsmlab/protocol'
import type { RealCluster } from '../real-cluster.ts'

export const KWP: Mechanism = { type: CKM.CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD, parameter: NO_PARAMETER }
export const ECB: Mechanism = { type: CKM.CKM_AES_ECB, parameter: NO_PARAMETER }
export const BLOCK = new Uint8Array(16).fill(7)
export const TOKEN = { tag: 0 }
export const AES: KeyTemplate = { CKA_CLASS: 'CKO_SECRET_KEY', CKA_KEY_TYPE: 'CKK_AES' }
export const DATA_KEY: KeyTemplate = { ...AES, CKA_TOKEN: true, CKA_ENCRYPT: true, CKA_DECRYPT: true }

export const right = <A>(either: E.Either<unknown, A>): A => {
  if (E.isLeft(either)) throw new Error(JSON.stringify(either.left))
  return either.right
}

export const digests = ({ hsms }: RealCluster): number => new Set(hsms.map((hsm) => hsm.describe().digest)).size

/** An AES-256 key. */
export const makeAes = async (
  { settled }: RealCluster,
  application: Application,
  template: KeyTemplate,
  tag = 0,
): Promise<KeyView> =>
  right(
    await settled(application.generateKey({ CKA_VALUE_LEN: 32, ...template }, { mechanism: CKM.CKM_AES_KEY_GEN, tag })),
  )

export const wrappingKey = (cluster: RealCluster, application: Application, tag = 0): Promise<KeyView> =>
  makeAes(cluster, application, { CKA_TOKEN: tag === 0, CKA_WRAP: true, CKA_UNWRAP: true }, tag)
