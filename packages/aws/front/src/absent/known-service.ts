import { AWS_SERVICES } from './aws-services.ts'

/** One of AWS's services, as its model describes it. */
export type KnownService = Readonly<{
  /** The service name in signatures. Several services may share it. */
  signingName: string
  /** The name in SDKs, such as `DynamoDB Streams`. */
  serviceId: string
  title: string
  /** `json`, `query`, `ec2`, `rest-json`, `rest-xml` or `smithy-rpc-v2-cbor`. */
  protocol: string
  apiVersion: string
  hostPrefix: string
  /** `X-Amz-Target` up to the dot; empty where there is none. */
  targetPrefix: string
  /** The host name, with `{region}` as a placeholder. */
  host: string
}>

const serviceOf = (line: string): KnownService => {
  const [signingName = '', serviceId = '', title = '', protocol = '', apiVersion = '', hostPrefix = '', ...rest] =
    line.split('|')
  const [targetPrefix = '', host = ''] = rest
  const usualHost = `${hostPrefix}.{region}.amazonaws.com`
  return {
    signingName,
    serviceId,
    title,
    protocol,
    apiVersion,
    hostPrefix,
    targetPrefix,
    host: host === '' ? usualHost : host,
  }
}

export const KNOWN_SERVICES: ReadonlyArray<KnownService> = AWS_SERVICES.trim().split('\n').map(serviceOf)
