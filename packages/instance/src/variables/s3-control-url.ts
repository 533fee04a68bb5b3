import { readFileIfAny } from '@hsmlab/adapter-node/local'

/**
 * Terraform's provider reads bucket tags from S3 Control, at `ACCOUNT.HOST`. If that name does not resolve to the endpoint, this path makes
 * the provider's SDK reject the address, with an error text that makes the provider fall back to S3.
 *
 * `HTTP_PROXY` would divert all of the shell's HTTP traffic, a public wildcard domain needs trust in its owner, and `/etc/hosts` needs
 * root.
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

/** Go programs read these two files. systemd-resolved resolves all names under `localhost`. */
export const resolvesAccounts = async (): Promise<boolean> =>
  /^nameserver\s+127\.0\.0\.53\b/m.test(await textOf('/etc/resolv.conf')) ||
  /^[^#\n]*\s\d{12}\.localhost\b/m.test(await textOf('/etc/hosts'))

/** The URL of S3 Control for this AWS endpoint. `isResolved`: `ACCOUNT.localhost` resolves to this machine. */
export const s3ControlUrl = (endpoint: string, isResolved: boolean): string | undefined => {
  if (!URL.canParse(endpoint)) return undefined
  const url = new URL(endpoint)
  if (!isResolved || !['127.0.0.1', 'localhost'].includes(url.hostname)) return `${url.origin}${TO_S3}`
  url.hostname = 'localhost'
  return url.origin
}
