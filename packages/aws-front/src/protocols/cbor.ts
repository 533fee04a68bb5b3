import { decode, encode, Tagged, Token, Type } from 'cborg'
import * as E from 'fp-ts/lib/Either.js'
import { type Json, unlessThrown } from '@hsmlab/event-sourcing'
import { awsError } from '../aws-error.ts'
import { readInput } from '../codec/read-input.ts'
import { writeStructure } from '../codec/write-json.ts'
import { shapeOf } from '../service-model.ts'
import { messageMemberOf, type Protocol, statusOf } from './protocol.ts'

const PATH = /^\/service\/[\w.]+\/operation\/(\w{1,128})$/

/** Seconds since 1970 (RFC 8949 §3.4.2). */
const EPOCH_TIME = 1
/** No tag of CBOR: it marks a number that is to be written as a float even if it is whole. */
const FLOAT = Number.MAX_SAFE_INTEGER

const DECODING = { tags: { [EPOCH_TIME]: (content: () => unknown): unknown => content() } }
const ENCODING = {
  float64: true,
  typeEncoders: { Tagged: ({ tag, value }: Tagged) => (tag === FLOAT ? [new Token(Type.float, value)] : null) },
}

const mark = (type: 'timestamp' | 'double', value: number): Json =>
  (type === 'double'
    ? new Tagged(FLOAT, value)
    : new Tagged(EPOCH_TIME, mark('double', Math.round(value / 1000) / 1000))) as unknown as Json

const nameOf = (name: string): string => name

const headersOf = (requestId: string): Readonly<Record<string, string>> => ({
  'smithy-protocol': 'rpc-v2-cbor',
  'content-type': 'application/cbor',
  'x-amzn-requestid': requestId,
})

/** "Smithy RPC v2 CBOR protocol" (Smithy specification). */
export const cborProtocol: Protocol = {
  find: ({ targetPrefix = '' }, { path }) => {
    const name = PATH.exec(path)?.[1]
    return name === undefined
      ? E.left(awsError('UnknownOperationException', `The path must be /service/${targetPrefix}/operation/NAME.`, 404))
      : E.right({ name, labels: {} })
  },
  read: (model, { name }, { body }, hidden) => {
    const value = body.length === 0 ? {} : unlessThrown(() => decode(body, DECODING) as Json)
    if (value === undefined) return E.left({ kind: 'malformed', message: 'The request body is not valid CBOR.' })
    const options = { model, isText: false, nameOf, hidden, isAnsweredInXml: model.isQueryCompatible === true }
    return readInput(options, model.operations[name]?.input, value)
  },
  answer: (model, name, requestId, output) => {
    const shape = model.operations[name]?.output
    const options = { model, nameOf, timestampFormat: 'unixTimestamp', mark } as const
    const body = shape === undefined ? {} : writeStructure(options, shapeOf(model, shape), output)
    return { status: 200, headers: headersOf(requestId), body: encode(body, ENCODING) }
  },
  refuse: (model, requestId, error) => ({
    status: statusOf(model, error),
    headers: headersOf(requestId),
    body: encode({ __type: error.code, [messageMemberOf(model, error.code)]: error.message }),
  }),
  named: (error) => error,
}
