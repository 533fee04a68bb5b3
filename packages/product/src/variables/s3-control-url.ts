import { readFileIfAny } from '@hsmlab/adapter-node/local'

/**
 * Terraform's provider asks S3 Control for the tags of buckets, at `ACCOUNT.HOST`. Where no such name leads to the endpoint, this
 * path makes the provider's SDK refuse the address, with the words upon which the provider asks S3 instead. Decision 31 has the
 * alternatives.
 */
const TO_S3 = [
  '/%25',
  ...['ListTagsForResource', 'TagResource', 'UntagResource'].map((action) =>
    encodeURI(`/is not authorized to perform: s3:${action}`),
  ),
].join('')

const textOf = (path: string): Promise<string> =>
  readFileIfAny(path).then(
    (text) => text ?? '',
    () => '',
  )

/** Programs in Go read these two files. systemd-resolved answers for all names under `localhost`. */
export const resolvesAccounts = async (): Promise<boolean> =>
  /^nameserver\s+127\.0\.0\.53\b/m.test(await textOf('/etc/resolv.conf')) ||
  /^[^#\n]*\s\d{12}\.localhost\b/m.test(await textOf('/etc/hosts'))

/** Where S3 Control is, beside the AWS endpoint. `isResolved`: `ACCOUNT.localhost` is this machine. */
export const s3ControlUrl = (endpoint: string, isResolved: boolean): string | undefined => {
  if (!URL.canParse(endpoint)) return undefined
  const url = new URL(endpoint)
  if (!isResolved || !['127.0.0.1', 'localhost'].includes(url.hostname)) return `${url.origin}${TO_S3}`
  url.hostname = 'localhost'
  return url.origin
}
