import { URL } from 'node:url'

/**
 * A request with AWS credentials. `address`: see `addressOf`. `service`: its name in the signature. `hasAwsKey`: AWS may have issued its
 * access key.
 */
export type SignedRequest = Readonly<{ address: string; service: string; hasAwsKey: boolean }>

/** AWS's access keys have one of two prefixes. The keys in its documentation, which emulators often use, are not valid. */
const AWS_KEY = /(?:^AWS |Credential=|AWSAccessKeyId=)A[KS]IA(?!\w*EXAMPLE)/

/** The DNS suffixes in partitions.json of AWS's SDKs. `aws` is AWS's own top-level domain. */
const AWS_DOMAINS = [
  'aws',
  'amazonaws.com',
  'amazonaws.com.cn',
  'amazonaws.eu',
  'amazonwebservices.com.cn',
  'amazonwebservices.eu',
  'aws.hci.ic.gov',
  'aws.ic.gov',
  'aws.scloud',
  'c2s.ic.gov',
  'cloud-aws.adc-e.uk',
  'cloud.adc-e.uk',
  'csp.hci.ic.gov',
  'sc2s.sgov.gov',
]

/** The host and port of a URL, with one name for loopback. A Host header has no scheme, so the ports 80 and 443 are both left out. */
export const addressOf = (url: string): string => {
  const whole = url.includes('://') ? url : `http://${url}`
  if (!URL.canParse(whole)) return url
  const { hostname, port } = new URL(whole)
  const name = hostname.replace(/\.$/, '').replace(/^(?:127\.0\.0\.1|0\.0\.0\.0|\[::1\])$/, 'localhost')
  return ['', '80', '443'].includes(port) ? name : `${name}:${port}`
}

/** Clients put a bucket or an account before the host of their endpoint. */
export const isWithin = (address: string, endpoints: Iterable<string>): boolean =>
  [...endpoints].some((endpoint) => address === endpoint || address.endsWith(`.${endpoint}`))

export const isAws = (address: string): boolean => isWithin(address.replace(/:\d+$/, ''), AWS_DOMAINS)

export const isLoopback = (address: string): boolean =>
  /^(?:(?:.*\.)?localhost|127(?:\.\d+){3})(?::\d+)?$/.test(address)

/** Reads a signature from the Authorization header, or from a presigned `path`. `undefined` if the request has none. */
export const signedRequest = (origin: string, path: string, authorization: string): SignedRequest | undefined => {
  const text = `${authorization} ${path.replaceAll(/%2f/gi, '/')}`
  const [, named] = /\/([\w-]+)\/aws4_request/.exec(text) ?? []
  // Version 2 of the SDK still uses Signature Version 2 for S3, which names no service.
  const service = named ?? (authorization.startsWith('AWS ') || /[?&]AWSAccessKeyId=/.test(path) ? 's3' : undefined)
  return service === undefined ? undefined : { address: addressOf(origin), service, hasAwsKey: AWS_KEY.test(text) }
}
