import * as E from 'fp-ts/lib/Either.js'
import type { CallWatch, FailedComponent, HttpHead, Strike, WatchedCall } from '@hsmlab/ports'
import type { Ask } from './access/access.ts'
import { type AwsError, awsError, causedBy, internalError } from './aws-error.ts'
import { passRoleAsks } from './iam/pass-role.ts'
import { withInjectedStatus } from './injected-status.ts'
import { errorOfException } from './last-catch.ts'
import type { Input } from './protocols/protocol.ts'
import { finishCall, type RecordEnv } from './record.ts'
import { actionOf } from './service-model.ts'
import { type Call, isRefusal, type Outcome, type Service } from './service.ts'
import { reportRefusal } from './report-refusal.ts'
import { viewOfCall } from './stale.ts'
import { refuseUnsupported } from './unsupported.ts'

export type CallsEnv = RecordEnv &
  Readonly<{
    /** Injects faults into calls and records them, by IAM action such as `kms:Decrypt`. */
    watch?: CallWatch | undefined
  }>

/** Waits for the delay of an injected fault, and returns its error, if any. */
export const suffer = async ({ model }: Service, { wait, error }: Strike): Promise<AwsError | undefined> => {
  await wait()
  return error && withInjectedStatus(model, error)
}

const dryRunOf = ({ model }: Service): AwsError => {
  const code = model.shapes['DryRunOperationException'] === undefined ? 'DryRunOperation' : 'DryRunOperationException'
  return awsError(code, 'Request would have succeeded, but DryRun flag is set.', 412)
}

/** The outcome of a call, and the permissions that it needed. See `TrailRules` for `noted`. */
export type CallResult = Readonly<{
  outcome: Outcome<Input>
  asks: ReadonlyArray<Ask>
  noted?: unknown
  eventId?: string | undefined
}>

const refused = (error: AwsError, asks: ReadonlyArray<Ask> = []): CallResult => ({ outcome: E.left(error), asks })

/** Authorizes a call and runs its operation, unless an injected fault fails it first. Never rejects. */
export const runCall = async (
  { logger, begin }: CallsEnv,
  service: Service,
  operation: string,
  input: Input,
  given: Call,
  watched: WatchedCall | undefined,
  request?: HttpHead,
): Promise<CallResult> => {
  const { model, rows, denied = 'AccessDeniedException', runsDry = false, trail } = service
  const { before: strike, stale } = watched ?? {}
  const current = rows[operation]
  if (current === undefined) return refused(internalError(`${model.title} has no ${operation} here.`))
  const forbidden = given.caller.apiRefusal?.(actionOf(model, operation))
  if (forbidden !== undefined) return refused(forbidden)
  const unsupported = refuseUnsupported(service, operation, input)
  if (unsupported !== undefined) return refused(unsupported)
  const usual: ReadonlyArray<Ask> = [{ action: actionOf(model, operation), resource: '*' }]
  let known: Omit<CallResult, 'outcome'> = { asks: [] }
  try {
    const view = { row: current, call: given }
    const { row, call } = stale === undefined ? view : await viewOfCall(stale, service, operation, input, view)
    const asks = model.operations[operation]?.isUnsigned === true ? [] : ((await row.asks?.(input, call)) ?? usual)
    if (isRefusal(asks)) return refused(asks)
    known = { asks }
    const { caller, via, requestId, trailers, note } = call
    const roles = service.roleMembers?.map((member) => input[member]) ?? []
    for (const needed of [...asks, ...passRoleAsks(model.signingName, roles)]) {
      // EC2 encodes the details only for actions with resource-level permissions.
      const ask = model.protocol === 'ec2' && needed.resource !== '*' ? { ...needed, hasEncodedMessage: true } : needed
      const refusal = caller.refusalOf(via === undefined ? ask : { calledVia: via, ...ask })
      if (refusal !== undefined) return refused({ code: denied, ...refusal }, asks)
    }
    if (input['DryRun'] === true && !runsDry) return refused(dryRunOf(service), asks)
    const fault = strike && (await suffer(service, strike))
    if (fault !== undefined) return refused(fault, asks)
    const noted = trail?.notes?.[operation]?.(input)
    const begun = begin?.({ service, operation, input, caller, via, requestId, request, asks, noted })
    known = { asks, noted, eventId: begun?.eventId }
    const userAgent = request?.headers['user-agent']
    // A service translates the error of an inner call into one of its own, which has the same cause.
    let failed: FailedComponent | undefined
    const onInnerError = ({ reason }: AwsError): void => void (failed = reason?.component)
    const own: Call = {
      caller,
      requestId,
      userAgent,
      via,
      trailers,
      note,
      onInnerError,
      cause: begun?.cause,
      allowed: asks,
    }
    const changeOf = stale?.hide && service.staleChanges?.[operation]?.(input, own)
    const result = await row.run(input, own)
    const outcome = E.isLeft(result) && failed !== undefined ? E.left(causedBy(failed, result.left)) : result
    const change = E.isRight(outcome) ? changeOf?.(outcome.right) : undefined
    if (change !== undefined) stale?.hide?.(change)
    return { outcome, asks, noted, eventId: begun?.eventId }
  } catch (cause) {
    const fields = { service: model.serviceId, operation, requestId: given.requestId }
    return { ...known, outcome: E.left(errorOfException(logger, cause, fields)) }
  }
}

/**
 * Calls another service of this endpoint on a caller's behalf. The call is authorized, run and recorded like an HTTP request, but its input
 * is not validated against the model. `via` is the calling service, such as `s3.amazonaws.com`, and is omitted if the service calls as
 * itself. An unknown operation returns `InternalFailure`.
 */
export type CallService = (serviceId: string, operation: string, input: Input, call: Call) => Promise<Outcome<Input>>

/** `services` is evaluated at each call, because services are opened one after another and each may call any other. */
export const serviceCalls =
  (env: CallsEnv, services: () => ReadonlyArray<Service>): CallService =>
  async (serviceId, operation, input, call) => {
    const service = services().find(({ model }) => model.serviceId === serviceId)
    if (service === undefined) return E.left(internalError(`${serviceId} is not here.`))
    const watched = env.watch?.isOn() === true ? env.watch.beginIndirect(actionOf(service.model, operation)) : undefined
    const faults = watched?.faults ?? []
    if (faults.length > 0) call.note?.({ faults })
    const result = await runCall(env, service, operation, input, call, watched)
    await finishCall(env, { service, operation, input, ...call, ...result, faults })
    const lost = watched?.after && (await suffer(service, watched.after))
    if (E.isLeft(result.outcome)) call.onInnerError?.(result.outcome.left)
    if (lost === undefined) return result.outcome
    reportRefusal(env, { service, operation, ...call, ...result, faults }, lost)
    return E.left(lost)
  }
