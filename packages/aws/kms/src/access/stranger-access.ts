/**
 * Describes every call that a stranger can make on a key, for `searchAccess`. A stranger has an account that the policy does not name, and
 * is outside the networks that it names. The stranger chooses the rest: its names and tags, the parameters, and a service to call through.
 */

import { type Identity, identityArn, principalValues, requestValues } from '@hsmlab/aws-front'
import {
  type AccessSearch,
  type Choice,
  type ConditionKey,
  type ConditionValues,
  KEYS_WITH_VALUE,
  keysIn,
  partitionOf,
  publicAddresses,
  type ResourcePolicy,
  type Sampler,
  searchAccess,
} from '@hsmlab/policy'
import { algorithmsOf, factsOf, KEY_SPECS } from '../state/specs.ts'
import type { KmsKey } from '../state/state.ts'
import { possibleFor } from './grant-operations.ts'
import { contextValues, keyValues, viaService } from './key-values.ts'
import { atItsWidest, ownIdentifiers, unknownKeysOf } from './unknown-conditions.ts'

const NAME = /[\w+=,.@-]/
const TAG = /[\p{L}\p{Z}\p{N}_.:/=+@-]/u
const CALLER_KEYS = KEYS_WITH_VALUE.filter((key) => /^aws:(?:Principal(?!Tag|Account)|user[in]|Multi|Token)/.test(key))
const ROUTE_KEYS = KEYS_WITH_VALUE.filter((key) => /Via|GrantIsForAWSResource/.test(key))
const FREE_KEY = /^aws:(?:PrincipalTag\/|(?:UserAgent|Referer|SourceIdentity)$)/i
const CONTEXT_KEY = 'kms:EncryptionContext:'

const oneOf = (key: ConditionKey, values: ReadonlyArray<ConditionValues[ConditionKey]>): Choice => ({
  keys: [key],
  options: () => values.map((value) => ({ [key]: value })),
})

const anyText = (key: string, absent: ReadonlyArray<ConditionValues> = [{}]): Choice => ({
  keys: [key],
  options: ({ patternsOf, textsFor }) => [
    ...absent,
    ...textsFor(patternsOf(key), /^aws:PrincipalTag/i.test(key) ? { letters: TAG } : {}).map((text) => ({
      [key]: text,
    })),
  ],
})

/** `named` are the accounts with which the key is shared on purpose, and its owner. */
const anyAccount = (named: ReadonlyArray<string>): Choice => ({
  keys: ['kms:CallerAccount', 'aws:PrincipalAccount', ...CALLER_KEYS],
  options: ({ patternsOf, textsFor }) => {
    const patterns = [
      ...['kms:CallerAccount', 'aws:PrincipalAccount', 'aws:userid'].flatMap(patternsOf),
      ...patternsOf('aws:PrincipalArn').flatMap((arn) => arn.split(':')[4] ?? []),
    ]
    return textsFor([...new Set([...named, ...patterns])], { letters: /\d/, length: 12 })
      .filter((account) => !named.includes(account))
      .map((account) => ({ 'kms:CallerAccount': account, 'aws:PrincipalAccount': account }))
  },
})

/** The root user, and users, roles and federated users of any name, each with its `aws:PrincipalArn` and `aws:userid`. */
const callersOf = ({ context, patternsOf, textsFor }: Sampler, partition: string) => {
  const account = context.get('aws:principalaccount')?.[0] ?? ''
  const [arns, ids] = [patternsOf('aws:PrincipalArn'), patternsOf('aws:userid')]
  const named = (kind: Identity['kind'], prefix: string, more: ReadonlyArray<string>, idOf: (name: string) => string) =>
    textsFor([...arns, ...more.map((name) => prefix + name)], { prefix, letters: /[\w+=,.@/-]/ }).map((path) => {
      const name = path.slice(path.lastIndexOf('/') + 1)
      return { identity: { account, kind, name }, arn: prefix + path, id: idOf(name) }
    })
  const [iam, root] = [`arn:${partition}:iam::${account}:`, { account, kind: 'root', name: 'root' } as const]
  // IAM assigns the unique ids, so a stranger cannot choose them. One id of the right form stands for all.
  const [userId, roleId] = [`AIDA${account}00000`, `AROA${account}00000:`]
  return [
    { identity: root, arn: identityArn(root, partition), id: account },
    ...named('user', `${iam}user/`, patternsOf('aws:username'), () => userId),
    ...textsFor(ids, { prefix: roleId, letters: NAME }).flatMap((session) =>
      named('role', `${iam}role/`, [], () => roleId + session),
    ),
    ...named('federated', `arn:${partition}:sts::${account}:federated-user/`, [], (name) => `${account}:${name}`),
  ]
}

