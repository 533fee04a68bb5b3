import * as E from 'fp-ts/lib/Either.js'
import { type Base64, fromBase64, utf8Text } from '@hsmlab/base'
import { type ClusterId, handleText } from '@hsmlab/domain'
import { CLI_CALLS, CLI_PREFIX, type LocalError } from '@hsmlab/operator-api'
import { CKM, CKR, type CkrName, nameOf, rejection } from '@hsmlab/pkcs11'
import type { CallDescription, CallError, CallWatch, Strike, WatchedCall } from '@hsmlab/ports'
import type { ProgramWatch } from '../program-watch.ts'
import type { KeyFunction } from '../use-counter.ts'
import type { Applications } from './client-socket.ts'

export type HandlerResult = E.Either<LocalError, unknown>
type Labelled = Readonly<{ CKA_LABEL?: Base64 }>
type CliParams = Readonly<
  Partial<{
    clusterId: ClusterId
    wrapped: Base64
    handle: number
    mechanism: number | Readonly<{ type: number }>
    filter: Readonly<{ attributes?: Labelled }>
    template: Labelled
    privateTemplate: Labelled
  }>
>
type CliRequest = Readonly<{ method: string; params: CliParams }>

export const CLI_PROGRAM = { program: 'cloudhsm-cli' }

/** The calls that the audit counts as uses of their key. */
const USES: Readonly<Partial<Record<string, KeyFunction>>> = { sign: 'sign', verify: 'verify', unwrapKey: 'unwrap' }

const describe = (
  { handle, mechanism, filter, template, privateTemplate }: CliParams,
  program: ProgramWatch | undefined,
): CallDescription => {
  const label = (filter?.attributes ?? template ?? privateTemplate)?.CKA_LABEL
  const type = typeof mechanism === 'object' ? mechanism.type : mechanism
  return {
    mechanism: type === undefined ? undefined : nameOf(CKM, type),
    key: handle === undefined ? label && utf8Text(fromBase64(label)) : (program?.labelOf(handle) ?? handleText(handle)),
  }
}

const suffer = async (strike: Strike | undefined): Promise<HandlerResult | undefined> => {
  await strike?.wait()
  return strike?.error && E.left({ code: strike.error.code, message: strike.error.message })
}

/** A refused start has no CKR code on the socket. It is recorded with the code of a refused C_Initialize. */
const errorOf = ({ code, message, reasonCode, cure, component, login }: LocalError): CallError => ({
  code: code in CKR ? code : 'CKR_GENERAL_ERROR',
  message,
  reasonCode,
  reason: { cause: login?.cause ?? message, cure, component },
})

const runWatched = async (
  { before, after, line, end }: WatchedCall,
  run: () => Promise<HandlerResult>,
  findUser: () => Promise<string | undefined> = async () => undefined,
): Promise<HandlerResult> => {
  let result = await suffer(before)
  if (result === undefined) {
    const real = await (line?.within(run) ?? run())
    result = (await suffer(after)) ?? real
  }
  if (E.isLeft(result)) line?.describe({ caller: result.left.login?.caller ?? (await findUser()) })
  end(E.isLeft(result) ? errorOf(result.left) : undefined)
  return result
}

/**
 * Records a request of `cloudhsm-cli`, and applies its faults. The first request to a cluster is preceded by the call `connect`.
 * The faults that strike either call are added to `faults`.
 */
export const watchCliRequest = async (
  watch: CallWatch,
  applications: Applications,
  { method, params, faults }: CliRequest & Readonly<{ faults: string[] }>,
  run: () => Promise<HandlerResult>,
  program?: ProgramWatch,
): Promise<HandlerResult> => {
  const name = CLI_PREFIX + method
  const { clusterId, wrapped, handle } = params
  if (!CLI_CALLS.includes(name)) {
    const result = await run()
    if (E.isLeft(result)) watch.beginUnnumbered(name, CLI_PROGRAM).end(errorOf(result.left))
    return result
  }
  const begin = (own: string): WatchedCall => {
    const begun = watch.begin(own, CLI_PROGRAM)
    faults.push(...(begun.faults ?? []))
    return begun
  }
  if (!applications.isOpen(clusterId)) {
    const connected = await runWatched(begin(`${CLI_PREFIX}connect`), () => applications.of(clusterId))
    if (E.isLeft(connected)) return connected
  }
  const call = begin(name)
  call.line?.describe(describe(params, program))
  if (wrapped !== undefined) call.note?.({ ciphertext: fromBase64(wrapped) })
  const [use, injected] = [USES[method], call.before?.error]
  if (use !== undefined && injected !== undefined && handle !== undefined) {
    const application = await applications.of(clusterId)
    if (E.isRight(application))
      application.right.beginUse(use, handle)(rejection(injected.code as CkrName, injected.message))
  }
  return runWatched(call, run, async () => {
    const application = applications.isOpen(clusterId) ? await applications.of(clusterId) : undefined
    return application !== undefined && E.isRight(application) ? application.right.loggedIn()?.username : undefined
  })
}
