import * as E from 'fp-ts/lib/Either.js'
import type { Cluster } from '@hsmlab/aws-cloudhsm/model'
import { type Outcome, refuse, refuseBecause, type Table } from '@hsmlab/aws-front'
import { present, smallListing } from '@hsmlab/aws-kit'
import type { CustomKeyStoresListEntry, Operations } from '@hsmlab/aws-kit/kms-model'
import { KEY_STORE_NEEDS } from '@hsmlab/domain'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { askAboutStores, askForServiceRole } from '../access/account-asks.ts'
import { change, type KmsDecision, decided, type Kms, settled } from '../kms.ts'
import { kmsPage } from '../page.ts'
import { invalid, limitExceeded, noSuchStore, refuseWithoutMessage } from '../refusals.ts'
import type { Input, Output, Row } from '../rows.ts'
import type { KmsEvent } from '../state/events.ts'
import type { ConnectionState, KeyStore, KmsState } from '../state/state.ts'
import { tooFewHsms } from './backing-key.ts'
import { activeZones, type CallAws, configurationFault, describeCluster } from './customer-cluster.ts'
import { sealPassword } from './store-sessions.ts'

/** Custom key stores per account and Region ("AWS KMS quotas"). */
const STORES_MAX = 10
const STORE_ID_BYTES = 9
const STORE_ID_DIGITS = 17
const PAGE = { usual: 100, most: 1000 }

export type StoreRowsEnv = Readonly<{
  callAws: CallAws
  /** Whether the certificate of a cluster chains to this trust anchor. */
  isIssuedBy: (clusterCertificate: string, trustAnchor: string) => boolean
}>

const inRegion =
  ({ account, region }: AccountRegion) =>
  (store: KeyStore): boolean =>
    store.account === account && store.region === region

const storesOf = (state: KmsState, accountRegion: AccountRegion): ReadonlyArray<KeyStore> =>
  [...state.stores.values()].filter(inRegion(accountRegion))

const findStore = (state: KmsState, accountRegion: AccountRegion, storeId: string): Outcome<KeyStore> => {
  const store = state.stores.get(storeId)
  return store !== undefined && inRegion(accountRegion)(store) ? E.right(store) : noSuchStore(storeId)
}

const wrongState = ({ storeId, connection }: KeyStore, wanted: string) =>
  refuse(
    'CustomKeyStoreInvalidStateException',
    `Custom key store ${storeId} is ${connection}. This operation needs one that is ${wanted}.`,
  )

const invalidConfiguration = (why: string) => refuse('CloudHsmClusterInvalidConfigurationException', why)

/**
 * Checks that the cluster exists, is active, and has the networks that KMS needs. It must have active HSMs in at least `hsmZones` zones.
 */
const usableCluster = async (
  { callAws }: StoreRowsEnv,
  accountRegion: AccountRegion,
  clusterId: string,
  hsmZones: number,
): Promise<Outcome<Cluster>> => {
  const found = await describeCluster(callAws, accountRegion, clusterId)
  if (E.isLeft(found)) return found
  const cluster = found.right
  if (cluster === undefined) {
    return refuseWithoutMessage('CloudHsmClusterNotFoundException', `AWS CloudHSM cluster ${clusterId} does not exist.`)
  }
  if (!['ACTIVE', 'DEGRADED', 'UPDATE_IN_PROGRESS'].includes(present(cluster.State))) {
    return refuseBecause(
      'CloudHsmClusterNotActiveException',
      'Cluster is not active.',
      `AWS CloudHSM cluster ${clusterId} is ${cluster.State}, not ACTIVE.`,
    )
  }
  const fault = await configurationFault(callAws, accountRegion, cluster)
  if (E.isLeft(fault)) return fault
  if (fault.right !== undefined) return invalidConfiguration(fault.right)
  return activeZones(cluster).size < hsmZones ? tooFewHsms : E.right(cluster)
}

const certificateOf = ({ Certificates }: Cluster): string => Certificates?.ClusterCertificate?.trim() ?? ''

