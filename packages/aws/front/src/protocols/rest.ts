import * as E from 'fp-ts/lib/Either.js'
import { canonicalJson, type Json, parseJsonBytes, toBase64, utf8Bytes, utf8Text } from '@hsmlab/base'
import type { HttpResponse } from '@hsmlab/ports'
import { type AwsError, refuse } from '../aws-error.ts'
import { type InputFault, readInput, type ReadOptions } from '../codec/read-input.ts'
import { readXml } from '../codec/read-xml.ts'
import { writeStructure } from '../codec/write-json.ts'
import { writeXmlStructure, type Xml, xmlDocument, xmlError } from '../codec/write-xml.ts'
import { type Member, type ServiceModel, type Shape, shapeOf } from '../service-model.ts'
import { boundHeaders, boundInput, findByPath } from './http-binding.ts'
import { type Input, messageMemberOf, type Protocol, statusOf } from './protocol.ts'

const XML_TYPE = 'application/xml'

type Reading = Readonly<{ model: ServiceModel; input: string; hidden: ReadonlySet<string>; refusesUnknown: boolean }>

/** The differences between REST JSON and REST XML. */
type Format = Readonly<{
  contentType: string
  /** Parses the body into the members of a structure, or returns the reason as Left. */
  parse: (reading: Reading, shape: Shape, body: Uint8Array) => E.Either<string, Json>
  print: (model: ServiceModel, name: string, shape: Shape, value: Input) => string
  nameOf: (name: string, member: Member) => string
  refuse: (model: ServiceModel, requestId: string, error: AwsError) => Pick<HttpResponse, 'headers' | 'body'>
  named: (error: AwsError) => AwsError
}>

const isBytes = ({ type }: Shape): boolean => type === 'blob' || type === 'string'
const isBound = ({ location }: Member): boolean => location !== undefined
const nothing: E.Either<InputFault, Input> = E.right({})
const unreadable = (message: string): E.Either<InputFault, never> => E.left({ kind: 'malformed', message })

/** The member that is the whole body, with its shape. */
const payloadOf = (model: ServiceModel, { payload, members }: Shape) => {
  const member = payload === undefined ? undefined : members?.[payload]
  return payload === undefined || member === undefined
    ? undefined
    : { name: payload, member, shape: shapeOf(model, member.shape) }
}

/** Reads the request members that are in the body. */
const readBody = (format: Format, reading: Reading, body: Uint8Array): E.Either<InputFault, Input> => {
  const { model, input, hidden } = reading
  const shape = shapeOf(model, input)
  const options: ReadOptions = {
    model,
    isText: format.contentType === XML_TYPE,
    nameOf: format.nameOf,
    hidden,
    isHere: (_, member) => !isBound(member),
  }
  const payload = payloadOf(model, shape)
  if (payload === undefined) {
    const value = body.length === 0 ? E.right({}) : format.parse(reading, shape, body)
    return E.isLeft(value) ? unreadable(value.left) : readInput(options, input, value.right)
  }
  if (payload.member.streaming === true || payload.shape.streaming === true) return nothing
  // An empty body is an error if the member is required.
  if (body.length === 0)
    return payload.shape.type === 'blob' ? E.right({ [payload.name]: body }) : readInput(options, input, {})
  if (payload.shape.type === 'blob') return E.right({ [payload.name]: body })
  if (payload.shape.type === 'string') {
    const text = utf8Text(body)
    return text === undefined ? unreadable('The request body is not UTF-8.') : E.right({ [payload.name]: text })
  }
  const value = format.parse(reading, payload.shape, body)
  if (E.isLeft(value)) return unreadable(value.left)
  const read = readInput({ ...options, isHere: () => true }, payload.member.shape, value.right)
  return E.isLeft(read) ? read : E.right({ [payload.name]: read.right })
}

