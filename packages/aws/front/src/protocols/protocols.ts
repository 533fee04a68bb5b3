import type { HttpHead } from '@hsmlab/ports'
import type { ProtocolName, ServiceModel } from '../service-model.ts'
import { cborProtocol } from './cbor.ts'
import { ec2Protocol } from './ec2.ts'
import { jsonProtocol } from './json.ts'
import type { Protocol } from './protocol.ts'
import { compatibleCbor, compatibleJson } from './query-compatible.ts'
import { queryProtocol } from './query.ts'
import { restJsonProtocol, restXmlProtocol } from './rest.ts'
import { isCborRequest } from './rpc-route.ts'

export const PROTOCOLS: Readonly<Record<ProtocolName, Protocol>> = {
  json: jsonProtocol,
  query: queryProtocol,
  ec2: ec2Protocol,
  'rest-json': restJsonProtocol,
  'rest-xml': restXmlProtocol,
}

/** The protocol of a request. A service without CBOR refuses a CBOR request in CBOR, so that the client can read the reason. */
export const protocolOf = (model: ServiceModel, request: HttpHead): Protocol => {
  // S3 ignores unknown headers, and any path can name an object.
  const isCbor = isCborRequest(request) && model.protocol !== 'rest-xml'
  if (model.isQueryCompatible !== true) return isCbor ? cborProtocol : PROTOCOLS[model.protocol]
  if (isCbor) return compatibleCbor
  return request.headers['x-amz-target'] === undefined ? queryProtocol : compatibleJson
}
