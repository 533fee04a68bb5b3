import { encode } from 'cborg'
import type { HttpRequest, HttpResponse } from '@hsmlab/ports'
import { signatureScope } from '../access/signature-scope.ts'
import { formOf } from '../codec/form.ts'
import { xmlDocument } from '../codec/write-xml.ts'
import { isCborRequest, RPC_V2_CBOR } from '../protocols/rpc-route.ts'
import type { KnownService } from './known-service.ts'

const DEFAULT_REGION = 'us-east-1'
const JSON_TYPE = /^application\/x-amz-json-1\.[01]/

/**
 * The endpoint variable of a service, such as `AWS_ENDPOINT_URL_DYNAMODB_STREAMS` ("Service-specific endpoints", AWS SDKs and Tools
 * Reference Guide).
 */
const variableOf = ({ serviceId }: KnownService): string =>
  `AWS_ENDPOINT_URL_${serviceId.replace(/[ -]/g, '_').toUpperCase()}`

/** Alternatives for missing services that users' files often combine with a cluster or a key. */
const WAYS_OUT: Readonly<Record<string, string>> = {
  CloudFormation: "Make the stack's resources with Terraform or the AWS CLI.",
  Lambda: "Run the function's code as a local program, with the variables of `hsmlab env`.",
  'Secrets Manager': 'Give the secret as a variable, or encrypt it with KMS and keep it in S3.',
  SNS: 'Leave out the topic, its subscriptions and the settings that name it.',
  SSM: 'Give parameters as variables. For an image, use data "aws_ami" with most_recent = true, owners = ["amazon"] and the filter name = "al2023-ami-2023.*-x86_64".',
}

/** The error message for calls of a service that hsmlab does not have. */
export const absenceOf = (service: KnownService, request: HttpRequest): string => {
  const region = signatureScope(request)?.region ?? DEFAULT_REGION
  const address = `https://${service.host.replace('{region}', region)}`
  const wayOut = WAYS_OUT[service.serviceId]
  return `hsmlab does not have ${service.title}. ${wayOut === undefined ? '' : `${wayOut} `}To send its calls to AWS instead, set ${variableOf(service)}=${address}, or give that address to aws --endpoint-url. The kits for Node and pytest let a call reach AWS only with the option "services".`
}

type Form = Readonly<{ contentType: string; body: string | Uint8Array; headers?: Record<string, string> }>

/** AWS's own error codes for unsupported operations. */
const [UNKNOWN_OPERATION, INVALID_ACTION, NOT_IMPLEMENTED] = [
  'UnknownOperationException',
  'InvalidAction',
  'NotImplemented',
]

const xml = (body: string): Form => ({ contentType: 'text/xml', body })
const error = (Code: string, Message: string) => ({ Error: { Type: 'Sender', Code, Message } })

/** Formats the error in the request's protocol. A service may support several, and the client can parse only the protocol that it used. */
const formFor = (request: HttpRequest, service: KnownService, message: string, id: string): Form => {
  const { headers } = request
  if (isCborRequest(request)) {
    const body = encode({ __type: `com.amazon.coral.service#${UNKNOWN_OPERATION}`, message })
    return { contentType: 'application/cbor', body, headers: { 'smithy-protocol': RPC_V2_CBOR } }
  }
  if (headers['x-amz-target'] !== undefined) {
    const [contentType = 'application/x-amz-json-1.0'] = JSON_TYPE.exec(headers['content-type'] ?? '') ?? []
    return { contentType, body: JSON.stringify({ __type: UNKNOWN_OPERATION, message }) }
  }
  if (service.protocol === 'ec2' || service.serviceId === 'SimpleDB') {
    const errors = { Error: { Code: INVALID_ACTION, Message: message } }
    return xml(xmlDocument('Response', { Errors: errors, RequestID: id }))
  }
  if (formOf(request) !== undefined) {
    return xml(xmlDocument('ErrorResponse', { ...error(INVALID_ACTION, message), RequestId: id }))
  }
  if (service.serviceId === 'S3') {
    return xml(xmlDocument('Error', { Code: NOT_IMPLEMENTED, Message: message, RequestId: id }))
  }
  if (service.protocol === 'rest-xml') {
    return xml(xmlDocument('ErrorResponse', { ...error(NOT_IMPLEMENTED, message), RequestId: id }))
  }
  return { contentType: 'application/json', body: JSON.stringify({ message }) }
}

/**
 * Refuses a request to a service that hsmlab does not have. SDKs do not retry status 400. A response to HEAD has no body, so only its
 * status can signal the cause.
 */
export const refuseAbsent = (request: HttpRequest, service: KnownService, id: string): HttpResponse => {
  const message = absenceOf(service, request)
  const { contentType, headers = {}, ...content } = formFor(request, service, message, id)
  const type = contentType.includes('json') ? { 'x-amzn-errortype': UNKNOWN_OPERATION } : {}
  return {
    status: request.method === 'HEAD' ? 501 : 400,
    headers: { 'content-type': contentType, 'x-amzn-requestid': id, ...type, ...headers },
    ...content,
  }
}