/** A choice, and the operations that offer it. */
type OperationChoice = readonly [operations: RegExp, Choice]

/** The parameters that a caller chooses, except for the encryption context. */
const parametersOf = (key: KmsKey, aliases: ReadonlyArray<string>): ReadonlyArray<OperationChoice> => {
  const algorithms = algorithmsOf(key.spec, key.usage)
  const [operations, specs] = [possibleFor(key), Object.keys(KEY_SPECS).filter((spec) => !/^(?:SYM|HMAC)/.test(spec))]
  return [
    [/^(?!.*Grant|GetKeyRotationStatus)/, oneOf('kms:RequestAlias', [undefined, ...aliases])],
    [/crypt|DataKey/, oneOf('kms:EncryptionAlgorithm', algorithms.EncryptionAlgorithms ?? [])],
    [/^ReEncrypt/, oneOf('kms:ReEncryptOnSameKey', [false, true])],
    [/DataKeyPair/, oneOf('kms:DataKeyPairSpec', specs)],
    [/^(?:Sign|Verify)$/, oneOf('kms:SigningAlgorithm', algorithms.SigningAlgorithms ?? [])],
    [/^(?:Sign|Verify)$/, oneOf('kms:MessageType', ['RAW', 'DIGEST', 'EXTERNAL_MU', 'PRE_HASH'])],
    [/Mac$/, oneOf('kms:MacAlgorithm', algorithms.MacAlgorithms ?? [])],
    [/^Derive/, oneOf('kms:KeyAgreementAlgorithm', algorithms.KeyAgreementAlgorithms ?? [])],
    [/^CreateGrant/, oneOf('kms:GrantOperations', [...operations, operations])],
    [
      /^CreateGrant/,
      oneOf('kms:GrantConstraintType', [undefined, 'EncryptionContextEquals', 'EncryptionContextSubset']),
    ],
    [/^CreateGrant/, anyText('kms:GranteePrincipal', [])],
    [/^CreateGrant/, anyText('kms:RetiringPrincipal')],
  ]
}

/** One choice for each name that a condition key has, and one for the names that only `kms:EncryptionContextKeys` tests. */
const contextChoices = (keys: ReadonlyArray<string>): ReadonlyArray<Choice> => {
  const list = 'kms:EncryptionContextKeys'
  const names = keys.flatMap((key) => (/^kms:EncryptionContext:/i.test(key) ? key.slice(CONTEXT_KEY.length) : []))
  const ofName = (name: string): Choice => ({
    keys: [CONTEXT_KEY + name, list],
    options: ({ patternsOf, textsFor }) => [
      {},
      ...textsFor(patternsOf(CONTEXT_KEY + name)).map((value) => contextValues({ [name]: value })),
    ],
  })
  const others: Choice = {
    keys: [list],
    options: ({ patternsOf, textsFor }) => {
      const free = textsFor([...names, ...patternsOf(list)]).filter((name) => !names.includes(name))
      const subsets = free.flatMap((name, index) => [[name], free.slice(index), free.toSpliced(index, 1)])
      return [{}, ...subsets.map((subset) => ({ [list]: subset }))]
    },
  }
  return [...names.map(ofName), others]
}

