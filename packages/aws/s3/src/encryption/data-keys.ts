import * as E from 'fp-ts/lib/Either.js'
import {
  type AwsError,
  awsError,
  type Call,
  type CallService,
  identityArn,
  type Outcome,
  refuse,
} from '@hsmlab/aws-front'
import { kmsClient, present } from '@hsmlab/aws-kit'
import { type Base64, fromBase64, toBase64, utf8Bytes } from '@hsmlab/base'
import type { Primitives } from '@hsmlab/crypto'
import type { HasClock, HasCryptoEngine, HasRandom } from '@hsmlab/ports'
import { bucketArn } from '../buckets/find-bucket.ts'
import type { Seal } from '../state/events.ts'
import { type CustomerKey, isProven, proofOf } from './customer-key.ts'
import type { EncryptionChoice } from './requested.ts'

const S3 = 's3.amazonaws.com'
/** S3 uses a bucket's key "for a limited time" (Amazon S3 User Guide). */
const BUCKET_KEY_MILLIS = 300_000
const BUCKET_KEYS_MAX = 1000

/** The data keys of an object's files, and the stored information for recovering them. */
export type ObjectKeys = Readonly<{ dataKeys: ReadonlyArray<Uint8Array>; seal?: Seal }>
type ObjectAddress = Readonly<{ bucket: string; key: string }>

export interface DataKeys {
  readonly make: (wanted: EncryptionChoice, place: ObjectAddress, call: Call) => Promise<Outcome<ObjectKeys>>
  /** Recovers the data keys of an object. `customer`: the SSE-C key of the request. */
  readonly find: (
    seal: Seal | undefined,
    place: ObjectAddress,
    customer: CustomerKey | undefined,
    call: Call,
  ) => Promise<Outcome<ObjectKeys['dataKeys']>>
}

/** Translates a KMS error into the error that S3 returns. */
const passedOn = ({ code, message, status, reason }: AwsError): AwsError => {
  if (code.startsWith('AccessDenied')) return { ...awsError('AccessDenied', message, 403), reasonCode: 'kms-denied' }
  return (status ?? 400) >= 500
    ? awsError('ServiceUnavailable', `KMS does not answer: ${message}`, 503)
    : { ...awsError(`KMS.${code}`, message, 400), reason }
}

type CachedDataKey = Readonly<{ plaintext: Uint8Array; dataKey: Base64; keyArn: string; until: number }>

/** The data key of SSE-S3. */
export const ownDataKey = ({ hkdfSha256 }: Pick<Primitives, 'hkdfSha256'>, rootKey: Uint8Array): Uint8Array =>
  hkdfSha256(rootKey, new Uint8Array(0), utf8Bytes('hsmlab s3 objects'), 32)

