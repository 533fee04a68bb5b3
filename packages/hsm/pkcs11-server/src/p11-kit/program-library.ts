import * as E from 'fp-ts/lib/Either.js'
import { refuse, type Rejection } from '@hsmlab/pkcs11'
import type { CallWatch, Logger, ProgramIdentity, Tracer } from '@hsmlab/ports'
import type { CallResult, Reply } from '../call-result.ts'
import type { CryptokiConnection } from '../cryptoki-connection.ts'
import { type WatchedConnection, watchedConnection } from '../watched-connection.ts'
import type { CallName } from './calls.ts'
import { notSupported, type Request } from './served-calls.ts'

/** The library of one connected program. It is replaced when the program starts, at C_Initialize. */
export interface ProgramLibrary {
  readonly current: () => CryptokiConnection
  readonly hasOwnSettings: () => boolean
  /** Passes the program's name to the library. */
  readonly nameProgram: (name: ProgramIdentity) => void
  readonly noteRefusal: WatchedConnection['noteRefusal']
  /** Runs the handler of a call. It never throws. */
  readonly start: (request: Request) => Reply<unknown>
  /** Like `start`, without faults, recording and tracing. */
  readonly startUnwatched: (request: Request) => Reply<unknown>
  /** Switches to the library that `open` resolves to, and runs the call there. */
  readonly reopen: (request: Request, open: Promise<CryptokiConnection>, isOwn: boolean) => Promise<CallResult<unknown>>
  /** Logs a bug in hsmlab, and returns the error for the current call. The process keeps serving the other programs. */
  readonly defect: (name: CallName, cause: unknown) => CallResult<never>
  readonly close: () => void
}

const failureOf = (answer: CallResult<unknown>): string | undefined => (E.isLeft(answer) ? answer.left._tag : undefined)

export const programLibrary = (
  opened: CryptokiConnection,
  logger: Logger,
  tracer: Tracer | undefined,
  watch: CallWatch | undefined,
  withOwnFix?: (refusal: Rejection) => Rejection,
): ProgramLibrary => {
  let cryptoki = opened
  let watched: WatchedConnection | undefined
  let hasOwnSettings = false
  let programName: ProgramIdentity | undefined
  let isOpen = true

  const defect: ProgramLibrary['defect'] = (name, cause) => {
    logger.log('error', 'a PKCS#11 call failed because of a defect in hsmlab', { call: name, cause: String(cause) })
    return refuse('CKR_GENERAL_ERROR', 'The call failed because of a defect in hsmlab.', 'See: hsmlab logs')
  }

  const ifWatched = (): WatchedConnection | undefined =>
    watch?.isOn() === true ? (watched ??= watchedConnection(cryptoki, watch, withOwnFix)) : undefined

  const startNow = (
    { served, values }: Request,
    connection: CryptokiConnection = ifWatched() ?? cryptoki,
  ): Reply<unknown> => {
    if (served.handler === undefined) {
      const refusal = notSupported(served.name)
      ifWatched()?.noteRefusal(served.name, refusal)
      return E.left(refusal)
    }
    try {
      return served.handler(connection, ...values)
    } catch (cause) {
      return defect(served.name, cause)
    }
  }

  return {
    current: () => cryptoki,
    hasOwnSettings: () => hasOwnSettings,
    nameProgram: (name) => {
      programName = name
      cryptoki.nameProgram(name)
    },
    noteRefusal: (name, refusal) => ifWatched()?.noteRefusal(name, refusal),
    start:
      tracer === undefined
        ? startNow
        : (request) => tracer.run({ name: request.served.name }, () => startNow(request), failureOf),
    startUnwatched: (request) => startNow(request, cryptoki),
    reopen: async (request, open, isOwn) => {
      const next = await open
      const before = watched ?? cryptoki
      cryptoki = next
      if (programName !== undefined) next.nameProgram(programName)
      watched = undefined
      hasOwnSettings = isOwn
      await before.close()
      // The program has disconnected in the meantime.
      if (!isOpen) await next.close()
      return startNow(request)
    },
    defect,
    close: () => {
      isOpen = false
      const closed = (watched ?? cryptoki).close()
      closed.catch((cause: unknown) => defect('C_Finalize', cause))
    },
  }
}
