import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, type Refusal, refuse } from '../aws-error.ts'

const ALGORITHM = 'AWS4-HMAC-SHA256'
const HEADER_LENGTH_MAX = 4096
const REGION = /^[a-z]{2}(-gov)?-(east|west|north|south|central){1,2}-\d$/

/** The unverified contents of an `Authorization` header. */
export type Authorization = Readonly<{
  accessKeyId: string
  /** `YYYYMMDD`. */
  date: string
  region: string
  signedHeaders: ReadonlyArray<string>
  signature: string
}>

/** Fast path for the format that all SDKs send. Other headers are parsed field by field, so that the error can be specific. */
const USUAL =
  /^AWS4-HMAC-SHA256 Credential=([^/,\s]+)\/(\d{8})\/([a-z\d-]+)\/([a-z\d-]+)\/aws4_request, ?SignedHeaders=([a-z\d;_.-]+), ?Signature=([\da-f]{64})$/

const incomplete = (what: string): Refusal => refuse('IncompleteSignatureException', what)

/** Parses `Credential=…, SignedHeaders=…, Signature=…` into a map, skipping malformed fields. */
const partsOf = (text: string): ReadonlyMap<string, string> => {
  const parts = new Map<string, string>()
  for (const part of text.split(',')) {
    const pair = part.trim()
    const end = pair.indexOf('=')
    if (end >= 0) parts.set(pair.slice(0, end), pair.slice(end + 1))
  }
  return parts
}

/** Reads the signature of a request to the service of this signing name ("Signature Version 4 signing process"). */
export const readAuthorization = (
  header: string | undefined,
  signingName: string,
): E.Either<AwsError, Authorization> => {
  if (header === undefined || header.trim() === '') {
    return refuse('MissingAuthenticationTokenException', 'Missing Authentication Token')
  }
  const usual = USUAL.exec(header)
  if (usual !== null) {
    const [, accessKeyId = '', date = '', region = '', service, headers = '', signature = ''] = usual
    if (service === signingName && REGION.test(region)) {
      return E.right({ accessKeyId, date, region, signedHeaders: headers.split(';'), signature })
    }
  }
  const [algorithm, rest] = header.slice(0, HEADER_LENGTH_MAX).split(/\s+(.*)/s, 2)
  if (algorithm !== ALGORITHM || rest === undefined) {
    return incomplete(`Authorization header requires '${ALGORITHM}' and a 'Credential' parameter.`)
  }
  const parts = partsOf(rest)
  for (const name of ['Credential', 'SignedHeaders', 'Signature']) {
    if (!parts.get(name)) return incomplete(`Authorization header requires '${name}' parameter.`)
  }
  const signature = parts.get('Signature') ?? ''
  if (!/^[0-9a-f]{64}$/.test(signature)) {
    return incomplete("The 'Signature' parameter of the Authorization header must be 64 hexadecimal digits.")
  }
  const scope = (parts.get('Credential') ?? '').split('/')
  const [accessKeyId = '', date = '', region = '', service = '', terminator = ''] = scope
  if (scope.length !== 5 || accessKeyId === '' || !/^\d{8}$/.test(date) || terminator !== 'aws4_request') {
    return incomplete(
      `The 'Credential' parameter must be of the form <access key>/<date>/<Region>/${signingName}/aws4_request.`,
    )
  }
  if (service !== signingName) {
    const why = `Credential should be scoped to correct service: '${signingName}'.`
    return refuse('InvalidSignatureException', why)
  }
  if (!REGION.test(region)) {
    return refuse('InvalidSignatureException', 'Credential should be scoped to a valid Region.')
  }
  const signedHeaders = (parts.get('SignedHeaders') ?? '').toLowerCase().split(';')
  return E.right({ accessKeyId, date, region, signedHeaders, signature })
}
