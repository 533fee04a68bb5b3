import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { type Base64, closest, fromBase64 } from '@hsmlab/base'
import type { KeyMaterial } from '@hsmlab/crypto'
import { defaultPolicy } from '../access/key-policy.ts'
import { aliasPointed } from '../aliases/alias-pointed.ts'
import { change, decided, type Kms } from '../kms.ts'
import { drawMaterial } from '../material/draw-material.ts'
import { invalid } from '../refusals.ts'
import type { KmsEventOf } from '../state/events.ts'
import { factsOf, isKeySpec, KEY_SPECS, type KeySpec, usagesOf } from '../state/specs.ts'
import { CLUSTER_UNREACHABLE, type ReadyMadeEnv, readyMadeStore } from '../stores/ready-made-store.ts'
import { keyCreated } from './create-key.ts'
import { aliasArn, keyArn } from './find-key.ts'
import { materialIn } from './import-material.ts'

/** A fixture key. Unlike on AWS, the user may choose its id, so that tests find the same key in every run. */
export type GivenKey = Readonly<{
  account: string
  region: string
  keyId: string
  /** The user chose no id, so an existing key with one of the aliases is treated as this key. */
  isKnownByAlias: boolean
  aliases: ReadonlyArray<string>
  spec: string
  /** Default: the first usage that the spec allows. */
  usage?: string
  description: string
  /** The key is in the key store of the ready-made cluster. */
  isInStore: boolean
  /** The value of a secret key, or a private key in PKCS#8. Default: random. */
  material?: Base64
}>

type CreationEvent = KmsEventOf<'KeyCreated'>

const materialTakenBy = (spec: KeySpec): string => {
  const facts = factsOf(spec)
  switch (facts.kind) {
    case 'symmetric':
      return '32 bytes in base64 or hexadecimal'
    case 'hmac':
      return `${facts.bytes} bytes in base64 or hexadecimal`
    case 'rsa':
      return `a private RSA key of ${facts.bits} bits in PEM`
    case 'ec':
      return `a private key on the curve ${facts.curve} in PEM`
    case 'ed25519':
      return 'a private Ed25519 key in PEM'
    case 'ml-dsa':
    case 'ml-kem':
      return 'no material'
  }
}

const noSuchSpec = (spec: string) => {
  const specs = Object.keys(KEY_SPECS)
  const near = closest(spec, specs)
  return invalid(
    `There is no spec ${spec}; ${near === undefined ? `there are ${specs.join(', ')}.` : `did you mean ${near}?`}`,
  )
}

const inStore = async (
  kms: Kms,
  env: ReadyMadeEnv,
  { account, region, keyId, material }: GivenKey,
): Promise<Outcome<Pick<CreationEvent, 'origin' | 'backing'>>> => {
  const cluster = await env.readyMade()
  if (cluster === 'unreachable') return E.left(CLUSTER_UNREACHABLE)
  if (cluster === undefined)
    return invalid('A key in the key store needs the ready-made cluster. Start without --empty.')
  const storeId = await readyMadeStore(kms, env, cluster)
  if (E.isLeft(storeId)) return storeId
  const value = material === undefined ? undefined : fromBase64(material)
  const backing = await kms.stores.makeBackingKey(
    { account, region },
    storeId.right,
    keyArn({ account, region }, keyId),
    { value },
  )
  return E.isLeft(backing) ? backing : E.right({ origin: 'AWS_CLOUDHSM', backing: backing.right })
}

const inKms = (kms: Kms, { account, keyId }: GivenKey, material: KeyMaterial) =>
  E.right({ origin: 'AWS_KMS', materials: [kms.materials.seal({ account, keyId }, material)] } as const)

const createdOf = async (kms: Kms, env: ReadyMadeEnv, given: GivenKey): Promise<Outcome<CreationEvent>> => {
  const { account, region, keyId, spec, description } = given
  if (!isKeySpec(spec)) return noSuchSpec(spec)
  const usages = usagesOf(spec)
  const usage = usages.find((one) => one === (given.usage ?? usages[0]))
  if (usage === undefined)
    return invalid(`The spec ${spec} takes the usage ${usages.join(' or ')}, not ${given.usage}.`)
  const material = given.material === undefined ? undefined : materialIn(kms, { spec }, fromBase64(given.material))
  if (given.material !== undefined && material === undefined) {
    return refuse('IncorrectKeyMaterialException', `The spec ${spec} takes ${materialTakenBy(spec)}.`)
  }
  const kept = given.isInStore
    ? await inStore(kms, env, given)
    : inKms(kms, given, material ?? (await drawMaterial(kms.env, spec)))
  if (E.isLeft(kept)) return kept
  const key = {
    keyId,
    spec,
    usage,
    manager: 'CUSTOMER',
    description,
    policy: defaultPolicy(account, region),
    tags: [],
  } as const
  return E.right(
    keyCreated(
      { account, region },
      { ...key, ...kept.right, ...(keyId.startsWith('mrk-') && { primaryRegion: region }) },
    ),
  )
}

/** Creates the key and its aliases. Existing keys and aliases are left unchanged. */
export const makeGivenKey = async (kms: Kms, env: ReadyMadeEnv, given: GivenKey): Promise<Outcome<void>> => {
  const { account, region, keyId, aliases, isKnownByAlias } = given
  const accountRegion = { account, region }
  const before = kms.log.state()
  const [aliased] = aliases.flatMap((name) => before.aliases.get(aliasArn(accountRegion, name)) ?? [])
  const arn = isKnownByAlias && aliased !== undefined ? aliased.keyArn : keyArn(accountRegion, keyId)
  const created = before.keys.has(arn) ? undefined : await createdOf(kms, env, given)
  if (created !== undefined && E.isLeft(created)) return created
  return change(kms, (state) => {
    const missing = aliases.filter((name) => !state.aliases.has(aliasArn(accountRegion, name)))
    const key = created === undefined || state.keys.has(arn) ? [] : [created.right]
    return decided([...key, ...missing.map((name) => aliasPointed(accountRegion, name, arn))], undefined)
  })
}
