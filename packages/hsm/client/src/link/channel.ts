import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import { channel, type ChannelEnv, FRAME_OVERHEAD_BYTES, handshake } from '@hsmlab/crypto'
import type { ClientCredentials } from '@hsmlab/ports'
import { CHANNEL_ID_SIZE, channelPrologue, ClientProof, clientStatement, ListenerIdentity } from '@hsmlab/protocol'
import { readBytes, writeBytes } from '../json.ts'
import type { FrameChannel } from '../state.ts'
import type { KnownHsm } from '../trust/verify-hello.ts'

const NO_PAYLOAD = new Uint8Array(0)

/** The client's proof of identity. It covers the ephemeral key, so nobody else can use it. */
const proofOf = (
  { clusterId, hsmId }: KnownHsm,
  ephemeralKey: Uint8Array,
  credentials: ClientCredentials,
): Uint8Array => {
  const statement = utf8Bytes(clientStatement(clusterId, hsmId, toBase64(ephemeralKey)))
  const { certificates, sign } = credentials
  return writeBytes(ClientProof, { certificates, signature: toBase64(sign(statement)) })
}

/** The bytes that a frame adds to its plaintext. */
export const FRAME_OVERHEAD = CHANNEL_ID_SIZE + FRAME_OVERHEAD_BYTES

export type Opening = Readonly<{
  /** The handshake request. */
  request: Uint8Array
  /** Completes the channel with the HSM's reply. Left: the HSM refuses the client's certificate. `undefined`: the reply is not authentic. */
  complete: (reply: Uint8Array) => E.Either<ListenerIdentity, FrameChannel> | undefined
}>

const startsWith = (bytes: Uint8Array, prefix: Uint8Array): boolean => {
  for (let i = 0; i < prefix.length; i += 1) if (bytes[i] !== prefix[i]) return false
  return bytes.length >= prefix.length
}

/** Starts `Noise_NK_25519_AESGCM_SHA256` with an HSM whose static key is verified. */
export const openChannel = (
  env: ChannelEnv,
  hsm: KnownHsm,
  proxyId: Uint8Array,
  credentials: ClientCredentials | undefined,
): Opening => {
  const { engine } = env
  const ephemeralKey = engine.x25519.generate()
  const noise = handshake(engine, {
    pattern: 'NK',
    role: 'initiator',
    prologue: utf8Bytes(channelPrologue(hsm.clusterId, hsm.hsmId)),
    remoteStatic: hsm.staticKey,
    ephemeralKey,
  })
  const payload = credentials === undefined ? NO_PAYLOAD : proofOf(hsm, ephemeralKey.publicKey, credentials)
  const first = noise.write(payload) ?? NO_PAYLOAD
  const request = new Uint8Array(proxyId.length + first.length)
  request.set(proxyId)
  request.set(first, proxyId.length)

  const complete: Opening['complete'] = (reply) => {
    if (reply.length < CHANNEL_ID_SIZE) return undefined
    const channelId = reply.slice(0, CHANNEL_ID_SIZE)
    const answer = noise.read(reply.subarray(CHANNEL_ID_SIZE))
    if (answer === undefined) return undefined
    if (answer.length > 0) {
      const refusal = readBytes(ListenerIdentity, answer)
      return refusal && E.left(refusal)
    }
    const result = noise.result()
    return result && E.right(frameChannel(channelId, channel(env, result)))
  }
  return { request, complete }
}

const frameChannel = (channelId: Uint8Array, { seal, open }: ReturnType<typeof channel>): FrameChannel => ({
  seal: (plaintext) => {
    const frame = seal(plaintext, channelId, channelId.length)
    frame.set(channelId)
    return frame
  },
  open: (frame) => (startsWith(frame, channelId) ? open(frame.subarray(channelId.length), channelId) : undefined),
})
