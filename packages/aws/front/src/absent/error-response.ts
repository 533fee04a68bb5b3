import { encode } from 'cborg'
import type { HttpRequest, HttpResponse } from '@hsmlab/ports'
import { formOf } from '../codec/form.ts'
import { xmlDocument } from '../codec/write-xml.ts'
import { isCborRequest, RPC_V2_CBOR } from '../protocols/rpc-route.ts'
import type { KnownService } from './known-service.ts'

const JSON_TYPE = /^application\/x-amz-json-1\.[01]/

/** `codes`: the error code in each family of protocols. */
type ErrorTemplate = Readonly<{
  status: number
  message: string
  codes: Readonly<Record<'json' | 'ec2' | 'query' | 'rest', string>>
}>

type Form = Readonly<{ contentType: string; body: string | Uint8Array; headers?: Record<string, string> }>

const xml = (body: string): Form => ({ contentType: 'text/xml', body })
const error = (Code: string, Message: string) => ({ Error: { Type: 'Sender', Code, Message } })

/** Formats the error in the request's protocol. A service may support several, and the client can parse only the protocol that it used. */
const formFor = (request: HttpRequest, service: KnownService, id: string, { codes, message }: ErrorTemplate): Form => {
  const { headers } = request
  if (isCborRequest(request)) {
    const body = encode({ __type: `com.amazon.coral.service#${codes.json}`, message })
    return { contentType: 'application/cbor', body, headers: { 'smithy-protocol': RPC_V2_CBOR } }
  }
  if (headers['x-amz-target'] !== undefined) {
    const [contentType = 'application/x-amz-json-1.0'] = JSON_TYPE.exec(headers['content-type'] ?? '') ?? []
    return { contentType, body: JSON.stringify({ __type: codes.json, message }) }
  }
  if (service.protocol === 'ec2' || service.serviceId === 'SimpleDB') {
    const errors = { Error: { Code: codes.ec2, Message: message } }
    return xml(xmlDocument('Response', { Errors: errors, RequestID: id }))
  }
  if (formOf(request) !== undefined) {
    return xml(xmlDocument('ErrorResponse', { ...error(codes.query, message), RequestId: id }))
  }
  if (service.serviceId === 'S3') {
    return xml(xmlDocument('Error', { Code: codes.rest, Message: message, RequestId: id }))
  }
  if (service.protocol === 'rest-xml') {
    return xml(xmlDocument('ErrorResponse', { ...error(codes.rest, message), RequestId: id }))
  }
  return { contentType: 'application/json', body: JSON.stringify({ message }) }
}

/** An error of any AWS service, without that service's model. */
export const errorResponse = (
  request: HttpRequest,
  service: KnownService,
  id: string,
  refusal: ErrorTemplate,
): HttpResponse => {
  const { contentType, headers = {}, body } = formFor(request, service, id, refusal)
  const type = contentType.includes('json') ? { 'x-amzn-errortype': refusal.codes.json } : {}
  return {
    status: refusal.status,
    headers: { 'content-type': contentType, 'x-amzn-requestid': id, ...type, ...headers },
    body,
  }
}
