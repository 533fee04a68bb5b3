import type * as E from 'fp-ts/lib/Either.js'
import type { HttpRequest, HttpResponse } from '@hsmlab/ports'
import type { AwsError } from '../aws-error.ts'
import type { InputFault } from '../codec/read-input.ts'
import type { ServiceModel } from '../service-model.ts'

/** An operation of the model, with the labels from the request's path. */
export type OperationMatch = Readonly<{ name: string; labels: Readonly<Record<string, string>> }>

export type Input = Readonly<Record<string, unknown>>

/** The wire format of a service's requests and responses. */
export interface Protocol {
  /** Finds the operation of a request. */
  readonly find: (model: ServiceModel, request: HttpRequest) => E.Either<AwsError, OperationMatch>
  /** Reads the members of a request, except for a streaming member. */
  readonly read: (
    model: ServiceModel,
    found: OperationMatch,
    request: HttpRequest,
    hidden: ReadonlySet<string>,
  ) => E.Either<InputFault, Input>
  readonly answer: (model: ServiceModel, name: string, requestId: string, output: Input) => HttpResponse
  readonly refuse: (model: ServiceModel, requestId: string, error: AwsError) => HttpResponse
  /** The protocol's error for an invalid input. If it is `undefined`, the service's error is used. */
  readonly fault?: (fault: InputFault) => AwsError | undefined
  /** Translates the codes and statuses of AWS JSON to those of this protocol ("Common Errors"). */
  readonly named: (error: AwsError) => AwsError
}

/** The content type in lower case, without its parameters. */
export const mediaTypeOf = ({ headers }: HttpRequest): string =>
  (headers['content-type'] ?? '').split(';', 1).join('').trim().toLowerCase()

/** Errors of the server that every service may return ("Common Errors"). Most models do not list them. */
const COMMON_SERVER_ERROR =
  /^(?:(Internal(?:Error|Failure|Serv(?:er|ice)\w*))|ServiceUnavailable|Unavailable|SlowDown)(?:Exception)?$/

const commonStatusOf = (code: string): number => {
  const found = COMMON_SERVER_ERROR.exec(code)
  if (found === null) return 400
  return found[1] === undefined ? 503 : 500
}

/** The HTTP status of an error according to the model. Server faults have 500. */
export const statusOf = ({ shapes }: ServiceModel, { code, status }: AwsError): number => {
  if (status !== undefined) return status
  const shape = shapes[code] ?? Object.values(shapes).find(({ error }) => error?.code === code)
  if (shape === undefined) return commonStatusOf(code)
  return shape.error?.httpStatusCode ?? (shape.fault === true ? 500 : 400)
}

/** The member that holds an error's text in this service: `message` or `Message`. */
export const messageMemberOf = ({ shapes }: ServiceModel, code: string): string => {
  const errors = [shapes[code], ...Object.values(shapes).filter(({ exception }) => exception === true)]
  const names = errors.flatMap((shape) => Object.keys(shape?.members ?? {}))
  return names.find((name) => name.toLowerCase() === 'message') ?? 'message'
}
