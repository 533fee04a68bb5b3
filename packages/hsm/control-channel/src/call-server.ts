import { concatBytes } from '@noble/hashes/utils.js'
import { type Channel, channel, handshake, type X25519KeyPair } from '@hsmlab/crypto'
import type { LocalConnection, LocalPeer } from '@hsmlab/operator-api'
import {
  dropCounter,
  type HasBus,
  type HasClock,
  type HasCryptoEngine,
  type HasLogger,
  type HasRandom,
  subject,
  type Unsubscribe,
} from '@hsmlab/ports'
import { subjects } from '@hsmlab/protocol'
import {
  type CallFrame,
  callPrologue,
  CHANNEL_UNKNOWN,
  decodeCallFrame,
  DROPPED,
  encodeCallFrame,
  HANDSHAKE,
  ID_SIZE,
} from './call-frames.ts'
import { type ServedCall, servedCall } from './served-call.ts'

export type CallServerOptions = Readonly<{
  /** The service's name. It is used in the bus subject, and bound to the handshake. */
  service: string
  ownKey: X25519KeyPair
  /** Raw X25519 public key of the one service that may call. */
  callerKey: Uint8Array
  /** Serves one call. */
  serve: (connection: LocalConnection) => LocalPeer
}>

/** One process of the calling service. It gets a new `epoch` if this server no longer has its calls. */
type Caller = { readonly epoch: Uint8Array; readonly calls: Map<number, ServedCall>; settled: number }

/** `isProven`: an authenticated frame has arrived. The handshake alone could be a replay. */
type CallerChannel = { readonly caller: Caller; readonly cipher: Channel; isProven: boolean }

const CHANNELS_MAX = 16

/** Answers the calls of one other service over the bus. Each call runs once, however often its frames arrive. */
export const serveCalls = (
  { bus, clock, engine, logger, random }: HasBus & HasClock & HasCryptoEngine & HasLogger & HasRandom,
  { service, ownKey, callerKey, serve }: CallServerOptions,
): Unsubscribe => {
  const drops = dropCounter(logger, 'a call of another service was dropped: stale, forged or of no channel', {})
  const callers = new Map<string, Caller>()
  /** Ordered from least to most recently used. */
  const channels = new Map<string, CallerChannel>()

  const dropped = (answer: Uint8Array): Uint8Array => {
    drops.add()
    return answer
  }

  const settle = (caller: Caller, settled: number): void => {
    caller.settled = Math.max(caller.settled, settled)
    for (const [number, call] of caller.calls) {
      if (number >= caller.settled) continue
      caller.calls.delete(number)
      call.end()
    }
  }

  /** Evicts unauthenticated channels first. A caller is removed with its last channel. */
  const makeRoom = (): void => {
    if (channels.size < CHANNELS_MAX) return
    const [first] = [...channels].filter(([, { isProven }]) => !isProven).concat([...channels])
    if (first !== undefined) channels.delete(first[0])
    for (const [id, caller] of callers) {
      if ([...channels.values()].some((each) => each.caller === caller)) continue
      settle(caller, Infinity)
      callers.delete(id)
    }
  }

  const accept = (message: Uint8Array): Uint8Array => {
    const keys = { staticKey: ownKey, remoteStatic: callerKey }
    const shake = handshake(engine, { pattern: 'KK', role: 'responder', prologue: callPrologue(service), ...keys })
    const callerId = shake.read(message)
    if (callerId === undefined) return dropped(DROPPED)
    makeRoom()
    const caller = callers.get(callerId.toHex()) ?? { epoch: random.bytes(ID_SIZE), calls: new Map(), settled: 0 }
    const reply = shake.write(caller.epoch)
    const result = shake.result()
    if (reply === undefined || result === undefined) return dropped(DROPPED)
    const id = random.bytes(ID_SIZE)
    callers.set(callerId.toHex(), caller)
    channels.set(id.toHex(), { caller, cipher: channel({ engine, bus }, result), isProven: false })
    return concatBytes(id, reply)
  }

  const callOf = (caller: Caller, { call, part, bytes }: CallFrame): ServedCall | undefined => {
    const isNew = part === 0 && call >= caller.settled && !caller.calls.has(call)
    if (isNew) caller.calls.set(call, servedCall(clock, serve, bytes))
    return caller.calls.get(call)
  }

  const answer = async (message: Uint8Array): Promise<Uint8Array> => {
    const id = message.subarray(0, ID_SIZE).toHex()
    const from = channels.get(id)
    if (from === undefined) return dropped(CHANNEL_UNKNOWN)
    const frame = decodeCallFrame(from.cipher.open(message.subarray(ID_SIZE)))
    if (frame === undefined) return dropped(DROPPED)
    from.isProven = true
    channels.delete(id)
    channels.set(id, from)
    settle(from.caller, frame.settled)
    const bytes = (await callOf(from.caller, frame)?.part(frame.part)) ?? new Uint8Array(0)
    return from.cipher.seal(encodeCallFrame({ ...frame, bytes }))
  }

  const leave = bus.serve(subject(subjects.calls(service)), async (message) =>
    message[0] === HANDSHAKE ? accept(message.subarray(1)) : answer(message.subarray(1)),
  )
  return () => {
    leave()
    for (const caller of callers.values()) settle(caller, Infinity)
  }
}
