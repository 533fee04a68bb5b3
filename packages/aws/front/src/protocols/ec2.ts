import { type AwsError, awsError } from '../aws-error.ts'
import { writeXmlStructure, xmlDocument, xmlError } from '../codec/write-xml.ts'
import { shapeOf } from '../service-model.ts'
import { type Protocol, statusOf } from './protocol.ts'
import { findAction, readAction } from './query.ts'

const XML = 'text/xml;charset=UTF-8'
const CREDENTIALS = 'AWS was not able to validate the provided access credentials'
const NOT_ALLOWED = 'You are not authorized to perform this operation.'

/** "Error codes for the Amazon EC2 API": the codes whose status is not 400. */
const STATUS: Readonly<Record<string, number>> = {
  AuthFailure: 401,
  DryRunOperation: 412,
  InternalError: 500,
  InvalidRequest: 400,
  ServiceUnavailable: 503,
  Unavailable: 503,
  UnauthorizedOperation: 403,
}

const renamed = ({ code, message, reasonCode }: AwsError): readonly [code: string, message: string] => {
  if (reasonCode === 'clock-skew') return ['RequestExpired', `Request has expired. ${message}`]
  switch (code) {
    case 'UnrecognizedClientException':
    case 'InvalidSignatureException':
      return ['AuthFailure', CREDENTIALS]
    case 'ExpiredTokenException':
      return ['RequestExpired', 'Request has expired.']
    case 'AccessDeniedException':
      return ['UnauthorizedOperation', `${NOT_ALLOWED} ${message}`]
    case 'InternalFailure':
      return ['InternalError', message]
    case 'SerializationException':
    case 'ValidationException':
      return ['InvalidParameterValue', message]
    case 'RequestEntityTooLargeException':
      return ['InvalidRequest', message]
    default:
      return [code.replace(/Exception$/, ''), message]
  }
}

/** "AWS EC2 query protocol" (Smithy specification). */
export const ec2Protocol: Protocol = {
  find: findAction,
  read: readAction,
  answer: (model, name, requestId, output) => {
    const shape = model.operations[name]?.output
    const members = shape === undefined ? { return: true } : writeXmlStructure(model, shapeOf(model, shape), output)
    return {
      status: 200,
      headers: { 'content-type': XML, 'x-amzn-requestid': requestId },
      body: xmlDocument(`${name}Response`, { requestId, ...members }, `${model.xmlNamespace}/`),
    }
  },
  refuse: (model, requestId, error) => ({
    status: statusOf(model, error),
    headers: { 'content-type': XML, 'x-amzn-requestid': requestId },
    body: xmlError('Response', {
      Errors: { Error: { Code: error.code, Message: error.message } },
      RequestID: requestId,
    }),
  }),
  fault: (fault) => {
    const [missing] = fault.kind === 'invalid' ? fault.missing : []
    return missing === undefined
      ? undefined
      : awsError('MissingParameter', `The request must contain the parameter ${missing}`)
  },
  named: (error) => {
    const [code, message] = renamed(error)
    const { status } = error
    return awsError(code, message, code === error.code ? (status ?? STATUS[code]) : (STATUS[code] ?? status))
  },
}
