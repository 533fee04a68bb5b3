import * as E from 'fp-ts/lib/Either.js'
import { concatBytes } from '@noble/hashes/utils.js'
import { utf8Bytes } from '@hsmlab/base'
import { type Channel, channel, handshake, type X25519KeyPair } from '@hsmlab/crypto'
import { LOCAL_ERROR, type LocalClient, localClient, type LocalError, type LocalMethods } from '@hsmlab/operator-api'
import {
  type HasBus,
  type HasClock,
  type HasCryptoEngine,
  type HasRandom,
  MESSAGE_BYTES_MAX,
  sleep,
  subject,
} from '@hsmlab/ports'
import { subjects } from '@hsmlab/protocol'
import {
  CALL,
  type CallFrame,
  callPrologue,
  CHANNEL_UNKNOWN,
  decodeCallFrame,
  encodeCallFrame,
  HANDSHAKE,
  HOLD_MILLIS,
  ID_SIZE,
} from './call-frames.ts'

export type CallClientOptions<Methods extends LocalMethods> = Readonly<{
  service: string
  methods: Methods
  ownKey: X25519KeyPair
  /** Raw X25519 public key of the service. */
  serviceKey: Uint8Array
  /** Methods that must not run twice. Other calls are retried if the service restarts before it responds. */
  once?: ReadonlyArray<keyof Methods>
  /** How long calls wait for a service that has just disconnected, in milliseconds. */
  restartMillis: number
}>

/** A call fails after this time without a message from the service. */
export const SILENCE_MILLIS_MAX = 10_000
const ATTEMPT_MILLIS = HOLD_MILLIS + 1000
const PAUSE_MILLIS = 50
const REQUEST_BYTES_MAX = MESSAGE_BYTES_MAX - 1000
const NOTHING = new Uint8Array(0)

/**
 * A call that changes state is sent only if the channel had a response within this time. On a dead channel its outcome would be unknown.
 */
const FRESH_MILLIS = 200
/** A frame that belongs to no call. The service only acknowledges it. */
const PROBE: CallFrame = { call: 0, settled: 0, part: 1, bytes: NOTHING }

type OpenChannel = { readonly id: Uint8Array; readonly cipher: Channel; readonly epoch: string; answeredAt: number }

/** `absent`: the message was not delivered. `lost`: the service may have received it. */
type Miss = 'absent' | 'lost'

/**
 * Calls another service over the bus, encrypted and with both keys pinned. Calls run concurrently, and lost messages are resent. A call
 * without a response fails with `ServiceAway`: it may have taken effect, but never twice.
 */
