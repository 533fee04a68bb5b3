import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, type Call, type Outcome, requestId } from '@hsmlab/aws-front'
import { groupOf, scopeOf } from '@hsmlab/aws-kit'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import type { HasRandom } from '@hsmlab/ports'
import { askForServiceRole, asksToCreate } from '../access/account-asks.ts'
import { checkPolicy } from '../access/check-policy.ts'
import { defaultPolicy } from '../access/key-policy.ts'
import { change, decided, type Kms } from '../kms.ts'
import { drawMaterial } from '../material/draw-material.ts'
import { invalid, limitExceeded, notHere, unsupported } from '../refusals.ts'
import type { Input, Output, Row } from '../rows.ts'
import type { KmsEventOf } from '../state/events.ts'
import { isKeySpec, type KeySpec, type KeyUsage, usagesOf } from '../state/specs.ts'
import type { KmsKey } from '../state/state.ts'
import { keyArn } from './find-key.ts'
import { metadataOf } from './metadata.ts'
import { checkTags, tagsOf } from './tags.ts'

/** Keys per account and Region ("AWS KMS quotas"). */
const KEYS_MAX = 100_000

type CreateKeyInput = Input<'CreateKey'>
type Kind = Readonly<{ spec: KeySpec; usage: KeyUsage }>

/** Validates KeySpec and KeyUsage ("CreateKey", AWS KMS API Reference). */
const kindIn = (input: CreateKeyInput): E.Either<AwsError, Kind> => {
  const { KeySpec: spec, CustomerMasterKeySpec: old, KeyUsage: wanted } = input
  if (spec !== undefined && old !== undefined && spec !== old) {
    return invalid(
      'You cannot specify KeySpec and CustomerMasterKeySpec in the same request. CustomerMasterKeySpec is deprecated.',
    )
  }
  const name = spec ?? old ?? (wanted === undefined || wanted === 'ENCRYPT_DECRYPT' ? 'SYMMETRIC_DEFAULT' : undefined)
  if (name === undefined) return invalid(`You must specify a KeySpec for a key with the KeyUsage ${wanted}.`)
  if (!isKeySpec(name)) return notHere(`keys of the spec ${name}`)
  const usages = usagesOf(name)
  // AWS requires KeyUsage for every spec except SYMMETRIC_DEFAULT.
  if (wanted === undefined && name !== 'SYMMETRIC_DEFAULT') {
    return invalid('You must specify a KeyUsage value for all KMS keys except for symmetric encryption keys.')
  }
  const usage = usages.find((one) => one === (wanted ?? usages[0]))
  return usage === undefined
    ? invalid(`KeyUsage ${wanted} is not compatible with KeySpec ${name}`)
    : E.right({ spec: name, usage })
}

const keyIdFor = ({ random }: HasRandom, isMultiRegion: boolean): string => {
  const id = requestId(random)
  return isMultiRegion ? `mrk-${id.replaceAll('-', '')}` : id
}

type NewKey = Omit<KmsEventOf<'KeyCreated'>, 'type' | 'arn' | 'account' | 'region'>

export const keyCreated = (accountRegion: AccountRegion, key: NewKey): KmsEventOf<'KeyCreated'> => ({
  type: 'KeyCreated',
  arn: keyArn(accountRegion, key.keyId),
  account: accountRegion.account,
  region: accountRegion.region,
  ...key,
})

const originFault = ({ Origin: origin, CustomKeyStoreId: storeId }: CreateKeyInput): Outcome<void> => {
  if ((origin === 'AWS_CLOUDHSM') !== (storeId !== undefined)) {
    return invalid('A key in a custom key store needs both: Origin AWS_CLOUDHSM, and CustomKeyStoreId.')
  }
  return E.right(undefined)
}

/** Refuses settings that a key in a key store does not support ("Create a KMS key in an AWS CloudHSM key store"). */
const storeFault = ({ spec }: Kind, { MultiRegion: isMultiRegion }: CreateKeyInput): Outcome<void> => {
  if (spec !== 'SYMMETRIC_DEFAULT') return unsupported(`Custom key stores do not support the KeySpec ${spec}.`)
  return isMultiRegion === true
    ? unsupported('Custom key stores do not support multi-Region keys.')
    : E.right(undefined)
}

