import * as E from 'fp-ts/lib/Either.js'
import { type Call, type CallService, type Outcome, requestId, serviceCaller } from '@hsmlab/aws-front'
import { type Client, kmsClient, present } from '@hsmlab/aws-kit'
import type { CreateGrantRequest, DecryptRequest, Operations as KmsOperations } from '@hsmlab/aws-kit/kms-model'
import { fromBase64 } from '@hsmlab/base'
import { parseArn } from '@hsmlab/policy'
import type { HasRandom } from '@hsmlab/ports'
import { internalFailure } from '../refusals.ts'
import type { ServiceRules } from '../service-rules.ts'
import type { Seal } from '../state/events.ts'
import type { FileKeys, Owner } from './file-keys.ts'

export type KmsEnv = HasRandom &
  Readonly<{
    callService: CallService
    /** Like `callService`, but the call is not recorded. */
    watchService: CallService
  }>

export type Grant = Readonly<{ keyArn: string; grantId: string }>
type GrantScope = Readonly<{ operations: CreateGrantRequest['Operations']; context: Seal['context'] }>

/** The KMS calls of RDS and Redshift. `open` returns the decrypted `dataKey` of the seal. */
export interface KmsCalls extends FileKeys {
  readonly asService: (owner: Owner) => Call
  readonly asCustomer: (call: Call) => Call
  /** Calls KMS, and converts its errors to the database service's errors. */
  readonly ask: Client<KmsOperations, Readonly<{ keyId: string; call: Call }>>
  /** The ARN of a key that the customer names by its id or an alias. */
  readonly arnOf: (keyId: string, call: Call) => Promise<Outcome<string>>
  /**
   * Creates a grant for the service on the customer's behalf, and runs `use`. The grant is retired if `use` fails. The customer's
   * permissions are needed only for this call, so revoking them later has no effect.
   */
  readonly withGrant: <A>(
    keyArn: string,
    granted: GrantScope,
    who: Readonly<{ owner: Owner; call: Call }>,
    use: (grant: Grant) => Promise<Outcome<A>>,
  ) => Promise<Outcome<A>>
  /** Decrypts the data key of a snapshot on the customer's behalf, in the Region of its KMS key. */
  readonly openFor: (seal: Seal, call: Call) => Promise<Outcome<Uint8Array>>
}

const SERVER_ERROR = 500
const isPassing = ({ status = 400 }: Readonly<{ status?: number | undefined }>): boolean => status >= SERVER_ERROR

const decryption = ({ keyArn, dataKey, context }: Seal): DecryptRequest => ({
  KeyId: keyArn,
  CiphertextBlob: fromBase64(dataKey),
  EncryptionContext: context,
})

export const kmsCalls = ({ random, callService, watchService }: KmsEnv, { name, refusals }: ServiceRules): KmsCalls => {
  const [kms, unrecorded] = [kmsClient(callService), kmsClient(watchService)]
  const principalIn = (region: string): string => `${name}.${region}.amazonaws.com`
  const asService: KmsCalls['asService'] = ({ arn, account, region }) => ({
    caller: serviceCaller(principalIn(region), { accountRegion: { account, region }, sourceArn: arn }),
    requestId: requestId(random),
  })
  const asCustomer: KmsCalls['asCustomer'] = (call) => ({ ...call, via: `${name}.amazonaws.com` })
  const ask: KmsCalls['ask'] = async (operation, input, { keyId, call }) => {
    const answered = await kms(operation, input, call)
    if (E.isRight(answered)) return answered
    const { code, message } = answered.left
    return isPassing(answered.left)
      ? internalFailure(`KMS does not answer: ${message}`)
      : refusals.unusableKey(`The KMS key ${keyId} cannot be used: ${message}`, code)
  }
  const openAs = async (seal: Seal, call: Call): Promise<Outcome<Uint8Array>> => {
    const opened = await ask('Decrypt', decryption(seal), { keyId: seal.keyArn, call })
    return E.isLeft(opened) ? opened : E.right(present(opened.right.Plaintext))
  }
  const release: KmsCalls['release'] = async ({ keyArn: KeyId, grantId: GrantId }, owner) => {
    // The result is ignored: a deleted key has no grants left to retire.
    if (GrantId !== undefined) void (await kms('RetireGrant', { KeyId, GrantId }, asService(owner)))
  }
  return {
    asService,
    asCustomer,
    ask,
    release,
    open: (seal, owner) => openAs(seal, asService(owner)),
    openFor: (seal, { caller, ...call }) => {
      const { region } = present(parseArn(seal.keyArn))
      const accountRegion = { ...caller.accountRegion, region }
      return openAs(seal, asCustomer({ ...call, caller: { ...caller, accountRegion } }))
    },
    arnOf: async (keyId, call) => {
      const described = await ask('DescribeKey', { KeyId: keyId }, { keyId, call: asCustomer(call) })
      if (E.isLeft(described)) return described
      return E.right(present(described.right.KeyMetadata?.Arn))
    },
    withGrant: async (keyArn, { operations, context }, { owner, call }, use) => {
      const principal = principalIn(owner.region)
      const input: CreateGrantRequest = {
        KeyId: keyArn,
        GranteePrincipal: principal,
        RetiringPrincipal: principal,
        Operations: [...operations, 'DescribeKey', 'RetireGrant'],
        Constraints: { EncryptionContextSubset: context },
      }
      const created = await ask('CreateGrant', input, { keyId: keyArn, call: asCustomer(call) })
      if (E.isLeft(created)) return created
      const grant = { keyArn, grantId: present(created.right.GrantId) }
      const used = await use(grant)
      if (E.isLeft(used)) await release(grant, owner)
      return used
    },
    look: async (seal, owner) => {
      const opened = await unrecorded('Decrypt', decryption(seal), asService(owner))
      if (E.isRight(opened)) return 'usable'
      const described = await unrecorded('DescribeKey', { KeyId: seal.keyArn }, asService(owner))
      if (E.isLeft(described)) return isPassing(described.left) ? 'silent' : 'refused'
      return described.right.KeyMetadata?.KeyState === 'Enabled' ? 'silent' : 'refused'
    },
  }
}