export const callClient = <Methods extends LocalMethods>(
  { bus, clock, engine, random }: HasBus & HasClock & HasCryptoEngine & HasRandom,
  { service, methods, ownKey, serviceKey, once = [], restartMillis }: CallClientOptions<Methods>,
): LocalClient<Methods> => {
  const callerId = random.bytes(ID_SIZE)
  /** The numbers of the running calls, in ascending order. */
  const running = new Set<number>()
  let lastCall = 0
  let opening: Promise<OpenChannel | Miss> | undefined
  let absentSince: number | undefined
  let isClosed = false

  const ask = async (kind: number, ...parts: ReadonlyArray<Uint8Array>): Promise<Uint8Array | Miss> => {
    const message = concatBytes(Uint8Array.of(kind), ...parts)
    const reply = await bus.request(subject(subjects.calls(service)), message, ATTEMPT_MILLIS)
    if (E.isLeft(reply) && reply.left._tag !== 'NoResponder') return 'lost'
    absentSince = E.isLeft(reply) ? (absentSince ?? clock.monotonicMillis()) : undefined
    return E.isLeft(reply) ? 'absent' : reply.right
  }

  const connect = async (): Promise<OpenChannel | Miss> => {
    const keys = { staticKey: ownKey, remoteStatic: serviceKey }
    const shake = handshake(engine, { pattern: 'KK', role: 'initiator', prologue: callPrologue(service), ...keys })
    const reply = await ask(HANDSHAKE, shake.write(callerId) ?? NOTHING)
    if (typeof reply === 'string') return reply
    const epoch = shake.read(reply.subarray(ID_SIZE))
    const result = shake.result()
    if (epoch === undefined || result === undefined) return 'lost'
    return {
      id: reply.slice(0, ID_SIZE),
      cipher: channel({ engine, bus }, result),
      epoch: epoch.toHex(),
      answeredAt: clock.monotonicMillis(),
    }
  }

  /** Calls share one channel. `forget` makes the next attempt open a new one. */
  const current = async (): Promise<Readonly<{ open: OpenChannel | Miss; forget: () => void }>> => {
    const mine = (opening ??= connect())
    const forget = (): void => {
      if (opening === mine) opening = undefined
    }
    const open = await mine
    if (typeof open === 'string') forget()
    return { open, forget }
  }

  const exchange = async (open: OpenChannel, forget: () => void, requested: CallFrame): Promise<Uint8Array | Miss> => {
    const { id, cipher } = open
    const reply = await ask(CALL, id, cipher.seal(encodeCallFrame(requested)))
    // The next process of the service will not know this channel.
    if (reply === 'absent' || reply.length === CHANNEL_UNKNOWN.length) forget()
    if (typeof reply === 'string') return reply
    const frame = decodeCallFrame(cipher.open(reply))
    if (frame?.call !== requested.call || frame.part !== requested.part) return 'lost'
    open.answeredAt = clock.monotonicMillis()
    return frame.bytes
  }

  const away = (why: string): E.Either<LocalError, never> =>
    E.left({ code: LOCAL_ERROR.serviceAway, message: `The ${service} ${why}. See: hsmlab status` })

  const hasGone = (miss: Miss, heardAt: number): boolean => {
    const now = clock.monotonicMillis()
    return (
      isClosed ||
      now - heardAt > SILENCE_MILLIS_MAX ||
      (miss === 'absent' && now - (absentSince ?? now) >= restartMillis)
    )
  }

  /** Fetches chunks of a response until `take` needs no more. Left: why the response is incomplete. */
  const run = async (
    call: number,
    request: Uint8Array,
    isRepeatable: boolean,
    take: (bytes: Uint8Array) => Promise<boolean>,
  ): Promise<E.Either<LocalError, void>> => {
    let part = 0
    let heardAt = clock.monotonicMillis()
    /** The epoch of the service that may have received the request. */
    let sentIn: string | undefined
    for (;;) {
      const { open, forget } = await current()
      let got: Uint8Array | Miss = 'lost'
      if (typeof open === 'string') got = open
      else if (!isRepeatable && sentIn === undefined && clock.monotonicMillis() - open.answeredAt > FRESH_MILLIS) {
        got = await exchange(open, forget, PROBE)
      } else {
        if ((sentIn ?? open.epoch) !== open.epoch && (part > 0 || !isRepeatable)) return away('restarted in the call')
        const [settled = call] = running
        got = await exchange(open, forget, { call, settled, part, bytes: part === 0 ? request : NOTHING })
        if (got !== 'absent') sentIn = open.epoch
      }
      if (typeof got === 'string') {
        if (hasGone(got, heardAt)) return away('does not answer over NATS')
        await sleep(clock, PAUSE_MILLIS)
        continue
      }
      heardAt = clock.monotonicMillis()
      if (got.length === 0) continue
      if (await take(got)) return E.right(undefined)
      part += 1
    }
  }

  const call: LocalClient<Methods>['call'] = async (method, params, receive) => {
    let request: Uint8Array = NOTHING
    const send = async (line: string): Promise<void> => void (request = utf8Bytes(`${line}\n`))
    const reader = localClient(methods, { send, close: () => undefined })
    const answer = reader.call(method, params, receive)
    if (request.length > REQUEST_BYTES_MAX) {
      return E.left({ code: LOCAL_ERROR.lineTooLong, message: `A call has at most ${REQUEST_BYTES_MAX} bytes.` })
    }
    const number = (lastCall += 1)
    running.add(number)
    const result = await run(number, request, !once.includes(method), async (bytes) => {
      reader.receive(bytes)
      return (await Promise.race([answer, Promise.resolve(undefined)])) !== undefined
    })
    running.delete(number)
    return E.isLeft(result) ? result : answer
  }

  return {
    call,
    close: () => {
      isClosed = true
    },
  }
}
