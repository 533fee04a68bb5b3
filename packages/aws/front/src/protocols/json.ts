import * as E from 'fp-ts/lib/Either.js'
import { parseJsonBytes } from '@hsmlab/base'
import { refuse } from '../aws-error.ts'
import { readInput } from '../codec/read-input.ts'
import { writeStructure } from '../codec/write-json.ts'
import { type ServiceModel, shapeOf } from '../service-model.ts'
import { mediaTypeOf, messageMemberOf, type Protocol, statusOf } from './protocol.ts'
import { RPC_V2_CBOR, shortNameOf } from './rpc-route.ts'

const contentTypeOf = ({ jsonVersion = '1.0' }: ServiceModel): string => `application/x-amz-json-${jsonVersion}`

const unknown = (message: string) => refuse('UnknownOperationException', message)

/** Checks only the syntax. The front checks that hsmlab has the operation. */
const OPERATION = /^\w{1,128}$/

const plainName = (name: string): string => name

/**
 * The operation in a target, or an empty string if the target is for another service. SDK v3 and Terraform send only the last segment of a
 * long prefix.
 */
const operationIn = (target: string, targetPrefix: string): string => {
  if (target.startsWith(`${targetPrefix}.`)) return target.slice(targetPrefix.length + 1)
  const short = shortNameOf(targetPrefix)
  return target.startsWith(`${short}.`) ? target.slice(short.length + 1) : ''
}

/** "AWS JSON 1.0 protocol", "AWS JSON 1.1 protocol" (Smithy specification). */
export const jsonProtocol: Protocol = {
  find: (model, request) => {
    const { title, targetPrefix = '' } = model
    if (request.path !== '/') {
      return unknown(
        `AWS JSON requests go to the path /. CBOR requests need the header Smithy-Protocol: ${RPC_V2_CBOR}.`,
      )
    }
    const name = operationIn(request.headers['x-amz-target'] ?? '', targetPrefix)
    if (!OPERATION.test(name)) {
      return unknown(`X-Amz-Target must be ${targetPrefix}. and an operation of ${title}.`)
    }
    const contentType = contentTypeOf(model)
    return mediaTypeOf(request) === contentType
      ? E.right({ name, labels: {} })
      : unknown(`Content-Type must be ${contentType}.`)
  },
  read: (model, { name }, { body }, hidden) => {
    const value = body.length === 0 ? {} : parseJsonBytes(body)
    if (value === undefined) return E.left({ kind: 'malformed', message: 'The request body is not valid JSON.' })
    const isAnsweredInXml = model.isQueryCompatible === true
    const options = { model, isText: false, nameOf: plainName, hidden, isAnsweredInXml }
    return readInput(options, model.operations[name]?.input, value)
  },
  answer: (model, name, requestId, output) => {
    const shape = model.operations[name]?.output
    const options = { model, nameOf: plainName, timestampFormat: 'unixTimestamp' } as const
    const body = shape === undefined ? {} : writeStructure(options, shapeOf(model, shape), output)
    return {
      status: 200,
      headers: { 'content-type': contentTypeOf(model), 'x-amzn-requestid': requestId },
      body: JSON.stringify(body),
    }
  },
  refuse: (model, requestId, error) => ({
    status: statusOf(model, error),
    headers: {
      'content-type': contentTypeOf(model),
      'x-amzn-requestid': requestId,
      'x-amzn-errortype': error.code,
    },
    body: JSON.stringify({
      __type: error.code,
      // Some KMS errors have no message.
      ...(error.message === '' ? {} : { [messageMemberOf(model, error.code)]: error.message }),
    }),
  }),
  named: (error) => error,
}
