import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, type RateLimit, type Service, withRates } from '@hsmlab/aws-front'
import type { Name } from './rows.ts'
import type { KeyStores } from './stores/key-stores.ts'

/** Default quotas per account and Region, in requests per second ("Request quotas", AWS KMS Developer Guide). */
const RATES: Readonly<Partial<Record<Name, number>>> = {
  CancelKeyDeletion: 5,
  CreateAlias: 5,
  CreateGrant: 50,
  CreateKey: 5,
  DeleteAlias: 15,
  DisableKey: 5,
  EnableKey: 5,
  PutKeyPolicy: 15,
  ScheduleKeyDeletion: 15,
  TagResource: 10,
  UntagResource: 5,
  UpdateAlias: 5,
  UpdateKeyDescription: 5,
}
/** Requests per second, shared by all keys of a key store. */
const STORE_RATE = 1800

const THROTTLED: AwsError = {
  code: 'ThrottlingException',
  message: 'You have exceeded the rate at which you may call KMS. Reduce the frequency of your calls.',
}

/** Throttles the operations that manage keys, aliases, tags and grants. */
export const withRequestQuotas = (service: Service, admits: RateLimit): Service =>
  withRates(service, admits, RATES, THROTTLED)

/** Throttles encryption and decryption in each key store. */
export const withStoreQuota = (stores: KeyStores, admits: RateLimit): KeyStores => {
  const limited =
    (use: KeyStores['seal']): KeyStores['seal'] =>
    async (key, associatedData, input) =>
      admits(key.backing?.storeId ?? '', STORE_RATE) ? use(key, associatedData, input) : E.left(THROTTLED)
  return { ...stores, seal: limited(stores.seal), open: limited(stores.open) }
}
