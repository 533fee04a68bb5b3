import type * as E from 'fp-ts/lib/Either.js'
import type { HttpRequest, HttpResponse } from '@hsmlab/ports'
import type { AwsError } from '../aws-error.ts'
import type { InputFault } from '../codec/read-input.ts'
import type { ServiceModel } from '../service-model.ts'

/** An operation of the model, with what its path says. */
export type Found = Readonly<{ name: string; labels: Readonly<Record<string, string>> }>

export type Input = Readonly<Record<string, unknown>>

/** How a service's requests and answers look on the wire. */
export interface Protocol {
  /** Right: the operation that a request names. */
  readonly find: (model: ServiceModel, request: HttpRequest) => E.Either<AwsError, Found>
  /** The members of a request. A streaming member is not among them. */
  readonly read: (
    model: ServiceModel,
    found: Found,
    request: HttpRequest,
    hidden: ReadonlySet<string>,
  ) => E.Either<InputFault, Input>
  readonly answer: (model: ServiceModel, name: string, requestId: string, output: Input) => HttpResponse
  readonly refuse: (model: ServiceModel, requestId: string, error: AwsError) => HttpResponse
  /** The protocol's own error for an input that does not fit the model; `undefined`: the service's. */
  readonly fault?: (fault: InputFault) => AwsError | undefined
  /** The protocol's own names and statuses for errors that have others in AWS JSON ("Common Errors"). */
  readonly named: (error: AwsError) => AwsError
}

/** The content type in lower case, without its parameters. */
export const mediaTypeOf = ({ headers }: HttpRequest): string =>
  (headers['content-type'] ?? '').split(';', 1).join('').trim().toLowerCase()

/** Errors of the server that every service may return ("Common Errors"). Most models do not list them. */
const COMMON_SERVER_ERROR =
  /^(?:(Internal(?:Error|Failure|Server\w*))|ServiceUnavailable|Unavailable|SlowDown)(?:Exception)?$/

const commonStatusOf = (code: string): number => {
  const found = COMMON_SERVER_ERROR.exec(code)
  if (found === null) return 400
  return found[1] === undefined ? 503 : 500
}

/** The status that the model has for an error: 500 for the service's own faults. */
export const statusOf = ({ shapes }: ServiceModel, { code, status }: AwsError): number => {
  if (status !== undefined) return status
  const shape = shapes[code] ?? Object.values(shapes).find(({ error }) => error?.code === code)
  if (shape === undefined) return commonStatusOf(code)
  return shape.error?.httpStatusCode ?? (shape.fault === true ? 500 : 400)
}

/** The name under which a service's errors carry their text: `message` or `Message`. */
export const messageMemberOf = ({ shapes }: ServiceModel, code: string): string => {
  const errors = [shapes[code], ...Object.values(shapes).filter(({ exception }) => exception === true)]
  const names = errors.flatMap((shape) => Object.keys(shape?.members ?? {}))
  return names.find((name) => name.toLowerCase() === 'message') ?? 'message'
}