const materialFor = async (
  kms: Kms,
  call: Call,
  keyId: string,
  { spec }: Kind,
  { Origin: origin = 'AWS_KMS', CustomKeyStoreId: storeId = '' }: CreateKeyInput,
): Promise<Outcome<Pick<NewKey, 'materials' | 'backing'>>> => {
  const { accountRegion } = call.caller
  if (origin === 'EXTERNAL') return E.right({})
  if (origin === 'AWS_CLOUDHSM') {
    const backing = await kms.stores.makeBackingKey(accountRegion, storeId, keyArn(accountRegion, keyId))
    return E.map((created: NonNullable<KmsKey['backing']>) => ({ backing: created }))(backing)
  }
  const owner = { account: accountRegion.account, keyId }
  return E.right({ materials: [kms.materials.seal(owner, await drawMaterial(kms.env, spec))] })
}

const createKey = async (kms: Kms, input: CreateKeyInput, call: Call): Promise<Outcome<Output<'CreateKey'>>> => {
  const { accountRegion } = call.caller
  const { account, region } = accountRegion
  const { Origin: origin = 'AWS_KMS', MultiRegion: isMultiRegion = false } = input
  const fault = originFault(input)
  if (E.isLeft(fault)) return fault
  const kind = kindIn(input)
  if (E.isLeft(kind)) return kind
  const unfit = origin === 'AWS_CLOUDHSM' ? storeFault(kind.right, input) : E.right(undefined)
  if (E.isLeft(unfit)) return unfit
  const tags = checkTags(tagsOf(input.Tags))
  if (E.isLeft(tags)) return tags
  const keyId = keyIdFor(kms.env, isMultiRegion)
  const arn = keyArn(accountRegion, keyId)
  const wanted: NewKey = {
    keyId,
    ...kind.right,
    origin: origin as 'AWS_KMS',
    manager: 'CUSTOMER',
    description: input.Description ?? '',
    policy: input.Policy ?? defaultPolicy(account, region),
    tags: tags.right,
    ...(isMultiRegion ? { primaryRegion: region } : {}),
  }
  if (input.Policy !== undefined) {
    const candidate = { ...wanted, arn, account, region, tags: tags.right }
    const checked = checkPolicy(kms, candidate, call, input.BypassPolicyLockoutSafetyCheck)
    if (E.isLeft(checked)) return checked
  }
  const material = await materialFor(kms, call, keyId, kind.right, input)
  if (E.isLeft(material)) return material
  const created = keyCreated(accountRegion, { ...wanted, ...material.right })
  const done = await change(kms, (state) => {
    const own = groupOf(state.indexes.keysByScope, scopeOf(accountRegion))
    return own.size >= KEYS_MAX
      ? limitExceeded(`An account has at most ${KEYS_MAX} KMS keys in a Region.`)
      : // After a crash, this reply is what CloudTrail knows of the key.
        decided([created], { KeyMetadata: { KeyId: keyId, Arn: arn } })
  })
  const key = kms.log.state().keys.get(arn)
  if (E.isLeft(done)) return done
  return key === undefined
    ? invalid(`${arn} was deleted meanwhile.`)
    : E.right({ KeyMetadata: metadataOf(kms.log.state(), key) })
}

export const createKeyRow = (kms: Kms): Row<'CreateKey'> => ({
  asks: (input, call) => {
    const { region } = call.caller.accountRegion
    const isMultiRegion = input.MultiRegion === true
    const key = {
      origin: input.Origin ?? 'AWS_KMS',
      spec: input.KeySpec ?? input.CustomerMasterKeySpec ?? 'SYMMETRIC_DEFAULT',
      usage: input.KeyUsage ?? 'ENCRYPT_DECRYPT',
      region,
      primaryRegion: isMultiRegion ? region : undefined,
    }
    return [
      ...asksToCreate(call, key, tagsOf(input.Tags), input.BypassPolicyLockoutSafetyCheck),
      ...(isMultiRegion ? [askForServiceRole(call, 'mrk.kms.amazonaws.com')] : []),
    ]
  },
  about: (_, output) => ({ keyId: output?.KeyMetadata?.Arn }),
  run: (input, call) => createKey(kms, input, call),
})
