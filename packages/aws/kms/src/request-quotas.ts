import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, type RateLimit, type Service, withRates, withRule } from '@hsmlab/aws-front'
import { OPERATION_RATES, STORE_RATE } from './request-rates.ts'
import type { KeyStores } from './stores/key-stores.ts'

/** The operations whose quota strict mode enforces. */
const LIMITED: ReadonlyArray<keyof typeof OPERATION_RATES> = [
  'CancelKeyDeletion',
  'CreateAlias',
  'CreateGrant',
  'CreateKey',
  'DeleteAlias',
  'DisableKey',
  'EnableKey',
  'PutKeyPolicy',
  'ScheduleKeyDeletion',
  'TagResource',
  'UntagResource',
  'UpdateAlias',
  'UpdateKeyDescription',
]
const RATES = Object.fromEntries(LIMITED.map((name) => [name, OPERATION_RATES[name]]))

const THROTTLED: AwsError = {
  code: 'ThrottlingException',
  message: 'You have exceeded the rate at which you may call KMS. Reduce the frequency of your calls.',
}

/** Throttles the operations that manage keys, aliases, tags and grants. */
export const withRequestQuotas = (service: Service, admits: RateLimit): Service =>
  withRates(service, admits, RATES, withRule('kms-request-rate', THROTTLED, 'Retry with backoff.'))

/** Throttles encryption and decryption in each key store. */
export const withStoreQuota = (stores: KeyStores, admits: RateLimit): KeyStores => {
  const limited =
    (use: KeyStores['seal']): KeyStores['seal'] =>
    async (key, associatedData, input) =>
      admits(key.backing?.storeId ?? '', STORE_RATE)
        ? use(key, associatedData, input)
        : E.left(withRule('key-store-rate', THROTTLED, 'Retry with backoff.'))
  return { ...stores, seal: limited(stores.seal), open: limited(stores.open) }
}
