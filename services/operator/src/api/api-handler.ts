import * as E from 'fp-ts/lib/Either.js'
import { isObject, parseJson, utf8Text } from '@hsmlab/base'
import {
  API_OPERATIONS,
  type ApiOperation,
  type ApiOperations,
  type ControlMethods,
  type LocalError,
  type LocalHandlers,
  OPENAPI_PATH,
  openApiDescription,
  valueFromArgument,
} from '@hsmlab/operator-api'
import { type HttpHandler, type HttpIncoming, type HttpResponse, readWhole } from '@hsmlab/ports'
import { hasToken, isFromOtherOrigin, isInTheClear, type PeerAt, TLS_REQUIRED } from '../console/guard.ts'
import type { EventFeed } from '../services.ts'
import { type ApiError, apiOperations, type RequestValues, invalid } from './operations.ts'

const BODY_SIZE_MAX = 65_536
const WHAT = '{what}'

/** HTTP statuses by error code. All other codes mean a conflict with the current state: 409. */
const STATUSES: Readonly<Record<string, number>> = {
  InvalidArgument: 400,
  ActionUnknown: 400,
  CursorInvalid: 400,
  HsmUnknown: 400,
  ServiceUnknown: 400,
  ZoneUnknown: 400,
  Unauthorized: 401,
  OriginRefused: 403,
  TlsRequired: 403,
  NotFound: 404,
  NothingToHeal: 404,
  KeyUnknown: 404,
  MethodNotAllowed: 405,
  ConnectionClosed: 503,
  NotBack: 503,
  NotRunning: 503,
  ServiceAway: 503,
  TooManyQuestions: 503,
}

/** A string is JSON already. */
const json = (status: number, value: unknown, headers: HttpResponse['headers'] = {}): HttpResponse => ({
  status,
  headers: {
    'content-type': 'application/json',
    'x-content-type-options': 'nosniff',
    'cache-control': 'no-store',
    ...headers,
  },
  body: `${typeof value === 'string' ? value : JSON.stringify(value)}\n`,
})

const refuse = ({ code, message, losses }: ApiError, headers?: HttpResponse['headers']): HttpResponse =>
  json(STATUSES[code] ?? 409, { code, message, losses }, headers)

/** Ids, places and kinds of faults need no escapes in a path. */
const isAt = ({ path: pattern }: ApiOperation, path: string): boolean =>
  pattern === path || (pattern.endsWith(WHAT) && pattern === path.replace(/\/[\w-]+$/, `/${WHAT}`))

/** Decodes a query value in the encoding of forms and URLSearchParams. */
const unescaped = (segment: string): string | undefined => {
  try {
    return decodeURIComponent(segment.replaceAll('+', ' '))
  } catch {
    return undefined
  }
}

const readGiven = async (
  { path, query, body }: ApiOperation,
  incoming: HttpIncoming,
): Promise<E.Either<LocalError, RequestValues>> => {
  const pairs = (incoming.query ?? '').split('&').filter((pair) => pair !== '')
  // `DELETE /v1/faults?id=f1` must not heal all faults.
  if (query === undefined && pairs.length > 0) return invalid(`${path} takes no query.`)
  if (path.endsWith(WHAT)) return E.right({ what: incoming.path.slice(path.length - WHAT.length) })
  if (body !== undefined) {
    const { body: bytes } = await readWhole(incoming, BODY_SIZE_MAX)
    const value = bytes.length > BODY_SIZE_MAX ? undefined : parseJson(utf8Text(bytes))
    return isObject(value) ? E.right(value) : invalid(`Send one JSON object of at most ${BODY_SIZE_MAX} bytes.`)
  }
  if (query === undefined) return E.right({})
  const values: Array<readonly [string, unknown]> = []
  for (const pair of pairs) {
    const [key = '', ...rest] = pair.split('=')
    const segment = unescaped(rest.join('='))
    if (segment === undefined) return invalid(`${key} has a % that begins no escape of UTF-8. Write % itself as %25.`)
    if (values.some(([known]) => known === key)) return invalid(`${key} is given twice.`)
    const param = Object.hasOwn(query, key) ? query[key] : undefined
    const isFlag = param?.kind === 'flag' && (segment === 'true' || segment === 'false')
    values.push([key, isFlag ? segment === 'true' : param === undefined ? segment : valueFromArgument(param, segment)])
  }
  return E.right(Object.fromEntries(values))
}

/**
 * The operator's HTTP API, for paths that begin with `/v1/`. It accepts any host name, such as a container's. DNS rebinding gains nothing,
 * because the attacking page lacks the token.
 */
export const apiHandler = (
  handlers: LocalHandlers<ControlMethods>,
  token: string,
  peerAt: PeerAt,
  eventFeed: EventFeed,
): HttpHandler<HttpIncoming> => {
  const operations = apiOperations(handlers, eventFeed)
  const all = Object.entries(API_OPERATIONS) as ReadonlyArray<[keyof ApiOperations, ApiOperation]>
  return async (incoming) => {
    const { method, path } = incoming
    if (isFromOtherOrigin(incoming)) {
      return refuse({ code: 'OriginRefused', message: 'The API does not answer web pages of other origins.' })
    }
    if (path === OPENAPI_PATH && method === 'GET') return json(200, openApiDescription())
    if (isInTheClear(incoming, peerAt)) return refuse({ code: 'TlsRequired', message: TLS_REQUIRED })
    if (!hasToken(incoming, token)) {
      const message = 'Send the header "Authorization: Bearer TOKEN". hsmlab env prints the token as HSMLAB_API_TOKEN.'
      return refuse({ code: 'Unauthorized', message }, { 'www-authenticate': 'Bearer' })
    }
    const here = all.filter(([, operation]) => isAt(operation, path))
    if (here.length === 0) return refuse({ code: 'NotFound', message: `There is nothing here. See ${OPENAPI_PATH}` })
    const found = here.find(([, operation]) => operation.method === method)
    if (found === undefined) {
      const allow = here.map(([, operation]) => operation.method).join(', ')
      return refuse({ code: 'MethodNotAllowed', message: `Use ${allow}.` }, { allow })
    }
    const [id, operation] = found
    const given = await readGiven(operation, incoming)
    const answer = E.isLeft(given) ? given : await operations[id](given.right)
    if (E.isLeft(answer)) return refuse(answer.left)
    return json(200, typeof answer.right === 'string' ? answer.right : operation.result.encode(answer.right))
  }
}