/** A cluster can back only one key store. Clusters restored from the same backup have the same certificate. */
const isInUse = async (
  { callAws }: StoreRowsEnv,
  state: KmsState,
  accountRegion: AccountRegion,
  cluster: Cluster,
): Promise<boolean> => {
  const others = await Promise.all(
    storesOf(state, accountRegion).map(({ clusterId }) => describeCluster(callAws, accountRegion, clusterId)),
  )
  return others.some(
    (other) => E.isRight(other) && other.right !== undefined && certificateOf(other.right) === certificateOf(cluster),
  )
}

type CreateStoreRequest = Input<'CreateCustomKeyStore'>
type WholeStore = Readonly<{ name: string; clusterId: string; password: string; trustAnchor: string }>

const wholeStore = (input: CreateStoreRequest): Outcome<WholeStore> => {
  const { CustomKeyStoreName: name, CloudHsmClusterId: clusterId } = input
  const { KeyStorePassword: password, TrustAnchorCertificate: trustAnchor } = input
  if (clusterId === undefined || password === undefined || trustAnchor === undefined) {
    return invalid(
      'CloudHsmClusterId, KeyStorePassword and TrustAnchorCertificate are required for a custom key store of the type AWS_CLOUDHSM.',
    )
  }
  return E.right({ name, clusterId, password, trustAnchor })
}

const drawStoreId = ({ env }: Kms): string =>
  `cks-${env.random.bytes(STORE_ID_BYTES).toHex().slice(0, STORE_ID_DIGITS)}`

/** Compares pasted texts, ignoring line endings and surrounding white space. */
const sameText = (one: string, other: string): boolean =>
  one.replaceAll('\r\n', '\n').trim() === other.replaceAll('\r\n', '\n').trim()

/** `hsmZones`: the number of zones that must have an active HSM. */
export const createStore = async (
  kms: Kms,
  env: StoreRowsEnv,
  accountRegion: AccountRegion,
  input: CreateStoreRequest,
  hsmZones: number = KEY_STORE_NEEDS.zones,
): Promise<Outcome<Output<'CreateCustomKeyStore'>>> => {
  const whole = wholeStore(input)
  if (E.isLeft(whole)) return whole
  const { name, clusterId, password, trustAnchor } = whole.right
  const state = kms.log.state()
  const named = storesOf(state, accountRegion).find((store) => store.name === name)
  if (named !== undefined) {
    const isSame =
      named.connection === 'DISCONNECTED' && named.clusterId === clusterId && sameText(named.trustAnchor, trustAnchor)
    return isSame
      ? E.right({ CustomKeyStoreId: named.storeId })
      : refuse('CustomKeyStoreNameInUseException', `The name ${name} is in use by another custom key store.`)
  }
  const cluster = await usableCluster(env, accountRegion, clusterId, hsmZones)
  if (E.isLeft(cluster)) return cluster
  if (await isInUse(env, state, accountRegion, cluster.right)) {
    return refuse(
      'CloudHsmClusterInUseException',
      `AWS CloudHSM cluster ${clusterId}, or one that shares a backup history with it, is associated with a custom key store already.`,
    )
  }
  if (!env.isIssuedBy(certificateOf(cluster.right), trustAnchor)) {
    return refuse(
      'IncorrectTrustAnchorException',
      'The trust anchor certificate is not the one by which the cluster was initialized. Use customerCA.crt.',
    )
  }
  const storeId = drawStoreId(kms)
  return change(kms, (now) => {
    const own = storesOf(now, accountRegion)
    if (own.length >= STORES_MAX)
      return limitExceeded(`An account has at most ${STORES_MAX} custom key stores in a Region.`)
    if (own.some((store) => store.name === name || store.clusterId === clusterId)) {
      return refuse('CloudHsmClusterInUseException', `AWS CloudHSM cluster ${clusterId} was associated meanwhile.`)
    }
    const created: KmsEvent = {
      type: 'KeyStoreCreated',
      storeId,
      ...accountRegion,
      name,
      clusterId,
      trustAnchor,
      sealedPassword: sealPassword(kms, storeId, password),
    }
    return decided([created], { CustomKeyStoreId: storeId })
  })
}