/** Gets data keys from KMS on behalf of the caller. Bucket keys are cached for a limited time. */
export const dataKeys = (
  env: HasClock & HasRandom & HasCryptoEngine,
  rootKey: Uint8Array,
  callService: CallService,
): DataKeys => {
  const { clock, engine } = env
  const kms = kmsClient(callService)
  const ownKey = ownDataKey(engine, rootKey)
  const kept = new Map<string, CachedDataKey>()

  const keptAt = (name: string): CachedDataKey | undefined => {
    const found = kept.get(name)
    if (found !== undefined && found.until > clock.monotonicMillis()) return found
    kept.delete(name)
    return undefined
  }
  const keep = (name: string, key: Omit<CachedDataKey, 'until'>): void => {
    const [oldest] = kept.keys()
    if (kept.size >= BUCKET_KEYS_MAX && oldest !== undefined) kept.delete(oldest)
    kept.set(name, { ...key, until: clock.monotonicMillis() + BUCKET_KEY_MILLIS })
  }
  /** The cache key includes the requester, so each requester fetches a bucket key from KMS at least once. */
  const nameFor = ({ caller }: Call, ...parts: ReadonlyArray<string>): string =>
    [identityArn(caller.identity), ...parts].join('\n')

  const contextOf = (
    context: Readonly<Record<string, string>>,
    { bucket, key }: ObjectAddress,
    hasBucketKey: boolean,
  ) => ({
    ...context,
    'aws:s3:arn': hasBucketKey ? bucketArn(bucket) : `${bucketArn(bucket)}/${key}`,
  })
  const layersOf = (type: 'aws:kms' | 'aws:kms:dsse', plaintext: Uint8Array): ObjectKeys['dataKeys'] =>
    type === 'aws:kms' ? [plaintext] : [plaintext, ownKey]

  const generate = async (
    { type, keyId, context, hasBucketKey }: Extract<EncryptionChoice, { keyId: string }>,
    place: ObjectAddress,
    call: Call,
  ): Promise<Outcome<ObjectKeys>> => {
    const all = contextOf(context, place, hasBucketKey)
    const name = nameFor(call, keyId, JSON.stringify(all))
    let found: Omit<CachedDataKey, 'until'> | undefined = hasBucketKey ? keptAt(name) : undefined
    if (found === undefined) {
      const asked = { KeyId: keyId, KeySpec: 'AES_256', EncryptionContext: all } as const
      const created = await kms('GenerateDataKey', asked, { ...call, via: S3 })
      if (E.isLeft(created)) return E.left(passedOn(created.left))
      const { Plaintext, CiphertextBlob, KeyId } = created.right
      found = { plaintext: present(Plaintext), dataKey: toBase64(present(CiphertextBlob)), keyArn: present(KeyId) }
      if (hasBucketKey) {
        keep(name, found)
        keep(nameFor(call, found.dataKey), found)
      }
    }
    const { plaintext, dataKey, keyArn } = found
    return E.right({
      dataKeys: layersOf(type, plaintext),
      seal: {
        type,
        keyArn,
        dataKey,
        ...(Object.keys(context).length > 0 && { context }),
        ...(hasBucketKey && { hasBucketKey }),
      },
    })
  }

  return {
    make: async (wanted, place, call) => {
      if (wanted.type === 'AES256') return E.right({ dataKeys: [ownKey] })
      if (wanted.type !== 'customer') return generate(wanted, place, call)
      const { key, keyMd5 } = wanted
      return E.right({ dataKeys: [key], seal: { type: 'customer', keyMd5, proof: proofOf(env, key) } })
    },
    find: async (seal, place, customer, call) => {
      if (seal?.type !== 'customer' && customer !== undefined) {
        return refuse('InvalidRequest', 'The encryption parameters are not applicable to this object.')
      }
      if (seal === undefined) return E.right([ownKey])
      if (seal.type === 'customer') {
        if (customer === undefined) {
          return refuse(
            'InvalidRequest',
            'The object was stored using a form of Server Side Encryption. The correct parameters must be provided to retrieve the object.',
          )
        }
        return isProven(env, seal.proof, customer.key)
          ? E.right([customer.key])
          : refuse(
              'AccessDenied',
              'Requests specifying Server Side Encryption with Customer provided keys must provide the correct secret key.',
              403,
            )
      }
      const { type, keyArn, dataKey, context = {}, hasBucketKey = false } = seal
      const name = nameFor(call, dataKey)
      const found = hasBucketKey ? keptAt(name) : undefined
      if (found !== undefined) return E.right(layersOf(type, found.plaintext))
      const asked = {
        KeyId: keyArn,
        CiphertextBlob: fromBase64(dataKey),
        EncryptionContext: contextOf(context, place, hasBucketKey),
      }
      const opened = await kms('Decrypt', asked, { ...call, via: S3 })
      if (E.isLeft(opened)) return E.left(passedOn(opened.left))
      const plaintext = present(opened.right.Plaintext)
      if (hasBucketKey) keep(name, { plaintext, dataKey, keyArn })
      return E.right(layersOf(type, plaintext))
    },
  }
}

type EncryptionMembers = Readonly<{
  ServerSideEncryption?: 'AES256' | 'aws:kms' | 'aws:kms:dsse'
  SSEKMSKeyId?: string
  BucketKeyEnabled?: boolean
  SSECustomerAlgorithm?: string
  SSECustomerKeyMD5?: string
}>

/** The response members that describe an object's encryption. */
export const encryptionMembers = (seal: Seal | undefined): EncryptionMembers => {
  if (seal === undefined) return { ServerSideEncryption: 'AES256' }
  if (seal.type === 'customer') return { SSECustomerAlgorithm: 'AES256', SSECustomerKeyMD5: seal.keyMd5 }
  const { type, keyArn, hasBucketKey } = seal
  return { ServerSideEncryption: type, SSEKMSKeyId: keyArn, ...(hasBucketKey && { BucketKeyEnabled: true }) }
}
