import { encode, Tagged, Token, Type } from 'cborg'
import * as E from 'fp-ts/lib/Either.js'
import type { Json } from '@hsmlab/base'
import type { HttpRequest, HttpResponse } from '@hsmlab/ports'
import { type AwsError, type Refusal, refuse } from '../aws-error.ts'
import { EPOCH_TIME_TAG, readCbor } from '../codec/read-cbor.ts'
import { readInput } from '../codec/read-input.ts'
import { writeTimestamp } from '../codec/timestamps.ts'
import { writeStructure } from '../codec/write-json.ts'
import { type Micros, type ServiceModel, shapeOf } from '../service-model.ts'
import { type OperationMatch, mediaTypeOf, messageMemberOf, type Protocol, statusOf } from './protocol.ts'
import { RPC_V2_CBOR, rpcRouteOf, shortNameOf } from './rpc-route.ts'

const MEDIA_TYPE = 'application/cbor'

/** A pseudo-tag that is never sent. It forces a whole number to be encoded as a float. */
const FLOAT = Number.MAX_SAFE_INTEGER

const ENCODING = {
  float64: true,
  typeEncoders: { Tagged: ({ tag, value }: Tagged) => (tag === FLOAT ? [new Token(Type.float, value)] : null) },
}

const NATIVE = {
  blob: (bytes: Uint8Array): Json => bytes as unknown as Json,
  float: (value: number): Json => new Tagged(FLOAT, value) as unknown as Json,
  timestamp: (at: Micros): Json =>
    new Tagged(EPOCH_TIME_TAG, new Tagged(FLOAT, writeTimestamp(at, 'unixTimestamp'))) as unknown as Json,
}

const nameOf = (name: string): string => name

/** An operation without an output has no body and no content type. */
const responseOf = (status: number, requestId: string, content: unknown): HttpResponse => {
  const headers = { 'smithy-protocol': RPC_V2_CBOR, 'x-amzn-requestid': requestId }
  if (content === undefined) return { status, headers, body: '' }
  return { status, headers: { ...headers, 'content-type': MEDIA_TYPE }, body: encode(content, ENCODING) }
}

const unknown = (message: string, status = 400): Refusal => refuse('UnknownOperationException', message, status)

const find = (model: ServiceModel, request: HttpRequest): E.Either<AwsError, OperationMatch> => {
  const { title, targetPrefix, namespace = '' } = model
  if (targetPrefix === undefined) {
    return unknown(`${title} does not accept Smithy RPC v2 CBOR in hsmlab. Use its ${model.protocol} protocol.`)
  }
  const name = shortNameOf(targetPrefix)
  const route = rpcRouteOf(request)
  if (route === undefined || ![name, `${namespace}.${name}`, targetPrefix].includes(route.service)) {
    return unknown(`The path of a request signed for ${title} must end with /service/${name}/operation/NAME.`, 404)
  }
  const { method, headers } = request
  if (method !== 'POST') return unknown('Smithy RPC v2 requests must use the method POST.', 404)
  if (headers['x-amz-target'] !== undefined || headers['x-amzn-target'] !== undefined) {
    return unknown('Smithy RPC v2 requests must not have the header X-Amz-Target or X-Amzn-Target.')
  }
  return E.right({ name: route.operation, labels: {} })
}

/** "Smithy RPC v2 CBOR protocol" (Smithy specification), for every service that also accepts AWS JSON. */
export const cborProtocol: Protocol = {
  find,
  read: (model, { name }, request, hidden) => {
    const { body } = request
    if (body.length > 0 && mediaTypeOf(request) !== MEDIA_TYPE) {
      return E.left({ kind: 'malformed', message: `Content-Type must be ${MEDIA_TYPE}.` })
    }
    const value = body.length === 0 ? E.right({}) : readCbor(body)
    if (E.isLeft(value)) return E.left({ kind: 'malformed', message: value.left })
    const isAnsweredInXml = model.isQueryCompatible === true
    const options = { model, isText: false, isBinary: true, nameOf, hidden, isAnsweredInXml }
    return readInput(options, model.operations[name]?.input, value.right)
  },
  answer: (model, name, requestId, output) => {
    const shape = model.operations[name]?.output
    const options = { model, nameOf, timestampFormat: 'unixTimestamp', native: NATIVE } as const
    const content = shape === undefined ? undefined : writeStructure(options, shapeOf(model, shape), output)
    return responseOf(200, requestId, content)
  },
  refuse: (model, requestId, error) => {
    const { code, message } = error
    // Errors that the model does not list, such as ThrottlingException, have the protocol's default member.
    const messageMember = model.shapes[code] === undefined ? 'message' : messageMemberOf(model, code)
    return responseOf(statusOf(model, error), requestId, {
      __type: model.namespace === undefined ? code : `${model.namespace}#${code}`,
      ...(message === '' ? {} : { [messageMember]: message }),
    })
  },
  named: (error) => error,
}
