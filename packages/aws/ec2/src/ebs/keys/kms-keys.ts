import * as E from 'fp-ts/lib/Either.js'
import { type Call, type CallService, type Outcome, serviceCaller, serviceRoleCaller } from '@hsmlab/aws-front'
import { kmsClient, type KmsClient, present } from '@hsmlab/aws-kit'
import type { DecryptResponse } from '@hsmlab/aws-kit/kms-model'
import { fromBase64, toBase64 } from '@hsmlab/base'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { arnOf } from '@hsmlab/policy'
import type { Seal } from '../state/events.ts'

const EC2 = 'ec2.amazonaws.com'
/** The role under which the hosts of instances call KMS. */
const HOSTS = 'aws:ec2-infrastructure'
/** "AES-256-XTS needs 512 bits". */
export const DATA_KEY_BYTES = 64

/** A plaintext data key, and the grant under which a host decrypted it. */
export type GrantedDataKey = Readonly<{ dataKey: Uint8Array; grantId: string }>

/**
 * The KMS calls of EBS and EC2 ("How Amazon EBS uses AWS KMS"). They are made on the caller's behalf unless stated otherwise. `context` is
 * the id of a volume or snapshot.
 */
export interface KmsKeys {
  /** The ARN of a key, which may be named by its alias. */
  readonly arnOfKey: (keyId: string, call: Call) => Promise<Outcome<string>>
  readonly describe: (keyId: string, call: Call) => Promise<Outcome<Readonly<{ arn: string; isSymmetric: boolean }>>>
  /** Generates a data key without returning its plaintext. */
  readonly make: (keyId: string, context: string, call: Call) => Promise<Outcome<Seal>>
  /** Generates a data key for blocks that are encrypted immediately. EBS gets a grant, and decrypts the key. */
  readonly makeOpen: (
    keyId: string,
    context: string,
    call: Call,
  ) => Promise<Outcome<Readonly<{ seal: Seal; dataKey: Uint8Array }>>>
  readonly open: (seal: Seal, call: Call) => Promise<Outcome<Uint8Array>>
  /** Creates a grant for the host of an instance, and decrypts the data key as that host. */
  readonly lend: (seal: Seal, instanceId: string, call: Call) => Promise<Outcome<GrantedDataKey>>
  /** Retires the grant of a host as EC2. If this fails, the grant remains but is never used. */
  readonly retire: (keyArn: string, grantId: string, accountRegion: AccountRegion, requestId: string) => Promise<void>
}

const contextOf = (id: string): Readonly<Record<string, string>> => ({ 'aws:ebs:id': id })

const plaintextOf = E.map(({ Plaintext }: DecryptResponse) => present(Plaintext))

export const kmsKeys = (callService: CallService): KmsKeys => {
  const kms = kmsClient(callService)
  const ask: KmsClient = (operation, input, call) => kms(operation, input, { ...call, via: EC2 })

  /** A host calls KMS under its own identity. */
  const openAs = async (
    session: string,
    { keyArn, dataKey, context }: Seal,
    call: Call,
  ): Promise<Outcome<Uint8Array>> => {
    const { accountRegion } = call.caller
    const input = { KeyId: keyArn, CiphertextBlob: fromBase64(dataKey), EncryptionContext: contextOf(context) }
    const caller = serviceRoleCaller(accountRegion, HOSTS, session)
    const opened = await kms('Decrypt', input, { caller, requestId: call.requestId })
    return plaintextOf(opened)
  }

  const grant = async (keyArn: string, context: string, session: string, call: Call): Promise<Outcome<string>> => {
    const { account, region } = call.caller.accountRegion
    const granted = await ask(
      'CreateGrant',
      {
        KeyId: keyArn,
        GranteePrincipal: `${account}:${HOSTS}:${session}`,
        RetiringPrincipal: `ec2.${region}.amazonaws.com`,
        Operations: ['Decrypt'],
        Constraints: { EncryptionContextSubset: contextOf(context) },
      },
      call,
    )
    return E.isLeft(granted) ? granted : E.right(present(granted.right.GrantId))
  }

  const make: KmsKeys['make'] = async (keyId, context, call) => {
    const input = { KeyId: keyId, NumberOfBytes: DATA_KEY_BYTES, EncryptionContext: contextOf(context) }
    const created = await ask('GenerateDataKeyWithoutPlaintext', input, call)
    if (E.isLeft(created)) return created
    return E.right({
      keyArn: present(created.right.KeyId),
      dataKey: toBase64(present(created.right.CiphertextBlob)),
      context,
    })
  }

  const describe: KmsKeys['describe'] = async (keyId, call) => {
    const described = await ask('DescribeKey', { KeyId: keyId }, call)
    if (E.isLeft(described)) return described
    const { Arn, KeySpec } = present(described.right.KeyMetadata)
    return E.right({ arn: present(Arn), isSymmetric: KeySpec === 'SYMMETRIC_DEFAULT' })
  }

  const arnOfKey: KmsKeys['arnOfKey'] = async (keyId, call) => {
    if (!keyId.includes('alias/')) {
      return E.right(keyId.startsWith('arn:') ? keyId : arnOf('kms', call.caller.accountRegion, `key/${keyId}`))
    }
    return E.map(({ arn }: Readonly<{ arn: string }>) => arn)(await describe(keyId, call))
  }

  const retire: KmsKeys['retire'] = async (keyArn, grantId, accountRegion, requestId) => {
    const caller = serviceCaller(`ec2.${accountRegion.region}.amazonaws.com`, { accountRegion, sourceArn: keyArn })
    // A failure is ignored: the host has discarded the key, so the grant is never used again.
    void (await kms('RetireGrant', { KeyId: keyArn, GrantId: grantId }, { caller, requestId }))
  }

  return {
    describe,
    arnOfKey,
    make,
    makeOpen: async (keyId, context, call) => {
      const found = await arnOfKey(keyId, call)
      if (E.isLeft(found)) return found
      const granted = await grant(found.right, context, context, call)
      if (E.isLeft(granted)) return granted
      const seal = await make(found.right, context, call)
      const opened = E.isLeft(seal) ? seal : await openAs(context, seal.right, call)
      await retire(found.right, granted.right, call.caller.accountRegion, call.requestId)
      if (E.isLeft(seal)) return seal
      return E.map((dataKey: Uint8Array) => ({ seal: seal.right, dataKey }))(opened)
    },
    open: async ({ keyArn, dataKey, context }, call) => {
      const input = { KeyId: keyArn, CiphertextBlob: fromBase64(dataKey), EncryptionContext: contextOf(context) }
      return plaintextOf(await ask('Decrypt', input, call))
    },
    lend: async (seal, instanceId, call) => {
      const granted = await grant(seal.keyArn, seal.context, instanceId, call)
      if (E.isLeft(granted)) return granted
      const opened = await openAs(instanceId, seal, call)
      if (E.isRight(opened)) return E.right({ dataKey: opened.right, grantId: granted.right })
      await retire(seal.keyArn, granted.right, call.caller.accountRegion, call.requestId)
      return opened
    },
    retire,
  }
}