/** Returns immediately. DescribeCustomKeyStores reports the progress. */
const connectStore = async (
  kms: Kms,
  env: StoreRowsEnv,
  accountRegion: AccountRegion,
  storeId: string,
): Promise<Outcome<Output<'ConnectCustomKeyStore'>>> => {
  const found = findStore(kms.log.state(), accountRegion, storeId)
  if (E.isLeft(found)) return found
  const { connection, clusterId } = found.right
  if (connection === 'FAILED' || connection === 'DISCONNECTING') {
    return wrongState(found.right, 'DISCONNECTED')
  }
  if (connection !== 'DISCONNECTED') return E.right({})
  const cluster = await usableCluster(env, accountRegion, clusterId, 0)
  // A deleted cluster is reported later, in ConnectionErrorCode.
  if (E.isLeft(cluster) && cluster.left.code !== 'CloudHsmClusterNotFoundException') return cluster
  const begun = await change(kms, (state): KmsDecision<boolean> => {
    const isFree = state.stores.get(storeId)?.connection === 'DISCONNECTED'
    return decided(isFree ? [{ type: 'KeyStoreConnecting', storeId }] : [], isFree)
  })
  if (E.isLeft(begun)) return begun
  if (begun.right) void kms.stores.connect(storeId)
  return E.right({})
}

const updateStore = async (
  kms: Kms,
  env: StoreRowsEnv,
  accountRegion: AccountRegion,
  input: Input<'UpdateCustomKeyStore'>,
): Promise<Outcome<Output<'UpdateCustomKeyStore'>>> => {
  const { CustomKeyStoreId: storeId, NewCustomKeyStoreName: name } = input
  const { KeyStorePassword: password, CloudHsmClusterId: clusterId } = input
  const found = findStore(kms.log.state(), accountRegion, storeId)
  if (E.isLeft(found)) return found
  const store = found.right
  const states: ReadonlyArray<ConnectionState> =
    password === undefined && clusterId === undefined ? ['CONNECTED', 'DISCONNECTED'] : ['DISCONNECTED']
  if (!states.includes(store.connection)) return wrongState(store, states.join(' or '))
  if (clusterId !== undefined && clusterId !== store.clusterId) {
    const cluster = await usableCluster(env, accountRegion, clusterId, KEY_STORE_NEEDS.zones)
    if (E.isLeft(cluster)) return cluster
    if (!env.isIssuedBy(certificateOf(cluster.right), store.trustAnchor)) {
      return refuse(
        'CloudHsmClusterNotRelatedException',
        `AWS CloudHSM cluster ${clusterId} does not have the cluster certificate of ${store.clusterId}. Make it from a backup of that cluster.`,
      )
    }
  }
  return change(kms, (state) => {
    const isTaken = storesOf(state, accountRegion).some((one) => one.name === name && one.storeId !== storeId)
    if (isTaken)
      return refuse('CustomKeyStoreNameInUseException', `The name ${name} is in use by another custom key store.`)
    const events: ReadonlyArray<KmsEvent> = [
      ...(name === undefined ? [] : [{ type: 'KeyStoreRenamed', storeId, name } as const]),
      ...(clusterId === undefined ? [] : [{ type: 'KeyStoreMoved', storeId, clusterId } as const]),
      ...(password === undefined
        ? []
        : [
            {
              type: 'KeyStorePasswordGiven',
              storeId,
              sealedPassword: sealPassword(kms, storeId, password),
            } as const,
          ]),
    ]
    return decided(events, {})
  })
}

const deleteStore = (
  state: KmsState,
  accountRegion: AccountRegion,
  storeId: string,
): KmsDecision<Output<'DeleteCustomKeyStore'>> => {
  const found = findStore(state, accountRegion, storeId)
  if (E.isLeft(found)) return found
  if (found.right.connection !== 'DISCONNECTED') return wrongState(found.right, 'DISCONNECTED')
  return state.indexes.keysByStore.has(storeId)
    ? refuse(
        'CustomKeyStoreHasCMKsException',
        `Custom key store ${storeId} contains KMS keys. Schedule their deletion, and wait until they are deleted.`,
      )
    : decided([{ type: 'KeyStoreDeleted', storeId }], {})
}

