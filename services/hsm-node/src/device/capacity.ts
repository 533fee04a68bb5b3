import { fromBase64 } from '@hsmlab/base'
import { curveOfEcParams, CURVES } from '@hsmlab/crypto'
import type { FixedAttributes } from '@hsmlab/domain/hsm'
import type { KeyHandle } from '@hsmlab/domain'
import { CKM } from '@hsmlab/pkcs11'
import { type Clock, sleep } from '@hsmlab/ports'
import { decodeCryptoRequest, operationOf, OPERATIONS, type SessionRequest } from '@hsmlab/protocol'
import type { HsmCore } from './hsm-core.ts'
import { BUSY } from '../channel/proxy-channel.ts'
import type { Answer } from '../operations/reply.ts'

/** The operations per second of one HSM, and the length of its queue. A full queue returns code 187. */
export type Capacity = Readonly<{
  /** Per second. The cost of larger RSA keys and curves grows with the third power of their size. */
  rsa2048Sign: number
  p256Sign: number
  /** The rate of ML-DSA-44, which stands for all parameter sets. */
  mlDsaSign: number
  p256Verify: number
  rsa2048Verify: number
  /** AES, HMAC, random bytes. */
  symmetric: number
  secretKeys: number
  p256Pairs: number
  rsa2048Pairs: number
  /** Login, new users, new passwords. */
  passwords: number
  /** Other work with keys, users and policies: look-ups, copies, deletions, changes. */
  management: number
  /** Certificates have a queue of their own. */
  certificateReads: number
  certificateWrites: number
  queueMax: number
}>

/**
 * The capacity of each HSM type. AWS publishes `rsa2048Sign`, `p256Sign` and `mlDsaSign` for two HSMs ("AWS CloudHSM
 * performance information") and the rates of certificates ("Certificate storage with the PKCS #11 library"). The other
 * figures are estimates, from the proportions in software.
 */
export const CAPACITIES: Readonly<Record<string, Capacity>> = {
  'hsm2m.medium': {
    rsa2048Sign: 1000,
    p256Sign: 1500,
    mlDsaSign: 40,
    p256Verify: 750,
    rsa2048Verify: 10_000,
    symmetric: 5000,
    secretKeys: 500,
    p256Pairs: 500,
    rsa2048Pairs: 5,
    passwords: 100,
    management: 2000,
    certificateReads: 10,
    certificateWrites: 1,
    queueMax: 16,
  },
}

type KeySize = Pick<FixedAttributes, 'CKA_KEY_TYPE' | 'CKA_MODULUS_BITS' | 'CKA_EC_PARAMS'>
type Rate = Exclude<keyof Capacity, 'queueMax'>

const RSA_BITS = 2048
const EC_BITS = 256

/** The cost relative to RSA-2048 and P-256. A smaller curve costs as much as P-256. */
const effortOf = ({ CKA_KEY_TYPE, CKA_MODULUS_BITS = RSA_BITS, CKA_EC_PARAMS }: KeySize): number => {
  if (CKA_KEY_TYPE === 'CKK_RSA') return (CKA_MODULUS_BITS / RSA_BITS) ** 3
  if (CKA_KEY_TYPE !== 'CKK_EC' || CKA_EC_PARAMS === undefined) return 1
  const curve = curveOfEcParams(fromBase64(CKA_EC_PARAMS))
  return curve === undefined ? 1 : Math.max(1, CURVES[curve].bits / EC_BITS) ** 3
}

/** The processing time of one operation, in milliseconds. */
const costOf = (capacity: Capacity, rate: Rate, effort = 1): number => (1000 * effort) / capacity[rate]

const keyRate = (cost: 'private-key' | 'public-key', { CKA_KEY_TYPE }: KeySize): Rate => {
  const isPrivate = cost === 'private-key'
  if (CKA_KEY_TYPE === 'CKK_RSA') return isPrivate ? 'rsa2048Sign' : 'rsa2048Verify'
  if (CKA_KEY_TYPE === 'CKK_EC') return isPrivate ? 'p256Sign' : 'p256Verify'
  return CKA_KEY_TYPE === 'CKK_CLOUDHSM_ML_DSA' && isPrivate ? 'mlDsaSign' : 'symmetric'
}

