import type { EndedCall, ServiceEvent, TrailObject, TrailRules, TrailView } from '@hsmlab/aws-front'
import { parseArn } from '@hsmlab/policy'
import type { Kms } from './kms.ts'
import type { KeyStore, KmsKey, KmsState } from './state/state.ts'

/** The contents of CloudTrail records for each KMS operation ("Logging AWS KMS API calls with AWS CloudTrail"). */

type Rule = (view: TrailView, call: EndedCall) => TrailView
type Json = TrailObject[string]

const SYMMETRIC = 'SYMMETRIC_DEFAULT'
const KEY = 'AWS::KMS::Key'

/** Cryptographic operations are read-only events. */
const READS = new Set([
  'Decapsulate',
  'Decrypt',
  'DeriveSharedSecret',
  'Encapsulate',
  'Encrypt',
  'GenerateDataKey',
  'GenerateDataKeyPair',
  'GenerateDataKeyPairWithoutPlaintext',
  'GenerateDataKeyWithoutPlaintext',
  'GenerateMac',
  'GenerateRandom',
  'ReEncrypt',
  'Sign',
])

const parameters =
  (change: (members: TrailObject) => TrailObject): Rule =>
  (view) => {
    const { requestParameters: before } = view
    const requestParameters = change(before ?? {})
    if (requestParameters === before) return view
    return { ...view, requestParameters: Object.keys(requestParameters).length === 0 ? null : requestParameters }
  }

/** Removes members. Returns the same object if it has none of them. */
const without = (members: TrailObject, ...names: ReadonlyArray<string>): TrailObject =>
  names.some((name) => name in members)
    ? Object.fromEntries(Object.entries(members).filter(([name]) => !names.includes(name)))
    : members

const withDefaults = (defaults: TrailObject): Rule => parameters((members) => Object.assign({}, defaults, members))

const all =
  (...rules: ReadonlyArray<Rule>): Rule =>
  (view, call) =>
    rules.reduce((changed, rule) => rule(changed, call), view)

const additional = (view: TrailView, data: TrailObject | undefined): TrailView =>
  data === undefined ? view : { ...view, additionalEventData: data }

/** Where AWS's records have a member with JSON, they have it as a string. */
const backing = ({ backingId }: NonNullable<KmsKey['backing']>) => ({ backingKeyId: backingId })

