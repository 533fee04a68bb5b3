import * as E from 'fp-ts/lib/Either.js'
import { awsError, causedBy, explained, type Refusal } from '@hsmlab/aws-front'
import { awsCommand } from '@hsmlab/base'
import type { ConnectionErrorCode } from '../state/events.ts'
import type { KeyStore } from '../state/state.ts'

type Explanation = readonly [cause: string, fix: string]

const storeCommand = ({ storeId, region }: KeyStore, verb: string, option = ''): string =>
  awsCommand(`kms ${verb}-custom-key-store --custom-key-store-id ${storeId}${option} --region ${region}`)

/** The meaning of each code ("Troubleshooting a custom key store"), and the steps between the disconnect and the connect. */
const failuresOf = (store: KeyStore): Readonly<Record<ConnectionErrorCode, ReadonlyArray<string>>> => {
  const { clusterId, region } = store
  const password = (verb: string): ReadonlyArray<string> => [
    `As an admin, with a new PASSWORD: cloudhsm-cli user ${verb} --username kmsuser --role crypto-user --password PASSWORD --cluster-id ${clusterId}`,
    `Give it to KMS: ${storeCommand(store, 'update', ' --key-store-password PASSWORD')}`,
  ]
  const createHsm = awsCommand(
    `cloudhsmv2 create-hsm --cluster-id ${clusterId} --availability-zone ZONE --region ${region}`,
  )
  const move = `Move it to a cluster from a backup of ${clusterId}: ${storeCommand(store, 'update', ' --cloud-hsm-cluster-id ID')}`
  const outage = 'End the outage that this command names: hsmlab status'
  return {
    CLUSTER_NOT_FOUND: [`${clusterId} does not exist`, move],
    INSUFFICIENT_CLOUDHSM_HSMS: [`${clusterId} had no active HSM`, `If it still has none, add one: ${createHsm}`],
    INSUFFICIENT_FREE_ADDRESSES_IN_SUBNET: [`a subnet of ${clusterId} is full`, 'Delete a network interface there.'],
    INTERNAL_ERROR: ['KMS could not call CloudHSM or EC2, or could not write its log', outage],
    INVALID_CREDENTIALS: [`kmsuser has another password in ${clusterId}, or MFA`, ...password('change-password')],
    NETWORK_ERRORS: [`KMS could not reach the HSMs of ${clusterId}`, outage],
    SUBNET_NOT_FOUND: [`a subnet of ${clusterId} was deleted`, move],
    USER_LOCKED_OUT: [`kmsuser is locked out of ${clusterId}`, ...password('change-password')],
    USER_LOGGED_IN: [`another client is logged in to ${clusterId} as kmsuser`, 'Log that client out.'],
    USER_NOT_FOUND: [`an HSM of ${clusterId} lacks the crypto user kmsuser`, ...password('create')],
  }
}

/** A fix has one line, so its steps have numbers. */
const reconnect = (store: KeyStore, steps: ReadonlyArray<string>): string =>
  [
    `Disconnect the key store: ${storeCommand(store, 'disconnect')}`,
    ...steps,
    `Connect it: ${storeCommand(store, 'connect')}`,
  ]
    .map((step, index) => `(${index + 1}) ${step}`)
    .join(' ')

const explain = (store: KeyStore): Explanation => {
  const { storeId, clusterId, connection, errorCode = 'INTERNAL_ERROR' } = store
  const state = `The key store ${storeId} is ${connection}`
  switch (connection) {
    case 'CONNECTED':
      return [
        `${state}, but ${clusterId} does not have the backing key. It was deleted, or the cluster is from an older backup.`,
        reconnect(store, ['Restore the backing key. To find a backup: hsmlab backup list']),
      ]
    case 'CONNECTING':
      return [`${state}.`, 'Wait until it is CONNECTED.']
    case 'DISCONNECTING':
    case 'DISCONNECTED':
      return [`${state}.`, `Connect it: ${storeCommand(store, 'connect')}`]
    case 'FAILED': {
      const [meaning, ...steps] = failuresOf(store)[errorCode]
      return [`${state} with ${errorCode}: ${meaning}.`, reconnect(store, steps)]
    }
  }
}

const FAILED_COMPONENTS: Readonly<Partial<Record<ConnectionErrorCode, 'hsm' | 'controller'>>> = {
  INSUFFICIENT_CLOUDHSM_HSMS: 'hsm',
  INTERNAL_ERROR: 'controller',
  NETWORK_ERRORS: 'hsm',
}

/** The component whose outage has disconnected the store, if any. */
export const failedComponentOf = (store: KeyStore | undefined): 'hsm' | 'controller' | undefined =>
  store?.connection === 'FAILED' ? FAILED_COMPONENTS[store.errorCode ?? 'INTERNAL_ERROR'] : undefined

const refusedFor = (code: string, message: string, store: KeyStore | undefined): Refusal => {
  const [cause, fix] = store === undefined ? ['The key store does not exist.'] : explain(store)
  const error = explained(awsError(code, message), `${message} ${cause}`, fix)
  const component = failedComponentOf(store)
  return E.left(component === undefined ? error : causedBy(component, error))
}

/** Refuses a key that is `Unavailable`. In a connected store, its backing key is lost. */
export const unavailable = (arn: string, store: KeyStore | undefined): Refusal =>
  refusedFor('KMSInvalidStateException', `${arn} is unavailable.`, store)

export const notConnected = (store: KeyStore): Refusal =>
  refusedFor('CustomKeyStoreInvalidStateException', `Custom key store ${store.storeId} is not connected.`, store)

type KeyStoreStatus = Pick<KeyStore, 'storeId' | 'clusterId' | 'connection'> &
  Readonly<{ problem?: Readonly<{ text: string; fix: string }> }>

/** Describes a store for `hsmlab status`. The first call with the ready-made key waits while its store is set up, and does not fail. */
export const keyStoreStatus = (store: KeyStore): KeyStoreStatus => {
  const { storeId, clusterId, connection, isBeingSetUp = false } = store
  if (connection === 'CONNECTED' || (isBeingSetUp && connection !== 'FAILED')) return { storeId, clusterId, connection }
  const [text, fix] = explain(store)
  return { storeId, clusterId, connection, problem: { text, fix } }
}
