import { joinBytes, utf8Bytes } from '@hsmlab/base'
import { rejection } from '@hsmlab/pkcs11'
import type { ByteConnection, ByteReceiver, ByteServer } from '@hsmlab/ports'
import { CALLS } from './calls.ts'
import { MODULE_GENERATION, UP_TO_0_24 } from './dialect.ts'
import { RESUMED } from './frame-options.ts'
import { BODY_SIZE_MAX, FRAME_HEADER_SIZE, OPTIONS_SIZE_MAX } from './frames.ts'
import { errorFrame } from './response-frame.ts'
import { createWireWriter } from './wire-writer.ts'

/**
 * A PKCS#11 server that a reset can replace while its socket stays open. Our own libraries lose their connection, and connect again.
 * p11-kit's client library cannot reconnect, so its connection moves to the next server: calls in progress fail, and the program's
 * C_Initialize is repeated before its next call.
 */
export interface ServerSwitch {
  readonly serve: ByteServer
  readonly attach: (server: ByteServer) => void
  /** Ends all sessions. New requests wait for `attach`. */
  readonly detach: () => void
}

type Program = ByteReceiver & Readonly<{ attach: () => void; detach: () => void }>

const FRAME_SIZE_MAX = FRAME_HEADER_SIZE + OPTIONS_SIZE_MAX + BODY_SIZE_MAX
const INTERRUPTED = rejection('CKR_DEVICE_ERROR', 'hsmlab was reset during this call.')

const u32At = (bytes: Uint8Array, at: number): number =>
  at + 4 > bytes.length ? 0 : new DataView(bytes.buffer, bytes.byteOffset).getUint32(at)
const bodyOf = (frame: Uint8Array): Uint8Array => frame.subarray(FRAME_HEADER_SIZE + u32At(frame, 4))
const callOf = (frame: Uint8Array): number => u32At(bodyOf(frame), 0)

/** A copy of a request, with the option by which a server knows that the program does not start anew. */
const resumed = (request: Uint8Array): Uint8Array => {
  const options = utf8Bytes(RESUMED)
  const frame = joinBytes([request.subarray(0, FRAME_HEADER_SIZE), options, bodyOf(request)])
  new DataView(frame.buffer, frame.byteOffset).setUint32(4, options.length)
  return frame
}

const openProgram = (peer: ByteConnection, current: () => ByteServer | undefined): Program => {
  /** The first byte of the connection. */
  let version: Uint8Array | undefined
  /** If false, bytes are passed on without framing, and a reset closes the connection. */
  let isMovable = true
  let hasVersionAnswer = false
  let initialize: Uint8Array | undefined
  /** The requests that await their response, by code. Only C_Initialize keeps its frame. */
  const pending = new Map<number, Uint8Array | undefined>()
  let input: Uint8Array[] = []
  let inputSize = 0
  let neededSize = FRAME_HEADER_SIZE
  let served: { receiver?: ByteReceiver; isResuming: boolean } | undefined

  const noteResponse = (frame: Uint8Array): void => {
    const code = u32At(frame, 0)
    if (callOf(frame) === CALLS.C_Initialize.number) initialize = pending.get(code)
    if (callOf(frame) === CALLS.C_Finalize.number) initialize = undefined
    pending.delete(code)
  }

  /** The server sends its version byte, and then one whole frame at a time. */
  const connect = (server: ByteServer, first: Uint8Array): void => {
    const own: NonNullable<typeof served> = { isResuming: initialize !== undefined }
    served = own
    const whileServed = (run: () => void) => (): void => void (served === own && run())
    const send = (bytes: Uint8Array): void => {
      if (served !== own) return
      if (bytes.length === 1) {
        if (!hasVersionAnswer) peer.send(bytes)
        hasVersionAnswer = true
      } else if (own.isResuming) {
        own.isResuming = false
        void Promise.resolve().then(forward)
      } else {
        if (isMovable) noteResponse(bytes)
        peer.send(bytes)
      }
    }
    own.receiver = server({
      send,
      close: whileServed(peer.close),
      pause: whileServed(peer.pause),
      resume: whileServed(peer.resume),
      expectMore: peer.expectMore,
      refusal: peer.refusal,
    })
    own.receiver.receive(first.slice())
    if (initialize !== undefined) own.receiver.receive(resumed(initialize))
  }

  const takeInput = (size: number): Uint8Array => {
    const all = input.length === 1 && input[0] !== undefined ? input[0] : joinBytes(input)
    inputSize -= size
    input = inputSize === 0 ? [] : [all.subarray(size)]
    return all.subarray(0, size)
  }

  /** Passes on only whole requests, so that no request is split between two servers. */
  const forwardFrames = (receiver: ByteReceiver): void => {
    while (inputSize >= neededSize) {
      takeInput(0)
      const [header = new Uint8Array(0)] = input
      neededSize = FRAME_HEADER_SIZE + u32At(header, 4) + u32At(header, 8)
      isMovable = neededSize <= FRAME_SIZE_MAX
      if (!isMovable || inputSize < neededSize) return
      const frame = takeInput(neededSize)
      neededSize = FRAME_HEADER_SIZE
      pending.set(u32At(frame, 0), callOf(frame) === CALLS.C_Initialize.number ? frame.slice() : undefined)
      receiver.receive(frame)
    }
  }

  const forward = (): void => {
    const server = current()
    if (server === undefined || version === undefined) return
    if (served === undefined && (inputSize > 0 || !hasVersionAnswer)) connect(server, version)
    if (served?.receiver === undefined || served.isResuming) return
    if (isMovable) forwardFrames(served.receiver)
    if (isMovable) peer.expectMore?.(inputSize > 0)
    if (!isMovable && inputSize > 0) served.receiver.receive(takeInput(inputSize))
  }

  const disconnect = (): void => {
    const receiver = served?.receiver
    served = undefined
    receiver?.closed()
  }
  const closed = (): void => {
    version = undefined
    disconnect()
  }

  let isFirst = true
  return {
    receive: (chunk) => {
      if (chunk.length === 0 || (version === undefined && !isFirst)) return
      const rest = isFirst ? chunk.subarray(1) : chunk
      if (isFirst) [version, isMovable, isFirst] = [chunk.slice(0, 1), chunk[0] !== MODULE_GENERATION, false]
      if (rest.length > 0) input.push(rest)
      inputSize += rest.length
      // Limits the input that waits for the next server.
      if (current() === undefined) peer.pause()
      forward()
    },
    closed,
    attach: () => {
      peer.resume()
      forward()
    },
    detach: () => {
      if (served === undefined) return
      peer.resume()
      if (!isMovable) {
        closed()
        return (peer.drop ?? peer.close)()
      }
      disconnect()
      for (const code of pending.keys()) peer.send(errorFrame(createWireWriter(), code, UP_TO_0_24, INTERRUPTED))
      pending.clear()
    },
  }
}

export const serverSwitch = (): ServerSwitch => {
  const programs = new Set<Program>()
  let current: ByteServer | undefined
  return {
    serve: (peer) => {
      const program = openProgram(peer, () => current)
      programs.add(program)
      return { receive: program.receive, closed: () => void (programs.delete(program) && program.closed()) }
    },
    attach: (server) => {
      current = server
      for (const program of programs) program.attach()
    },
    detach: () => {
      current = undefined
      for (const program of programs) program.detach()
    },
  }
}
