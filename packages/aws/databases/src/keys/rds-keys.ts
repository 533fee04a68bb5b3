import * as E from 'fp-ts/lib/Either.js'
import type { Call, Outcome } from '@hsmlab/aws-front'
import { present } from '@hsmlab/aws-kit'
import type { ReEncryptResponse } from '@hsmlab/aws-kit/kms-model'
import { fromBase64, toBase64 } from '@hsmlab/base'
import { drawEc2Id } from '@hsmlab/domain/cluster'
import type { HasRandom } from '@hsmlab/ports'
import type { Seal } from '../state/events.ts'
import { FILE_KEY_BYTES, type FileKeys, type Owner, type SealedKey } from './file-keys.ts'
import type { KmsCalls } from './kms-calls.ts'

/** The AWS managed key, used when the customer specifies no key. */
const MANAGED_KEY = 'alias/aws/rds'
const GRANTED = ['Decrypt', 'Encrypt', 'GenerateDataKeyWithoutPlaintext', 'ReEncryptFrom', 'ReEncryptTo'] as const

/** The files of DB instances are encrypted with KMS data keys ("Encrypting Amazon RDS resources"). */
export interface RdsKeys extends FileKeys {
  readonly make: (keyId: string | undefined, owner: Owner, call: Call) => Promise<Outcome<SealedKey>>
  /** Reuses a snapshot's data key for the instance that is restored from it. */
  readonly adopt: (seal: Seal, owner: Owner, call: Call) => Promise<Outcome<SealedKey>>
  readonly openFor: KmsCalls['openFor']
}

export const rdsKeys = ({ random }: HasRandom, kms: KmsCalls): RdsKeys => {
  const { open, openFor, look, release } = kms

  /** `encrypt` fetches the data key from KMS, encrypted with this context. */
  const sealed = (
    keyArn: string,
    who: Readonly<{ owner: Owner; call: Call }>,
    encrypt: (context: Seal['context']) => Promise<Outcome<Pick<ReEncryptResponse, 'CiphertextBlob'>>>,
  ): Promise<Outcome<SealedKey>> => {
    const ofInstance = { 'aws:rds:db-id': who.owner.resourceId }
    return kms.withGrant(keyArn, { operations: GRANTED, context: ofInstance }, who, async (grant) => {
      // RDS stores its files on an EBS volume, so the context names a volume too.
      const context = { ...ofInstance, 'aws:ebs:id': drawEc2Id(random, 'vol') }
      const encrypted = await encrypt(context)
      if (E.isLeft(encrypted)) return encrypted
      const seal = { ...grant, context, dataKey: toBase64(present(encrypted.right.CiphertextBlob)) }
      const fileKey = await open(seal, who.owner)
      return E.isLeft(fileKey) ? fileKey : E.right({ seal, fileKey: fileKey.right })
    })
  }

  return {
    open,
    openFor,
    look,
    release,
    make: async (keyId = MANAGED_KEY, owner, call) => {
      const found = await kms.arnOf(keyId, call)
      if (E.isLeft(found)) return found
      const keyArn = found.right
      return sealed(keyArn, { owner, call }, (context) => {
        const input = { KeyId: keyArn, NumberOfBytes: FILE_KEY_BYTES, EncryptionContext: context }
        return kms.ask('GenerateDataKeyWithoutPlaintext', input, { keyId: keyArn, call: kms.asService(owner) })
      })
    },
    adopt: ({ keyArn, dataKey, context }, owner, call) =>
      sealed(keyArn, { owner, call }, (own) => {
        const input = {
          CiphertextBlob: fromBase64(dataKey),
          SourceKeyId: keyArn,
          SourceEncryptionContext: context,
          DestinationKeyId: keyArn,
          DestinationEncryptionContext: own,
        }
        return kms.ask('ReEncrypt', input, { keyId: keyArn, call: kms.asCustomer(call) })
      }),
  }
}
