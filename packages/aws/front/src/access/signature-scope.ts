import type { HttpHead } from '@hsmlab/ports'

/** The Region and service in a request's signature. The signature is not verified. */
export type SignatureScope = Readonly<{ region?: string | undefined; signingName: string }>

const CREDENTIAL = /(?:Credential=|[?&]X-Amz-Credential=)([^,&\s]+)/
/** Signature Version 2, which only S3 still accepts. */
const OLD_HEADER = /^AWS [^:\s]+:/
const OLD_QUERY = /(^|&)AWSAccessKeyId=/

/**
 * Reads `<key>/<date>/<Region>/<service>/aws4_request` from a header or a presigned URL. Multi-Region signatures (`AWS4-ECDSA-P256-SHA256`)
 * have no Region.
 */
export const signatureScope = ({ headers, query = '' }: HttpHead): SignatureScope | undefined => {
  const header = headers['authorization'] ?? ''
  const [, credential] = CREDENTIAL.exec(header) ?? CREDENTIAL.exec(`?${query}`) ?? []
  const parts = (credential ?? '').replace(/%2F/gi, '/').split('/')
  if (parts.at(-1) === 'aws4_request')
    return { region: parts.length > 4 ? parts[2] : undefined, signingName: parts.at(-2) ?? '' }
  return OLD_HEADER.test(header) || OLD_QUERY.test(query) ? { signingName: 's3' } : undefined
}
