import * as E from 'fp-ts/lib/Either.js'
import { canonicalJson, parseJsonBytes, type Tagged, utf8Bytes } from '@hsmlab/base'
import { type Channel, channel, handshake, type X25519KeyPair } from '@hsmlab/crypto'
import { CKR } from '@hsmlab/pkcs11'
import { type HasBus, type HasClock, type HasCryptoEngine, type HasRandom, subject } from '@hsmlab/ports'
import {
  CHANNEL_ID_SIZE,
  CONTROL_OPERATION,
  CONTROL_OPERATIONS,
  CONTROLLER_ID_SIZE,
  ControlNotification,
  type ControlOperationName,
  ControlRefusal,
  type ControlReplyOf,
  type ControlRequestOf,
  controlPrologue,
  decodeReplies,
  encodeRequests,
  type SessionReply,
  subjects,
} from '@hsmlab/protocol'

/** The limit for a handshake. A request with a shorter timeout uses its own timeout instead. */
const HANDSHAKE_MILLIS_MAX = 1000

export type ControlFailure =
  /** The hsm-node refused the command. */
  | Tagged<'ControlRefused', { refusal: ControlRefusal }>
  /** The hsm-node does not answer: whether it acted is not known, and the same command may be sent again. */
  | Tagged<'HsmNodeUnreachable', { availabilityZone: string }>

export type ControlClientOptions = Readonly<{
  availabilityZone: string
  controllerKey: X25519KeyPair
  /** Raw X25519 public key of the hsm-node, pinned. */
  hsmNodeKey: Uint8Array
  onNotification: (notification: ControlNotification) => void
}>

export interface ControlClient {
  readonly request: <Name extends ControlOperationName>(
    name: Name,
    request: ControlRequestOf<Name>,
    timeoutMillis: number,
  ) => Promise<E.Either<ControlFailure, ControlReplyOf<Name>>>
  readonly close: () => void
}

type ReplyCallback = (reply: SessionReply | undefined) => void

/** A channel and its pending requests. `retired`: it has been replaced, and closes when no request is pending. */
type OpenChannel = {
  readonly header: Uint8Array
  readonly cipher: Channel
  readonly waiting: Map<number, ReplyCallback>
  retired: boolean
  unsubscribe: () => void
}

/** The controller's end of the channel to one hsm-node. It reconnects whenever the hsm-node stops responding. */
export const controlClient = (
  { bus, clock, engine, random }: HasBus & HasClock & HasCryptoEngine & HasRandom,
  options: ControlClientOptions,
): ControlClient => {
  const { availabilityZone } = options
  let nextRequestId = 1
  let opening: Promise<OpenChannel | undefined> | undefined
  /** The channel that `opening` resolved to. */
  let live: OpenChannel | undefined
  const channels = new Set<OpenChannel>()
  let closed = false

  const receive = ({ cipher, header, waiting }: OpenChannel, frame: Uint8Array): void => {
    const plaintext = cipher.open(frame.subarray(CHANNEL_ID_SIZE), header)
    for (const reply of (plaintext === undefined ? undefined : decodeReplies(plaintext)) ?? []) {
      if (reply.requestId === 0) {
        const notification = ControlNotification.decode(parseJsonBytes(reply.body))
        if (E.isRight(notification)) options.onNotification(notification.right)
      }
      waiting.get(reply.requestId)?.(reply)
    }
  }

  const connect = async (timeoutMillis: number): Promise<OpenChannel | undefined> => {
    const shake = handshake(engine, {
      pattern: 'KK',
      role: 'initiator',
      prologue: utf8Bytes(controlPrologue(availabilityZone)),
      staticKey: options.controllerKey,
      remoteStatic: options.hsmNodeKey,
    })
    const controllerId = random.bytes(CONTROLLER_ID_SIZE)
    const first = shake.write(new Uint8Array(0))
    if (first === undefined) return undefined
    const message = Uint8Array.of(...controllerId, ...first)
    const to = subject(subjects.controlHandshake(availabilityZone))
    const reply = await bus.request(to, message, Math.min(timeoutMillis, HANDSHAKE_MILLIS_MAX))
    if (E.isLeft(reply) || shake.read(reply.right.subarray(CHANNEL_ID_SIZE)) === undefined) return undefined
    const keys = shake.result()
    if (keys === undefined) return undefined
    const open: OpenChannel = {
      header: reply.right.slice(0, CHANNEL_ID_SIZE),
      cipher: channel({ engine, bus }, keys),
      waiting: new Map(),
      retired: false,
      unsubscribe: () => undefined,
    }
    const own = subject(subjects.controllerFrames(controllerId.toHex(), availabilityZone))
    if (closed) return undefined
    open.unsubscribe = bus.listen(own, (frame) => receive(open, frame))
    channels.add(open)
    return open
  }

  const current = async (timeoutMillis: number): Promise<OpenChannel | undefined> => {
    const mine = (opening ??= connect(timeoutMillis))
    const open = await mine
    if (opening === mine) live = open
    if (open === undefined && opening === mine) opening = undefined
    return open
  }

  const leave = (open: OpenChannel): void => {
    if (channels.delete(open)) open.unsubscribe()
  }

  /** The next request opens a new channel. Pending requests on this channel may still get a response. */
  const retire = (open: OpenChannel): void => {
    open.retired = true
    if (open.waiting.size === 0) leave(open)
    if (live !== open) return
    live = undefined
    opening = undefined
  }

  const exchange = (open: OpenChannel, operation: number, body: Uint8Array, timeoutMillis: number) =>
    new Promise<SessionReply | undefined>((resolve) => {
      const requestId = nextRequestId++
      const finish: ReplyCallback = (reply) => {
        cancel()
        open.waiting.delete(requestId)
        if (open.retired && open.waiting.size === 0) leave(open)
        resolve(reply)
      }
      const cancel = clock.after(timeoutMillis, () => finish(undefined))
      open.waiting.set(requestId, finish)
      const sealed = open.cipher.seal(encodeRequests([{ requestId, operation, session: 0, body }]), open.header)
      const frame = new Uint8Array(CHANNEL_ID_SIZE + sealed.length)
      frame.set(open.header)
      frame.set(sealed, CHANNEL_ID_SIZE)
      bus.send(subject(subjects.controlFrames(availabilityZone)), frame)
    })

  const unreachable = E.left({ _tag: 'HsmNodeUnreachable', availabilityZone } as const)

  return {
    request: async (name, request, timeoutMillis) => {
      const codecs = CONTROL_OPERATIONS[name]
      const open = await current(timeoutMillis)
      if (open === undefined) return unreachable
      const body = utf8Bytes(canonicalJson(codecs.request.encode(request as never)))
      const reply = await exchange(open, CONTROL_OPERATION[name], body, timeoutMillis)
      if (reply === undefined) {
        retire(open)
        return unreachable
      }
      if (reply.ckr !== CKR.CKR_OK) {
        const refusal = ControlRefusal.decode(parseJsonBytes(reply.body))
        if (E.isRight(refusal)) return E.left({ _tag: 'ControlRefused', refusal: refusal.right })
        return unreachable
      }
      const decoded = codecs.reply.decode(parseJsonBytes(reply.body))
      return E.isRight(decoded) ? E.right(decoded.right as never) : unreachable
    },
    close: () => {
      closed = true
      for (const open of channels) {
        leave(open)
        for (const finish of open.waiting.values()) finish(undefined)
      }
    },
  }
}
