import * as E from 'fp-ts/lib/Either.js'
import { type Gauge, KMS_NAMESPACE, type NewSamples, samplesOf, type SeriesId } from '@hsmlab/aws-cloudwatch'
import type { CallRecord } from '@hsmlab/aws-front'
import { itemsIn } from '@hsmlab/aws-kit'
import { firstExpiryOf, isCryptographic, type KmsKey, type KmsState } from '@hsmlab/aws-kms'

/**
 * The metrics of `AWS/KMS` ("Monitor KMS keys with Amazon CloudWatch", AWS KMS Developer Guide). They belong to the key owner's account.
 */
export interface KmsMetrics {
  readonly count: (call: CallRecord) => void
  /** The values that were counted since the previous call. */
  readonly occurred: () => ReadonlyArray<NewSamples>
  readonly gauges: () => ReadonlyArray<Gauge>
}

const idOf = (
  { account, region }: KmsKey,
  name: string,
  unit: string,
  dimensions: Readonly<Record<string, string>>,
): SeriesId => ({
  account,
  region,
  namespace: KMS_NAMESPACE,
  name,
  unit,
  dimensions: Object.entries(dimensions).map(([Name, Value]) => ({ Name, Value })),
})

const metricOf = (operation: string, isSuccess: boolean, keys: ReadonlyArray<KmsKey>): SeriesId | undefined => {
  const [key, destination = key] = keys
  if (key === undefined || destination === undefined) return undefined
  if (isSuccess) {
    const named =
      operation === 'ReEncrypt' ? { SourceKeyArn: key.arn, DestinationKeyArn: destination.arn } : { KeyArn: key.arn }
    return idOf(key, 'SuccessfulRequest', 'Count', { ...named, Operation: operation })
  }
  const stored = keys.find(({ backing }) => backing)
  if (stored?.backing === undefined) return undefined
  const dimensions = { CustomKeyStoreId: stored.backing.storeId, KmsOperation: operation, KeySpec: stored.spec }
  return idOf(stored, 'CloudHSMKeyStoreThrottle', 'Count', dimensions)
}

/** `now`: the Region's time in microseconds. */
export const kmsMetrics = (state: () => KmsState | undefined, now: () => number): KmsMetrics => {
  const counted = new Map<string, { readonly id: SeriesId | undefined; count: number }>()
  return {
    count: ({ service, operation = '', outcome, asks }) => {
      const isSuccess = E.isRight(outcome)
      if (service.model.serviceId !== 'KMS' || !isCryptographic(operation)) return
      if (!isSuccess && outcome.left.code !== 'ThrottlingException') return
      const name = `${operation} ${isSuccess} ${asks[0]?.resource} ${asks[1]?.resource}`
      const known = counted.get(name)
      if (known !== undefined) return void (known.count += 1)
      const keys = asks.flatMap(({ resource }) => state()?.keys.get(resource) ?? [])
      counted.set(name, { id: metricOf(operation, isSuccess, keys), count: 1 })
    },
    occurred: () => {
      const all = [...counted.values()].flatMap(({ id, count }) =>
        id ? [{ id, samples: samplesOf([[1, count]]) }] : [],
      )
      counted.clear()
      return all
    },
    gauges: () => {
      const kms = state()
      return (kms === undefined ? [] : itemsIn(kms.indexes.expiringKeys, '', kms.keys)).flatMap(
        (key): ReadonlyArray<Gauge> => {
          const expiresAt = firstExpiryOf(key)
          if (expiresAt === undefined) return []
          const value = Math.max(Math.floor((expiresAt - now()) / 1e6), 0)
          return [
            {
              of: [idOf(key, 'SecondsUntilKeyMaterialExpiration', 'Seconds', { KeyId: key.keyId })],
              value,
              kind: 'countdown',
            },
          ]
        },
      )
    },
  }
}