const restProtocol = (format: Format): Protocol => ({
  find: (model, request) => {
    const found = findByPath(model, request)
    if (found !== undefined) return E.right(found)
    const message = `${request.method} ${request.path.slice(0, 100)} is not an operation of ${model.title}.`
    return refuse('UnknownOperationException', message, 404)
  },
  read: (model, found, request, hidden) => {
    const { input, refusesUnknown = false } = model.operations[found.name] ?? {}
    if (input === undefined) return E.right({})
    const bound = readInput(
      { model, isText: true, nameOf: (name) => name, hidden, isHere: (_, member) => isBound(member) },
      input,
      boundInput(model, shapeOf(model, input), request, found),
    )
    // A wrong value in the path, query or headers is an invalid argument, not a malformed document.
    if (E.isLeft(bound)) return E.left({ missing: [], ...bound.left, kind: 'invalid' })
    const body = readBody(format, { model, input, hidden, refusesUnknown }, request.body)
    if (E.isRight(body)) return E.right({ ...bound.right, ...body.right })
    // S3 reports a schema violation as a malformed document.
    return format.contentType === XML_TYPE ? unreadable(body.left.message) : body
  },
  answer: (model, name, requestId, output) => {
    const { output: outputName, status = 200 } = model.operations[name] ?? {}
    const headers = { 'x-amzn-requestid': requestId }
    if (outputName === undefined) return { status, headers, body: '' }
    const shape = shapeOf(model, outputName)
    const statusMember = Object.entries(shape.members ?? {}).find(([, { location }]) => location === 'statusCode')?.[0]
    const all = { ...headers, ...boundHeaders(model, shape, output) }
    const answered = {
      status: statusMember === undefined ? status : ((output[statusMember] as number | undefined) ?? status),
    }
    const payload = payloadOf(model, shape)
    if (payload !== undefined) {
      const value = output[payload.name]
      if (value === undefined) return { ...answered, headers: all, body: '' }
      if (isBytes(payload.shape)) return { ...answered, headers: all, body: value as HttpResponse['body'] }
      const body = format.print(model, payload.member.locationName ?? payload.name, payload.shape, value as Input)
      return { ...answered, headers: { 'content-type': format.contentType, ...all }, body }
    }
    // An XML response has no body if all its members are bound to headers.
    const isInHeaders = format.contentType === XML_TYPE && Object.values(shape.members ?? {}).every(isBound)
    if (isInHeaders) return { ...answered, headers: all, body: '' }
    const body = format.print(model, shape.locationName ?? outputName, shape, output)
    return { ...answered, headers: { 'content-type': format.contentType, ...all }, body }
  },
  refuse: (model, requestId, error) => ({ status: statusOf(model, error), ...format.refuse(model, requestId, error) }),
  named: format.named,
})

const FORBIDDEN = /^(AccessDenied|ExpiredToken|UnrecognizedClient|InvalidSignature|MissingAuthenticationToken)/
const JSON_TYPE = 'application/json'

const onWire = (name: string, { locationName }: Member): string => locationName ?? name

/** "AWS REST JSON 1.0 protocol" (Smithy specification). */
export const restJsonProtocol: Protocol = restProtocol({
  contentType: JSON_TYPE,
  parse: (_, __, body) => E.fromNullable('The request body is not valid JSON.')(parseJsonBytes(body)),
  print: (model, _, shape, value) =>
    canonicalJson(writeStructure({ model, nameOf: onWire, timestampFormat: 'unixTimestamp' }, shape, value)),
  nameOf: onWire,
  refuse: (model, requestId, { code, message, members = {} }) => ({
    headers: { 'content-type': JSON_TYPE, 'x-amzn-requestid': requestId, 'x-amzn-errortype': code },
    body: canonicalJson({ [messageMemberOf(model, code)]: message, ...(members as Readonly<Record<string, Json>>) }),
  }),
  named: (error) => (FORBIDDEN.test(error.code) ? { status: 403, ...error } : error),
})

/** The header `x-amz-id-2`, which AWS Support uses to find a request. */
export const hostIdOf = (requestId: string): string => toBase64(utf8Bytes(`hsmlab ${requestId}`))

/** Maps the error codes of AWS JSON to those of S3 ("Error responses", Amazon S3 API Reference). */
const S3_CODES: Readonly<Record<string, readonly [code: string, status: number, message?: string]>> = {
  AccessDenied: ['AccessDenied', 403],
  AccessDeniedException: ['AccessDenied', 403],
  ExpiredTokenException: ['ExpiredToken', 400, 'The provided token has expired.'],
  IncompleteSignatureException: ['AuthorizationHeaderMalformed', 400],
  InternalFailure: ['InternalError', 500],
  InvalidAction: ['NotImplemented', 501],
  InvalidSignatureException: ['SignatureDoesNotMatch', 403],
  MissingAuthenticationTokenException: ['AccessDenied', 403],
  NotImplemented: ['NotImplemented', 501],
  RequestEntityTooLargeException: ['EntityTooLarge', 400],
  SerializationException: ['MalformedXML', 400],
  UnrecognizedClientException: ['InvalidAccessKeyId', 403],
  UnknownOperationException: ['MethodNotAllowed', 405],
  ValidationException: ['InvalidArgument', 400],
}

/** "AWS REST XML protocol" (Smithy specification). The errors of S3 have no envelope; those of S3 Control have one. */
export const restXmlProtocol: Protocol = restProtocol({
  contentType: XML_TYPE,
  parse: readXml,
  print: (model, name, shape, value) => xmlDocument(name, writeXmlStructure(model, shape, value), model.xmlNamespace),
  nameOf: (name) => name,
  refuse: ({ serviceId }, requestId, { code, message, members, headers }) => {
    const error = { Code: code, Message: message, ...(members as Readonly<Record<string, Xml>> | undefined) }
    const ids = { RequestId: requestId, HostId: hostIdOf(requestId) }
    return {
      headers: { 'content-type': XML_TYPE, 'x-amz-request-id': requestId, ...headers },
      body:
        serviceId === 'S3'
          ? xmlError('Error', { ...error, ...ids })
          : xmlError('ErrorResponse', { Error: error, ...ids }),
    }
  },
  named: (error) => {
    const [code, status, message = error.message] = S3_CODES[error.code] ?? []
    return code === undefined ? error : { ...error, code, status, message }
  },
})
