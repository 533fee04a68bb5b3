import { createHash } from 'node:crypto'
import { SignatureV4 } from '@smithy/signature-v4'
import type { RequestSigner } from '@hsmlab/ports'
import { Sha256 } from './sha256.ts'

/** The values of each name, percent-decoded as the canonical request wants them. */
const queryOf = (text: string): Record<string, string[]> => {
  const query: Record<string, string[]> = {}
  for (const [name, value] of new URLSearchParams(text)) query[name] = [...(query[name] ?? []), value]
  return query
}

/** `20261124T060000Z` as ISO 8601 writes it in full. */
const isoDate = (date: string): string =>
  date.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z$/, '$1-$2-$3T$4:$5:$6Z')

/**
 * Signs what a client has signed, so that the two signatures can be compared. The hash of the body is taken from the
 * body, whatever `x-amz-content-sha256` says; an empty body may stand for one that is not signed.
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
    // What a client has chosen to sign is signed, also what the library would leave out.
    { signingDate: isoDate(date), signableHeaders: new Set(Object.keys(headers)) },
  )
  return signed.headers['authorization']?.split('Signature=')[1] ?? ''
}