const searchPolicy = (
  key: KmsKey,
  policy: ResourcePolicy,
  aliases: ReadonlyArray<string>,
  nowMicros: number,
  more: ReadonlyArray<Choice> = [],
): AccessSearch => {
  const { arn: resource, account, region, tags: resourceTags } = key
  const isForAll = policy.some(
    ({ principals }) => principals.isExcluded || principals.names.some(({ id }) => id === '*'),
  )
  if (!isForAll) return { statements: [], isComplete: true }
  const keys = [...new Set(policy.flatMap(keysIn))]
  const named = [account, ...(JSON.stringify(policy).match(/\d{12}/g) ?? [])]
  const [occasion, ask] = [
    { nowMicros, userAgent: undefined },
    { action: 'kms:*', resource, resourceTags },
  ]
  const isSymmetric = factsOf(key.spec).kind === 'symmetric'

  const anyCaller: Choice = {
    keys: CALLER_KEYS,
    options: (sampler) =>
      callersOf(sampler, partitionOf(region)).flatMap(({ identity, arn, id }) => {
        const sessions = [false, true].map((hasMfa) => ({ issuedAtMicros: nowMicros, hasMfa }))
        const isTemporary = identity.kind === 'role' || identity.kind === 'federated'
        return [...(isTemporary ? [] : [undefined]), ...sessions].map((session) => {
          const holder = { identity, policies: {}, session, isTemporary: session !== undefined, userId: () => id }
          return principalValues(holder, arn, occasion, ask)
        })
      }),
  }
  const anyAddress: Choice = {
    keys: ['aws:SourceIp'],
    options: ({ patternsOf }) => publicAddresses(patternsOf('aws:SourceIp')).map((ip) => ({ 'aws:SourceIp': ip })),
  }
  /** AWS services use only symmetric keys. */
  const anyRoute = (isOfGrants: boolean): Choice => ({
    keys: ROUTE_KEYS,
    options: ({ patternsOf, textsFor }) => {
      const [letters, all] = [/[a-z\d-]/, ROUTE_KEYS.flatMap(patternsOf)]
      const names = [`.${region}.amazonaws.com`, '.amazonaws.com'].flatMap((suffix) =>
        textsFor(all, { letters, suffix }),
      )
      return [undefined, ...(isSymmetric ? names : []).map((name) => `${name}.amazonaws.com`)].map((via) => ({
        ...requestValues(key, occasion, { ...ask, ...(via !== undefined && { calledVia: via }) }),
        'kms:ViaService': via && viaService(via, region),
        'kms:GrantIsForAWSResource': isOfGrants ? via !== undefined : undefined,
      }))
    },
  })

  const free = keys.flatMap((each) => (FREE_KEY.test(each) ? anyText(each) : []))
  const table: ReadonlyArray<OperationChoice> = [
    ...[anyAccount(named), anyCaller, anyAddress, ...free, ...more].map((choice) => [/./, choice] as const),
    [/Grant/, anyRoute(true)],
    [/^(?!.*Grant)/, anyRoute(false)],
    ...parametersOf(key, aliases),
    ...(isSymmetric ? contextChoices(keys) : []).map((choice) => [/crypt|DataKey|CreateGrant/, choice] as const),
  ]
  const choicesOf = (operation: string) => table.flatMap(([pattern, choice]) => (pattern.test(operation) ? choice : []))
  // KMS refuses all other operations across accounts. RetireGrant ignores the key policy.
  const operations = [...possibleFor(key), 'GetKeyRotationStatus', 'ListGrants', 'RevokeGrant'].filter(
    (name) => name !== 'RetireGrant',
  )
  return searchAccess(policy, {
    // This account matches no name in a Principal element. Conditions see the account that `anyAccount` chooses.
    principal: { account: 'stranger', arn: `arn:${partitionOf(region)}:iam::stranger:root` },
    resource,
    owner: account,
    values: { ...requestValues(key, occasion, ask), ...keyValues(key), 'kms:ResourceAliases': aliases },
    choicesByAction: new Map(operations.toSorted().map((name) => [`kms:${name}`, choicesOf(name)])),
  })
}

/** `unknownKeys`: no statement was found, but one may be open on AWS, depending on these condition keys. */
export type StrangerAccess = AccessSearch & Readonly<{ unknownKeys: ReadonlyArray<string> }>

/** The statements of the key's `policy` through which a stranger can call it, whatever the state of the key. `nowMicros` is Unix time on the machine's clock. */
export const strangerAccess = (
  key: KmsKey,
  policy: ResourcePolicy,
  aliases: ReadonlyArray<string>,
  nowMicros: number,
): StrangerAccess => {
  const found = { ...searchPolicy(key, policy, aliases, nowMicros), unknownKeys: [] }
  const identifiers = ownIdentifiers(policy)
  const unknown = [...new Set(policy.flatMap(unknownKeysOf))]
  const unknownKeys = unknown.length > 0 ? unknown : identifiers.flatMap(({ keys }) => keys)
  if (found.statements.length > 0 || unknownKeys.length === 0) return found
  const widest = searchPolicy(key, policy.map(atItsWidest), aliases, nowMicros, identifiers)
  return widest.isComplete && widest.statements.length === 0 ? found : { ...found, unknownKeys }
}
