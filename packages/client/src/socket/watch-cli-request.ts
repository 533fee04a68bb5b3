import * as E from 'fp-ts/lib/Either.js'
import type { ClusterId } from '@hsmlab/domain'
import { type Base64, fromBase64 } from '@hsmlab/event-sourcing'
import { CKR } from '@hsmlab/pkcs11'
import type { CallError, CallWatch, Strike, WatchedCall } from '@hsmlab/ports'
import { CLI_CALLS, CLI_PREFIX, type LocalError } from '@hsmlab/protocol/local'
import type { Applications } from './client-socket.ts'

export type HandlerResult = E.Either<LocalError, unknown>
type CliRequest = Readonly<{ method: string; params: Readonly<{ clusterId?: ClusterId; wrapped?: Base64 }> }>

const suffer = async (strike: Strike | undefined): Promise<HandlerResult | undefined> => {
  await strike?.wait()
  return strike?.error && E.left({ code: strike.error.code, message: strike.error.message })
}

/** A refused start has no CKR code on the socket. It is recorded with the code of a refused C_Initialize. */
const errorOf = ({ code, message, reasonCode }: LocalError): CallError => ({
  code: code in CKR ? code : 'CKR_GENERAL_ERROR',
  message,
  reasonCode,
})

const runWatched = async (
  { before, after, end }: WatchedCall,
  run: () => Promise<HandlerResult>,
): Promise<HandlerResult> => {
  let result = await suffer(before)
  if (result === undefined) {
    const real = await run()
    result = (await suffer(after)) ?? real
  }
  end(E.isLeft(result) ? errorOf(result.left) : undefined)
  return result
}

/** Records a request of `cloudhsm-cli`, and applies its faults. The first request to a cluster is preceded by the call `connect`. */
export const watchCliRequest = async (
  watch: CallWatch,
  applications: Applications,
  { method, params: { clusterId, wrapped } }: CliRequest,
  run: () => Promise<HandlerResult>,
): Promise<HandlerResult> => {
  const name = CLI_PREFIX + method
  if (!CLI_CALLS.includes(name)) return run()
  if (!applications.isOpen(clusterId)) {
    const connected = await runWatched(watch.begin(`${CLI_PREFIX}connect`), () => applications.of(clusterId))
    if (E.isLeft(connected)) return connected
  }
  const call = watch.begin(name)
  if (wrapped !== undefined) call.note?.({ ciphertext: fromBase64(wrapped) })
  return runWatched(call, run)
}
