import type { Outcome } from '@hsmlab/aws-front'
import type { Seal } from '../state/events.ts'

/** AES-256-XTS has two keys of 256 bits. */
export const FILE_KEY_BYTES = 64

/** The instance that owns the files, and its account. */
export type Owner = Readonly<{ arn: string; account: string; region: string; resourceId: string }>

/** A file encryption key, in plaintext and sealed. */
export type SealedKey = Readonly<{ seal: Seal; fileKey: Uint8Array }>

/** `refused`: KMS forbids the use of the key. `silent`: a failure that may be temporary, such as no HSM responding. */
export type KeyStatus = 'usable' | 'refused' | 'silent'

/** The service's own uses of an instance's key, under the grant that the instance's creator gave it. */
export interface FileKeys {
  readonly open: (seal: Seal, owner: Owner) => Promise<Outcome<Uint8Array>>
  /** Checks whether the key could be decrypted now. These KMS calls are not recorded. */
  readonly look: (seal: Seal, owner: Owner) => Promise<KeyStatus>
  /** Retires the grant. */
  readonly release: (seal: Pick<Seal, 'grantId' | 'keyArn'>, owner: Owner) => Promise<void>
}

/** A snapshot has no grant. KMS is called on behalf of the caller who restores the snapshot. */
export const withoutGrant = ({ grantId: _grantId, ...seal }: Seal): Seal => seal
