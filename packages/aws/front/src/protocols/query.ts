import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, refuse } from '../aws-error.ts'
import { formOf, textAt } from '../codec/form.ts'
import { readFormInput } from '../codec/read-form.ts'
import { readInput } from '../codec/read-input.ts'
import { writeXmlStructure, xmlDocument, xmlError } from '../codec/write-xml.ts'
import { shapeOf } from '../service-model.ts'
import { type Protocol, statusOf } from './protocol.ts'

const XML = 'text/xml'

/** "Common Errors" of the services that use the query protocol. */
const COMMON: Readonly<Record<string, readonly [code: string, status: number]>> = {
  AccessDeniedException: ['AccessDenied', 403],
  ExpiredTokenException: ['ExpiredToken', 403],
  IncompleteSignatureException: ['IncompleteSignature', 400],
  InvalidSignatureException: ['SignatureDoesNotMatch', 403],
  MissingAuthenticationTokenException: ['MissingAuthenticationToken', 403],
  RequestEntityTooLargeException: ['RequestEntityTooLarge', 413],
  SerializationException: ['MalformedInput', 400],
  ServiceUnavailableException: ['ServiceUnavailable', 503],
  UnrecognizedClientException: ['InvalidClientTokenId', 403],
  ValidationException: ['ValidationError', 400],
}

/** Reads the `Action` of a form, for the query and EC2 protocols. */
export const findAction: Protocol['find'] = (_, request) => {
  const form = formOf(request)
  const name = form && textAt(form, 'Action')
  return name === undefined || name === ''
    ? refuse('MissingAction', 'The request is missing an action or a required parameter.')
    : E.right({ name, labels: {} })
}

export const readAction: Protocol['read'] = (model, { name }, request, hidden) => {
  const input = model.operations[name]?.input
  if (input === undefined) return E.right({})
  const value = readFormInput(model, shapeOf(model, input), formOf(request) ?? { below: new Map() })
  return readInput({ model, isText: true, nameOf: (member) => member, hidden, isAnsweredInXml: true }, input, value)
}

const named = (error: AwsError): AwsError => {
  const [code, status] = COMMON[error.code] ?? []
  return code === undefined ? error : { ...error, code, status: error.status ?? status }
}

/** "AWS query protocol" (Smithy specification). */
export const queryProtocol: Protocol = {
  find: findAction,
  read: readAction,
  answer: (model, name, requestId, output) => {
    const { output: shape, resultWrapper = `${name}Result` } = model.operations[name] ?? {}
    const result =
      shape === undefined ? {} : { [resultWrapper]: writeXmlStructure(model, shapeOf(model, shape), output) }
    const content = { ...result, ResponseMetadata: { RequestId: requestId } }
    return {
      status: 200,
      headers: { 'content-type': XML, 'x-amzn-requestid': requestId },
      body: xmlDocument(`${name}Response`, content, model.xmlNamespace),
    }
  },
  refuse: (model, requestId, error) => {
    const status = statusOf(model, error)
    const detail = { Type: status < 500 ? 'Sender' : 'Receiver', Code: error.code, Message: error.message }
    return {
      status,
      headers: { 'content-type': XML, 'x-amzn-requestid': requestId },
      body: xmlError('ErrorResponse', { Error: detail, RequestId: requestId }, model.xmlNamespace),
    }
  },
  named,
}