const rulesIn = (state: () => KmsState): Readonly<Record<string, Rule>> => {
  const keyOf = ({ asks }: EndedCall): KmsKey | undefined => state().keys.get(asks[0]?.resource ?? '')

  /** Adds the key store or the key material that the call used. */
  const use: Rule = (view, call) => {
    const key = keyOf(call)
    if (key?.backing !== undefined) return additional(view, { customKeyStoreId: key.backing.storeId })
    const used = call.output?.['KeyMaterialId'] ?? key?.materials.at(-1)?.materialId
    return call.output === undefined || typeof used !== 'string' ? view : additional(view, { keyMaterialId: used })
  }
  const noTokens = parameters((members) => without(members, 'grantTokens'))
  const crypto = all(noTokens, use)
  const encryption = all(withDefaults({ encryptionAlgorithm: SYMMETRIC }), crypto)

  const createKey: Rule = (view, { output }) => {
    const arn = (output?.['KeyMetadata'] as Readonly<{ Arn?: string }> | undefined)?.Arn
    const key = arn === undefined ? undefined : state().keys.get(arn)
    const asked = view.requestParameters ?? {}
    const keySpec: Json = asked['keySpec'] ?? asked['customerMasterKeySpec'] ?? SYMMETRIC
    const requestParameters = {
      keyUsage: 'ENCRYPT_DECRYPT',
      origin: 'AWS_KMS',
      description: '',
      bypassPolicyLockoutSafetyCheck: false,
      ...asked,
      keySpec,
      customerMasterKeySpec: keySpec,
    }
    const adjusted = { ...view, requestParameters }
    if (arn === undefined) return adjusted
    return additional(
      { ...adjusted, resources: [{ accountId: parseArn(arn)?.account ?? '', type: KEY, ARN: arn }] },
      key?.backing && { backingKey: JSON.stringify(backing(key.backing)) },
    )
  }
  const scheduleDeletion: Rule = (view, call) => {
    const stored = keyOf(call)?.backing
    return additional(
      view,
      stored && {
        customKeyStoreId: stored.storeId,
        clusterId: stored.clusterId,
        backingKeys: JSON.stringify([backing(stored)]),
      },
    )
  }
  /** The permissions of the call cover the alias, its old target key and its new target key. */
  const alias: Rule = (view) => {
    const [own, ...keys] = view.resources ?? []
    const key = keys.at(-1)
    return { ...view, resources: [...(key ? [key] : []), ...(own ? [own] : [])] }
  }
  const store: Rule = (view, { noted }) => {
    const { name, clusterId } = (noted ?? {}) as Partial<KeyStore>
    return additional(
      { ...view, responseElements: null },
      name === undefined || clusterId === undefined ? undefined : { customKeyStoreName: name, clusterId },
    )
  }
  const storeParameters = parameters(({ cloudHsmClusterId: clusterId, ...members }) => ({
    ...without(members, 'trustAnchorCertificate', 'customKeyStoreType'),
    ...(clusterId === undefined ? {} : { clusterId }),
  }))

  return {
    Encrypt: encryption,
    Decrypt: encryption,
    ReEncrypt: all(
      withDefaults({ sourceEncryptionAlgorithm: SYMMETRIC, destinationEncryptionAlgorithm: SYMMETRIC }),
      noTokens,
    ),
    GenerateDataKey: crypto,
    GenerateDataKeyWithoutPlaintext: crypto,
    GenerateDataKeyPair: crypto,
    GenerateDataKeyPairWithoutPlaintext: crypto,
    GenerateMac: crypto,
    VerifyMac: crypto,
    Sign: crypto,
    Verify: crypto,
    DeriveSharedSecret: crypto,
    Encapsulate: crypto,
    Decapsulate: crypto,
    GetPublicKey: noTokens,
    DescribeKey: noTokens,
    GenerateRandom: parameters((members) => without(members, 'numberOfBytes')),
    CreateKey: createKey,
    ScheduleKeyDeletion: scheduleDeletion,
    CreateGrant: all(noTokens, (view) => ({
      ...view,
      responseElements: view.responseElements && without(view.responseElements, 'grantToken'),
    })),
    RetireGrant: (view, { input }) => {
      const { GrantId: grantId } = input
      const adjusted = { ...view, requestParameters: null, responseElements: null }
      return typeof grantId === 'string' ? additional(adjusted, { grantId }) : adjusted
    },
    CreateAlias: alias,
    UpdateAlias: alias,
    DeleteAlias: alias,
    CreateCustomKeyStore: storeParameters,
    UpdateCustomKeyStore: all(storeParameters, store),
    ConnectCustomKeyStore: store,
    DisconnectCustomKeyStore: store,
    DeleteCustomKeyStore: store,
  }
}

const STORE_CHANGES = ['Connect', 'Delete', 'Disconnect', 'Update'].map((verb) => `${verb}CustomKeyStore`)

export const kmsTrail = ({ log }: Pick<Kms, 'log'>): TrailRules => {
  const storeOf = ({ CustomKeyStoreId: id }: Readonly<Record<string, unknown>>) =>
    log.state().stores.get(typeof id === 'string' ? id : '')
  return {
    reads: READS,
    typeOf: (arn) => (/:(key|alias)\//.test(arn) ? KEY : undefined),
    notes: Object.fromEntries(STORE_CHANGES.map((name) => [name, storeOf])),
    shows: rulesIn(log.state),
  }
}

/** The service event for the deletion of a key at the end of its waiting period. */
export const deletionEvent = ({ arn, account, region, backing: stored }: KmsKey, isRemoved: boolean): ServiceEvent => ({
  accountRegion: { account, region },
  source: 'kms.amazonaws.com',
  name: 'DeleteKey',
  responseElements: { keyId: arn },
  ...(stored === undefined
    ? {}
    : {
        additionalEventData: {
          customKeyStoreId: stored.storeId,
          clusterId: stored.clusterId,
          backingKeys: JSON.stringify([backing(stored)]),
          backingKeysDeletionStatus: JSON.stringify([
            { ...backing(stored), deletionStatus: isRemoved ? 'SUCCESS' : 'FAILURE' },
          ]),
        },
      }),
  resources: [{ accountId: account, type: KEY, ARN: arn }],
})
