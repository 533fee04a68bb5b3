import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import {
  closeBody,
  fingerprintOf,
  type HasRandom,
  type HttpHandler,
  type HttpIncoming,
  type HttpRequest,
  type HttpResponse,
  type MayTrace,
  readWhole,
  requestIdOf,
  type WatchedCall,
  withBody,
} from '@hsmlab/ports'
import { absenceOf, refuseAbsent } from './absent/absent-service.ts'
import { findService, isForBucket } from './absent/find-service.ts'
import type { Access, Caller } from './access/access.ts'
import { type AwsError, awsError } from './aws-error.ts'
import { type CallsEnv, type CallResult, runCall, suffer } from './call-service.ts'
import { isForm } from './codec/form.ts'
import { streamingMember } from './codec/streaming.ts'
import { errorOfException } from './last-catch.ts'
import { finishCall } from './record.ts'
import { actionOf, type ProtocolName } from './service-model.ts'
import { isHeaderValue } from './protocols/http-binding.ts'
import { protocolOf } from './protocols/protocols.ts'
import type { OperationMatch, Input } from './protocols/protocol.ts'
import { BODY_SIZE_MAX, receive, decompressRequest } from './receive.ts'
import { requestId } from './request-id.ts'
import type { Service } from './service.ts'
import { type AnswerEnv, describeInput, reportAbsent, reportAnswer } from './report-answer.ts'
import { reportRefusal } from './report-refusal.ts'
import { noteCiphertext, noteObject, admitShortSession, type WatchEnv, watchRequest } from './watch-request.ts'

export type FrontEnv = CallsEnv & AnswerEnv & WatchEnv & HasRandom & MayTrace & Readonly<{ access: Access }>

/** Longer names are truncated in messages. */
const NAME_LENGTH_MAX = 64
const NOTHING = new Uint8Array(0)
const METHODS = 'GET, POST'

const plain = (status: number, body: string): HttpResponse => ({
  status,
  headers: { 'content-type': 'text/plain; charset=utf-8', ...(status === 405 ? { allow: METHODS } : {}) },
  body,
})

const noSuchPage = ({ method }: HttpRequest): HttpResponse =>
  method === 'GET' || method === 'HEAD' ? plain(404, 'There is nothing here. See /\n') : plain(405, `Use ${METHODS}.\n`)

/** Details of a call, filled in step by step, so that the call can be recorded whichever step fails. */
type CallContext = { found?: OperationMatch; caller?: Caller; input?: Input; watched?: WatchedCall; errorCode?: string }

const refused = (error: AwsError): CallResult => ({ asks: [], outcome: E.left(error) })

const NOT_OFFERED: Readonly<Partial<Record<ProtocolName, string>>> = {
  json: 'UnknownOperationException',
  'rest-xml': 'NotImplemented',
}

/** The error for an AWS operation that hsmlab does not implement. */
const notOffered = ({ model, rows, offers }: Service, name: string): AwsError =>
  awsError(
    NOT_OFFERED[model.protocol] ?? 'InvalidAction',
    `hsmlab does not have the operation ${name.slice(0, NAME_LENGTH_MAX)} of ${model.title}. ${offers ?? `It has ${Object.keys(rows).join(', ')}.`}`,
  )

/** Parses, authenticates, authorizes and runs one call. Each step can fail the call. */
const perform = async (
  env: FrontEnv,
  service: Service,
  incoming: HttpIncoming,
  form: HttpRequest,
  id: string,
  known: CallContext,
): Promise<CallResult> => {
  const { model, rows, invalid = 'ValidationException' } = service
  const protocol = protocolOf(model, form)
  const named = await decompressRequest(service, form)
  if (E.isLeft(named)) return refused(named.left)
  const operation = protocol.find(model, named.right)
  if (E.isLeft(operation)) return refused(operation.left)
  const found = operation.right
  known.found = found
  const row = Object.hasOwn(rows, found.name) ? rows[found.name] : undefined
  if (row === undefined) return refused(notOffered(service, found.name))
  if (incoming.refusal !== undefined) return refused(awsError('ServiceUnavailable', incoming.refusal, 503))
  // SDKs generate a new ClientToken for each call of the program.
  const fingerprint = (): number => fingerprintOf({ ...known.input, ClientToken: '' })
  if (env.watch?.isOn() === true)
    known.watched = await watchRequest(env.watch, env, actionOf(model, found.name), incoming, fingerprint)
  const note = known.watched?.note
  if (note !== undefined) noteObject(note, found)
  const onRead = (request: HttpRequest): void => note && noteCiphertext(note, model, found, request)

  const streaming = streamingMember(model, found.name)
  const { isUnsigned = false, documentSizeMax } = model.operations[found.name] ?? {}
  const arrival = { access: env.access, incoming, isStreaming: streaming !== undefined, documentSizeMax }
  const received = await (service.edge === undefined
    ? receive(arrival, { form, signingName: model.signingName, isUnsigned, bodySizeMax: service.bodySizeMax, onRead })
    : service.edge.receive(arrival))
  if (E.isLeft(received)) return refused(received.left)
  const { caller, request, stream, trailers } = received.right
  known.caller = caller

  // The signature covers the bytes as they were sent, before decompression.
  const whole = request === form ? named : await decompressRequest(service, request)
  if (E.isLeft(whole)) return refused(whole.left)
  const read = protocol.read(model, found, whole.right, new Set(row.hides))
  if (E.isLeft(read)) {
    const { kind, message } = read.left
    const error =
      protocol.fault?.(read.left) ?? awsError(kind === 'malformed' ? 'SerializationException' : invalid, message)
    return refused(error)
  }
  const input = streaming === undefined ? read.right : { ...read.right, [streaming]: stream }
  known.input = input
  const run = (): Promise<CallResult> =>
    runCall(env, service, found.name, input, { caller, requestId: id, trailers, note }, known.watched, incoming)
  known.watched?.line?.describe(describeInput(input))
  return known.watched?.line?.within(run) ?? run()
}