const pairCost = (capacity: Capacity, body: Uint8Array): number => {
  const request = OPERATIONS.generateKeyPair.request.decode(body)
  const isRsa = request?.mechanism !== CKM.CKM_EC_KEY_PAIR_GEN
  const { CKA_MODULUS_BITS, CKA_EC_PARAMS } = request?.publicTemplate ?? {}
  const size = {
    CKA_KEY_TYPE: isRsa ? 'CKK_RSA' : 'CKK_EC',
    ...(CKA_MODULUS_BITS !== undefined && { CKA_MODULUS_BITS }),
    ...(CKA_EC_PARAMS !== undefined && { CKA_EC_PARAMS }),
  } as const
  return costOf(capacity, isRsa ? 'rsa2048Pairs' : 'p256Pairs', effortOf(size))
}

const keyFor = (
  { log, sessions }: HsmCore,
  channel: string,
  { session, body }: SessionRequest,
): KeySize | undefined => {
  const handle = decodeCryptoRequest(body)?.handle as KeyHandle | undefined
  if (handle === undefined) return undefined
  return (sessions.find(channel, session)?.keys.get(handle) ?? log.state.keys.get(handle))?.fixed
}

/** Certificates are stored apart from keys, and have a queue of their own. */
type Price = Readonly<{ millis: number; queue: 'keys' | 'certificates' }>

const FREE: Price = { millis: 0, queue: 'keys' }

/** The time that a request takes on this HSM, in milliseconds. */
const priceOf = (core: HsmCore, capacity: Capacity, channel: string, request: SessionRequest): Price => {
  const ofKeys = (rate: Rate, effort = 1): Price => ({ millis: costOf(capacity, rate, effort), queue: 'keys' })
  const ofCertificates = (rate: Rate): Price => ({ millis: costOf(capacity, rate), queue: 'certificates' })
  const cost = operationOf(request.operation)?.cost ?? 'none'
  switch (cost) {
    case 'none':
      return FREE
    case 'private-key':
    case 'public-key': {
      const key = keyFor(core, channel, request)
      return key === undefined ? FREE : ofKeys(keyRate(cost, key), effortOf(key))
    }
    case 'symmetric':
      return ofKeys('symmetric')
    case 'secret-key':
      return ofKeys('secretKeys')
    case 'key-pair':
      return { millis: pairCost(capacity, request.body), queue: 'keys' }
    case 'password':
      return ofKeys('passwords')
    case 'management':
      return ofKeys('management')
    case 'object':
      return isCertificate(core, request.body) ? ofCertificates('certificateReads') : ofKeys('management')
    case 'certificate':
      return ofCertificates('certificateWrites')
  }
}

const isCertificate = ({ log }: HsmCore, body: Uint8Array): boolean => {
  if (log.state.certificates.size === 0) return false
  const handle = OPERATIONS.getKey.request.decode(body)?.handle
  return handle !== undefined && log.state.certificates.has(handle)
}

/** Runs tasks one at a time, each for its given duration. Returns `undefined` if the queue is full. */
export type Processor = <A>(costMillis: number, work: () => A | Promise<A>) => Promise<A> | undefined

export const processor = (clock: Clock, queueMax: number): Processor => {
  let freeAt = 0
  let inside = 0

  const inTurn = async <A>(costMillis: number, work: () => A | Promise<A>): Promise<A> => {
    inside += 1
    const now = clock.monotonicMillis()
    freeAt = Math.max(freeAt, now) + costMillis
    await sleep(clock, freeAt - now)
    inside -= 1
    return work()
  }
  return (costMillis, work) => (inside > queueMax ? undefined : inTurn(costMillis, work))
}

type AnswerRequest = (channel: string, request: SessionRequest) => Answer | Promise<Answer>

/** Throttles `answer` to this capacity. A full queue returns code 187 ("HSM throttling"). */
export const withinCapacity = (core: HsmCore, capacity: Capacity, answer: AnswerRequest): AnswerRequest => {
  const queues = {
    keys: processor(core.clock, capacity.queueMax),
    certificates: processor(core.clock, capacity.queueMax),
  }
  return (channel, request) => {
    const { millis, queue } = priceOf(core, capacity, channel, request)
    return millis === 0 ? answer(channel, request) : (queues[queue](millis, () => answer(channel, request)) ?? BUSY)
  }
}
