import * as E from 'fp-ts/lib/Either.js'
import { type Call, type Outcome } from '@hsmlab/aws-front'
import { present } from '@hsmlab/aws-kit'
import { fromBase64, isoTime, toBase64 } from '@hsmlab/base'
import type { SealedSecrets } from '@hsmlab/event-store'
import { internalFailure } from '../refusals.ts'
import type { Seal } from '../state/events.ts'
import { FILE_KEY_BYTES, type FileKeys, type Owner, type SealedKey } from './file-keys.ts'
import { moveTiers, openTiers, sealTiers, TIER_KEY_BYTES, type TiersEnv } from './key-tiers.ts'
import type { KmsCalls } from './kms-calls.ts'

/** The root key used when the customer specifies none. The Region owns it, so KMS does not list it and nobody can disable it. */
const OWNED_KEY = 'AWS_OWNED_KMS_KEY'
const GRANTED = ['Decrypt', 'Encrypt', 'GenerateDataKey'] as const

/** `keyId` is the root key, by default the AWS owned key. `blockKey` is the key of existing files, by default a new key. */
export type KeySpec = Readonly<{ keyId: string | undefined; createdAt: number; blockKey?: Uint8Array | undefined }>

/** `ofSnapshot` re-seals a snapshot under the new cluster key. It returns `undefined` if the snapshot did not use the old key. */
export type Rotation = SealedKey & Readonly<{ ofSnapshot: (seal: Seal) => Seal | undefined }>

/** A cluster's four tiers of keys: root key, cluster key, database key and block key. `open` returns the block key. */
export interface RedshiftKeys extends FileKeys {
  readonly make: (spec: KeySpec, owner: Owner, call: Call) => Promise<Outcome<SealedKey>>
  /** The ARN of a root key that the customer names. */
  readonly rootOf: KmsCalls['arnOf']
  /** Decrypts a snapshot's block key on the customer's behalf. */
  readonly openFor: KmsCalls['openFor']
  /** Generates a new cluster key and a new database key. The block key is unchanged. */
  readonly rotate: (seal: Seal, owner: Owner) => Promise<Outcome<Rotation>>
}

type Root = Pick<Seal, 'context' | 'grantId' | 'keyArn'>

/** Formats a time as `20150206T1832Z`. */
const minuteOf = (micros: number): string =>
  isoTime(micros)
    .replace(/:\d\d\.\d+Z$/, 'Z')
    .replaceAll(/[-:]/g, '')

const doNotFit = internalFailure(
  'The keys of the cluster do not open each other. `hsmlab audit verify` checks their log.',
)

export const redshiftKeys = (env: TiersEnv, kms: KmsCalls, owned: SealedSecrets): RedshiftKeys => {
  const isOwned = ({ keyArn }: Root): boolean => keyArn === OWNED_KEY
  const rootOf: RedshiftKeys['rootOf'] = async (keyId, call) =>
    keyId === OWNED_KEY ? E.right(OWNED_KEY) : kms.arnOf(keyId, call)

  const newClusterKey = async (root: Root, call: Call): Promise<Outcome<readonly [Uint8Array, Uint8Array]>> => {
    if (isOwned(root)) {
      const key = env.random.bytes(TIER_KEY_BYTES)
      return E.right([key, owned.seal('cluster key', key)])
    }
    const input = { KeyId: root.keyArn, KeySpec: 'AES_256', EncryptionContext: root.context } as const
    const sealResult = await kms.ask('GenerateDataKey', input, { keyId: root.keyArn, call })
    if (E.isLeft(sealResult)) return sealResult
    return E.right([present(sealResult.right.Plaintext), present(sealResult.right.CiphertextBlob)])
  }
  const sealUnder = async (root: Root, fileKey: Uint8Array, call: Call) => {
    const sealResult = await newClusterKey(root, call)
    if (E.isLeft(sealResult)) return sealResult
    const [clusterKey, encrypted] = sealResult.right
    const seal: Seal = { ...root, dataKey: toBase64(encrypted), tiers: sealTiers(env, clusterKey, fileKey) }
    return E.right({ seal, fileKey, clusterKey })
  }
  /** `decrypt` calls KMS to decrypt the cluster key. */
  const opened = async (seal: Seal, decrypt: () => Promise<Outcome<Uint8Array>>) => {
    const found = isOwned(seal) ? E.right(owned.open('cluster key', fromBase64(seal.dataKey))) : await decrypt()
    if (E.isLeft(found)) return found
    const clusterKey = found.right
    const fileKey = clusterKey && seal.tiers && openTiers(env, clusterKey, seal.tiers)
    return clusterKey === undefined || fileKey === undefined ? doNotFit : E.right({ clusterKey, fileKey })
  }
  const fileKeyOf = E.map(({ fileKey }: Readonly<{ fileKey: Uint8Array }>) => fileKey)
  const open: FileKeys['open'] = async (seal, owner) => fileKeyOf(await opened(seal, () => kms.open(seal, owner)))

  return {
    open,
    rootOf,
    openFor: async (seal, call) => fileKeyOf(await opened(seal, () => kms.openFor(seal, call))),
    look: async (seal, owner) => (isOwned(seal) ? 'usable' : kms.look(seal, owner)),
    release: kms.release,
    make: async ({ keyId = OWNED_KEY, createdAt, blockKey = env.random.bytes(FILE_KEY_BYTES) }, owner, call) => {
      const found = await rootOf(keyId, call)
      if (E.isLeft(found)) return found
      const context = { 'aws:redshift:arn': owner.arn, 'aws:redshift:createtime': minuteOf(createdAt) }
      if (found.right === OWNED_KEY) return sealUnder({ keyArn: OWNED_KEY, context }, blockKey, call)
      return kms.withGrant(found.right, { operations: GRANTED, context }, { owner, call }, async (grant) => {
        const sealResult = await sealUnder({ ...grant, context }, blockKey, kms.asCustomer(call))
        if (E.isLeft(sealResult)) return sealResult
        // Decrypt the keys in the same way as at every later start.
        const fileKey = await open(sealResult.right.seal, owner)
        return E.isLeft(fileKey) ? fileKey : sealResult
      })
    },
    rotate: async (old, owner) => {
      const before = await opened(old, () => kms.open(old, owner))
      if (E.isLeft(before)) return before
      const after = await sealUnder(old, before.right.fileKey, kms.asService(owner))
      if (E.isLeft(after)) return after
      const { seal, fileKey, clusterKey } = after.right
      const ofSnapshot = (own: Seal): Seal | undefined => {
        const tiers = own.tiers && moveTiers(env, before.right.clusterKey, clusterKey, own.tiers)
        return tiers && { ...own, dataKey: seal.dataKey, tiers }
      }
      return E.right({ seal, fileKey, ofSnapshot })
    },
  }
}