const responseTo = (
  { model, edge }: Service,
  id: string,
  form: HttpRequest,
  known: CallContext,
  outcome: CallResult['outcome'],
): HttpResponse => {
  const { found } = known
  if (E.isLeft(outcome)) known.errorCode = outcome.left.code
  const protocol = protocolOf(model, form)
  const explained = (error: AwsError): AwsError => edge?.explain(error, found, form) ?? error
  const response = E.isLeft(outcome)
    ? protocol.refuse(model, id, explained(protocol.named(outcome.left)))
    : protocol.answer(model, found?.name ?? '', id, outcome.right)
  const finished = edge?.finish(response, id, form) ?? response
  invariant(Object.values(finished.headers).every(isHeaderValue), 'the headers of an answer are Latin-1 text')
  return finished
}

/** The error name for the trace of a failed call. CBOR errors have no header with their code. */
const failureOf = ({ status, headers }: HttpResponse, { errorCode }: CallContext): string | undefined => {
  if (status < 400) return undefined
  return (headers['smithy-protocol'] === undefined ? headers['x-amzn-errortype'] : errorCode) ?? String(status)
}

/**
 * The AWS endpoint. For each request it finds the service and operation, authenticates the caller, reads the input, authorizes and runs the
 * call, records it and responds. Requests for services that hsmlab does not have are refused in their own protocol. An exception in any
 * step is logged as a bug, and returns status 500 in the service's protocol.
 */
export const awsFront = (env: FrontEnv, services: ReadonlyArray<Service>): HttpHandler<HttpIncoming> => {
  const { random, logger, tracer } = env
  const byId = new Map(services.map((service) => [service.model.serviceId, service]))
  const served = new Set(byId.keys())
  const formSizeMax = Math.max(
    ...services.map(({ model, bodySizeMax = 0 }) => (model.protocol === 'query' ? bodySizeMax : 0)),
    BODY_SIZE_MAX,
  )
  const serve = async (
    service: Service,
    incoming: HttpIncoming,
    sent: HttpRequest,
    known: CallContext,
  ): Promise<HttpResponse> => {
    const form = service.edge?.locate(sent) ?? sent
    const trace = tracer?.current()
    const id = trace === undefined ? requestId(random) : requestIdOf(trace)
    const answer = service.edge?.answer(form)
    if (answer !== undefined) {
      if (E.isRight(answer)) return service.edge?.finish(answer.right, id, form) ?? answer.right
      reportRefusal(env, { service, request: incoming }, answer.left)
      reportAnswer(env, { service, request: incoming }, answer.left)
      return responseTo(service, id, form, {}, answer)
    }
    const untilExpired = admitShortSession(env, incoming)
    let result: CallResult | undefined
    let response: HttpResponse
    try {
      result = await perform(env, service, incoming, form, id, known)
      response = responseTo(service, id, form, known, result.outcome)
    } catch (cause) {
      const fields = { service: service.model.serviceId, operation: known.found?.name, requestId: id }
      result = { asks: [], ...result, outcome: E.left(errorOfException(logger, cause, fields)) }
      response = responseTo(service, id, form, known, result.outcome)
    }
    const { found, caller, input, watched } = known
    const { outcome, asks, noted, eventId } = result
    const operation = found?.name
    await finishCall(env, {
      service,
      requestId: id,
      operation,
      caller,
      input,
      outcome,
      asks,
      noted,
      eventId,
      request: incoming,
      faults: watched?.faults,
    })
    if (untilExpired !== undefined) await untilExpired()
    // CloudTrail has already recorded the real outcome, even if an injected fault now replaces the response.
    const lost = watched?.after && (await suffer(service, watched.after))
    const answered = { service, operation, caller, asks, request: incoming, faults: watched?.faults }
    reportAnswer(env, { ...answered, input }, lost ?? (E.isLeft(outcome) ? outcome.left : undefined), watched)
    if (lost === undefined) return response
    reportRefusal(env, answered, lost)
    await closeBody(response.body)
    return responseTo(service, id, form, known, E.left(lost))
  }
  return async (incoming) => {
    // Forms name their operation in the body.
    const form =
      isForm(incoming) && !isForBucket(incoming) ? await readWhole(incoming, formSizeMax) : withBody(incoming, NOTHING)
    const known = findService(form, served)
    if (known === undefined) return noSuchPage(form)
    const service = byId.get(known.serviceId)
    if (service === undefined) {
      const id = requestId(random)
      logger.log('info', 'AWS API request for a service that is not here', { requestId: id, service: known.serviceId })
      reportAbsent(env, known.serviceId, absenceOf(known, form), incoming)
      return refuseAbsent(form, known, id)
    }
    const call: CallContext = {}
    if (tracer === undefined) return serve(service, incoming, form, call)
    return tracer.run(
      { name: `AWS API ${known.serviceId}` },
      () => serve(service, incoming, form, call),
      (response) => failureOf(response, call),
    )
  }
}