const entryOf = (store: KeyStore): CustomKeyStoresListEntry => ({
  CustomKeyStoreId: store.storeId,
  CustomKeyStoreName: store.name,
  CloudHsmClusterId: store.clusterId,
  TrustAnchorCertificate: store.trustAnchor,
  ConnectionState: store.connection,
  ConnectionErrorCode: store.connection === 'FAILED' ? store.errorCode : undefined,
  CreationDate: store.createdAt,
  CustomKeyStoreType: 'AWS_CLOUDHSM',
})

const describeStores = (kms: Kms): Row<'DescribeCustomKeyStores'> => ({
  asks: (_, call) => [askAboutStores('DescribeCustomKeyStores', call)],
  run: (input, { caller }) => {
    const { CustomKeyStoreId: storeId, CustomKeyStoreName: name } = input
    if (storeId !== undefined && name !== undefined) {
      return refuseWithoutMessage(
        'ValidationException',
        'Specify either CustomKeyStoreId or CustomKeyStoreName, not both.',
      )
    }
    const own = storesOf(kms.log.state(), caller.accountRegion)
    const wanted = storeId ?? name
    const chosen = wanted === undefined ? own : own.filter((store) => wanted === (name ? store.name : store.storeId))
    if (wanted !== undefined && chosen.length === 0) return noSuchStore(wanted)
    const page = kmsPage(
      'stores',
      smallListing(chosen, ({ storeId }) => storeId),
      input,
      PAGE,
    )
    if (E.isLeft(page)) return page
    const { items, ...more } = page.right
    return settled(kms, E.right({ CustomKeyStores: items.map(entryOf), ...more }))
  },
})

export const storeRows = (kms: Kms, env: StoreRowsEnv): Table<Operations> => ({
  CreateCustomKeyStore: {
    hides: ['KeyStorePassword'],
    asks: (_, call) => [
      askAboutStores('CreateCustomKeyStore', call),
      { action: 'cloudhsm:DescribeClusters', resource: '*', calledVia: 'kms.amazonaws.com' },
      askForServiceRole(call, 'cks.kms.amazonaws.com'),
    ],
    about: ({ CloudHsmClusterId: clusterId }, output) => ({ clusterId, keyStore: output?.CustomKeyStoreId }),
    run: (input, { caller }) => createStore(kms, env, caller.accountRegion, input),
  },
  ConnectCustomKeyStore: {
    asks: (_, call) => [askAboutStores('ConnectCustomKeyStore', call)],
    about: ({ CustomKeyStoreId: keyStore }) => ({ keyStore }),
    run: ({ CustomKeyStoreId: storeId }, { caller }) => connectStore(kms, env, caller.accountRegion, storeId),
  },
  DisconnectCustomKeyStore: {
    asks: (_, call) => [askAboutStores('DisconnectCustomKeyStore', call)],
    about: ({ CustomKeyStoreId: keyStore }) => ({ keyStore }),
    run: async ({ CustomKeyStoreId: storeId }, { caller }) => {
      const begun = await change(kms, (state) => {
        const found = findStore(state, caller.accountRegion, storeId)
        if (E.isLeft(found)) return found
        const isOn = found.right.connection !== 'DISCONNECTED' && found.right.connection !== 'DISCONNECTING'
        return isOn
          ? decided([{ type: 'KeyStoreDisconnecting', storeId }], {})
          : wrongState(found.right, 'CONNECTED or FAILED')
      })
      if (E.isRight(begun)) void kms.stores.disconnect(storeId)
      return begun
    },
  },
  UpdateCustomKeyStore: {
    asks: (_, call) => [askAboutStores('UpdateCustomKeyStore', call)],
    hides: ['KeyStorePassword'],
    about: ({ CustomKeyStoreId: keyStore }) => ({ keyStore }),
    run: (input, { caller }) => updateStore(kms, env, caller.accountRegion, input),
  },
  DeleteCustomKeyStore: {
    asks: (_, call) => [askAboutStores('DeleteCustomKeyStore', call)],
    about: ({ CustomKeyStoreId: keyStore }) => ({ keyStore }),
    run: ({ CustomKeyStoreId: storeId }, { caller }) =>
      change(kms, (state) => deleteStore(state, caller.accountRegion, storeId)),
  },
  DescribeCustomKeyStores: describeStores(kms),
})
