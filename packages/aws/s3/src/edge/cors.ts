import { fitsPattern, isHeaderValue } from '@hsmlab/aws-front'
import type { HttpHead, HttpResponse } from '@hsmlab/ports'

/** One rule of a bucket's CORS configuration, in the format of PutBucketCors. */
export type CorsRule = Readonly<{
  AllowedOrigins: ReadonlyArray<string>
  AllowedMethods: ReadonlyArray<string>
  AllowedHeaders?: ReadonlyArray<string> | undefined
  ExposeHeaders?: ReadonlyArray<string> | undefined
  MaxAgeSeconds?: number | undefined
}>

type Question = Readonly<{ origin: string; method: string; headers: ReadonlyArray<string> }>

const allows = (rule: CorsRule, { origin, method, headers }: Question): boolean =>
  rule.AllowedMethods.includes(method) &&
  rule.AllowedOrigins.some((pattern) => fitsPattern(pattern, origin)) &&
  headers.every((name) => (rule.AllowedHeaders ?? []).some((pattern) => fitsPattern(pattern.toLowerCase(), name)))

/** The first matching rule applies ("Using cross-origin resource sharing (CORS)"). */
const headersBy = (rule: CorsRule, { origin, headers }: Question): Readonly<Record<string, string>> => {
  const isForAll = rule.AllowedOrigins.includes('*')
  const exposed = (rule.ExposeHeaders ?? []).filter(isHeaderValue)
  return {
    'access-control-allow-origin': isForAll ? '*' : origin,
    'access-control-allow-methods': rule.AllowedMethods.join(', '),
    ...(isForAll ? {} : { 'access-control-allow-credentials': 'true' }),
    ...(headers.length === 0 ? {} : { 'access-control-allow-headers': headers.join(', ') }),
    ...(exposed.length === 0 ? {} : { 'access-control-expose-headers': exposed.join(', ') }),
    ...(rule.MaxAgeSeconds === undefined ? {} : { 'access-control-max-age': String(rule.MaxAgeSeconds) }),
    vary: 'Origin, Access-Control-Request-Headers, Access-Control-Request-Method',
  }
}

/** Whether a rule lets the pages of an origin send requests of this method. */
export const allowsPage = (rules: ReadonlyArray<CorsRule>, origin: string, method: string): boolean =>
  rules.some((rule) => allows(rule, { origin, method, headers: [] }))

/** The headers that allow a cross-origin page to read the response. There are none if `Origin` is missing or no rule matches. */
export const corsHeaders = (rules: ReadonlyArray<CorsRule>, { method, headers }: HttpHead): HttpResponse['headers'] => {
  const origin = headers['origin']
  if (origin === undefined) return {}
  const question = { origin, method, headers: [] }
  const rule = rules.find((each) => allows(each, question))
  return rule === undefined ? {} : headersBy(rule, question)
}

/** The headers of a successful preflight response, or `undefined` if no rule allows the request. */
export const preflightHeaders = (
  rules: ReadonlyArray<CorsRule>,
  { headers }: HttpHead,
): HttpResponse['headers'] | undefined => {
  const asked = (headers['access-control-request-headers'] ?? '').toLowerCase().split(',')
  const question = {
    origin: headers['origin'] ?? '',
    method: headers['access-control-request-method'] ?? '',
    headers: asked.map((name) => name.trim()).filter((name) => name !== ''),
  }
  const rule = rules.find((each) => allows(each, question))
  return rule && headersBy(rule, question)
}
