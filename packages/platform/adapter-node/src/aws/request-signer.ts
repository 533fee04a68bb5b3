import { createHash } from 'node:crypto'
import { SignatureV4 } from '@smithy/signature-v4'
import type { RequestSigner } from '@hsmlab/ports'
import { Sha256 } from './sha256.ts'

/** Parses a query string into percent-decoded values by name, as the canonical request needs them. */
const queryOf = (text: string): Record<string, string[]> => {
  const query: Record<string, string[]> = {}
  for (const [name, value] of new URLSearchParams(text)) query[name] = [...(query[name] ?? []), value]
  return query
}

/** Converts a date such as `20261124T060000Z` to the extended ISO 8601 format. */
const isoDate = (date: string): string =>
  date.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z$/, '$1-$2-$3T$4:$5:$6Z')

/**
 * Recomputes the signature of a client's request, so that the two signatures can be compared. The body hash is computed from the body,
 * regardless of `x-amz-content-sha256`. An empty body may stand in for an unsigned body.
 */
export const awsRequestSigner: RequestSigner = async (request) => {
  const { method, path, query = '', headers, body, date, region, service, accessKeyId, secretAccessKey } = request
  const declared = headers['x-amz-content-sha256']
  const isUnsigned = declared === 'UNSIGNED-PAYLOAD' && body.length === 0
  if (declared !== undefined && !isUnsigned && declared !== createHash('sha256').update(body).digest('hex')) return ''
  const credentials = { accessKeyId, secretAccessKey }
  const signer = new SignatureV4({ service, region, credentials, sha256: Sha256, applyChecksum: false })
  const signed = await signer.sign(
    { method, protocol: 'http:', hostname: '', path, query: queryOf(query), headers: { ...headers }, body },
    // Sign every header that the client signed, including headers that the library would skip.
    { signingDate: isoDate(date), signableHeaders: new Set(Object.keys(headers)) },
  )
  return signed.headers['authorization']?.split('Signature=')[1] ?? ''
}
