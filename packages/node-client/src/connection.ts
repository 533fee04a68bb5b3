import { randomBytes } from 'node:crypto'
import { basename } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import type { ProxySocket } from '@hsmlab/cloudhsm-cli'
import type { CallResult } from '@hsmlab/pkcs11-server'
import { createP11KitClient, MODULE_GENERATION, type P11KitClient } from '@hsmlab/pkcs11-server/p11-kit'
import { HsmError, withLoss } from './hsm-error.ts'

/** One program's connection to the client proxy, in the protocol of hsmlab's PKCS#11 module. */
export interface Connection extends Pick<P11KitClient, 'call' | 'callWithInit' | 'takesDigests'> {
  readonly initialize: () => Promise<CallResult<void>>
  /** Returns the value of a call, or throws its `HsmError`. */
  readonly valueOf: <A>(result: CallResult<A>) => A
  /** Rejects the open calls. It never fails. */
  readonly close: () => Promise<void>
  /** Ends the connection without a further call. */
  readonly abort: () => void
}

/** Object handles follow from a random seed, so the key of another connection is invalid here. */
const SEED_BYTES = 16
const CLOSE_MILLIS_MAX = 1000
const LOST = 'The connection to the client proxy has ended: hsmlab was stopped or reset, or the proxy has died.'
const AGAIN = 'Close this client, and call connect again.'

/** With these options, the first argument is not a script, and may be a secret. A URL of --entry-url may contain code or a query. */
const WITHOUT_SCRIPT = /^(?:-[ep]+$|--(?:eval|print|snapshot.blob))/
const scriptName = (script = process.argv[1] ?? ''): string =>
  process.execArgv.some((each) => WITHOUT_SCRIPT.test(each)) || /^-$|^data:|\.\w+[?#]/i.test(script)
    ? ''
    : basename(script)

export const connectionOn = ({ socket, settings }: ProxySocket): Connection => {
  let closing: Promise<void> | undefined
  const send = (bytes: Uint8Array): void => {
    // The requests of concurrent calls leave in one write. Fake timers do not affect a promise.
    if (socket.writableCorked === 0) {
      socket.cork()
      void Promise.resolve().then(() => socket.uncork())
    }
    socket.write(bytes.slice())
  }
  const client = createP11KitClient(send, MODULE_GENERATION)
  // Only the timer of an open call keeps the process alive.
  socket.setNoDelay().unref()
  socket
    .on('data', client.receive)
    .on('close', client.closed)
    .on('error', () => socket.destroy())

  const close = async (): Promise<void> => {
    const timer = setTimeout(client.closed, CLOSE_MILLIS_MAX)
    // The proxy also cleans up after a connection that just ends.
    void (await client.call('C_Finalize', []))
    clearTimeout(timer)
    socket.destroy()
  }

  return {
    call: client.call,
    callWithInit: client.callWithInit,
    takesDigests: client.takesDigests,
    initialize: () => {
      const own = Buffer.from(settings === undefined ? '' : `${settings.text}\0pkcs11\0${settings.path}`)
      // The proxy lists the tool "node" as pkcs11, but knows that this client, and not the program, closes lost sessions.
      const program = `${basename(process.execPath)}\0node\0${scriptName()}`
      return client.initialize(program, Buffer.concat([randomBytes(SEED_BYTES), own]))
    },
    valueOf: (result) => {
      if (E.isRight(result)) return result.right
      const { _tag: code, message } = result.left
      if (closing !== undefined) throw new HsmError('CKR_CRYPTOKI_NOT_INITIALIZED', 'This client was closed.')
      if (socket.destroyed) throw withLoss(new HsmError('CKR_DEVICE_ERROR', `${LOST} ${AGAIN}`), 'connection')
      const error = new HsmError(code, message.replace('C_FindObjects.', 'findKeys.'))
      if (error.lost === 'login' || error.lost === 'connection') error.message += ` ${AGAIN}`
      throw error
    },
    close: () => (closing ??= close()),
    abort: () => void socket.destroy(),
  }
}
