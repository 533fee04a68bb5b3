import type { HttpHead } from '@hsmlab/ports'

export const RPC_V2_CBOR = 'rpc-v2-cbor'

/** Only the last four segments count, so any prefix may come first ("Smithy RPC v2 CBOR protocol", "Requests"). */
const ROUTE = /\/service\/([\w.]{1,256})\/operation\/(\w{1,128})$/

export const isCborRequest = ({ headers }: HttpHead): boolean => headers['smithy-protocol'] === RPC_V2_CBOR

/** The service and the operation in the path of a Smithy RPC v2 request. Without the header, the path may be an S3 object. */
export const rpcRouteOf = ({
  path,
  headers,
}: HttpHead): Readonly<{ service: string; operation: string }> | undefined => {
  const [, service, operation] = (headers['smithy-protocol'] === undefined ? null : ROUTE.exec(path)) ?? []
  return service === undefined || operation === undefined ? undefined : { service, operation }
}

/** A service's name without its namespace: `CloudTrail_20131101`. */
export const shortNameOf = (target: string): string => target.slice(target.lastIndexOf('.') + 1)
