import type { HttpHead } from '@hsmlab/ports'
import type { ProtocolName, ServiceModel } from '../service-model.ts'
import { ec2Protocol } from './ec2.ts'
import { jsonProtocol } from './json.ts'
import type { Protocol } from './protocol.ts'
import { compatibleCbor, compatibleJson } from './query-compatible.ts'
import { queryProtocol } from './query.ts'
import { restJsonProtocol, restXmlProtocol } from './rest.ts'

export const PROTOCOLS: Readonly<Record<ProtocolName, Protocol>> = {
  json: jsonProtocol,
  query: queryProtocol,
  ec2: ec2Protocol,
  'rest-json': restJsonProtocol,
  'rest-xml': restXmlProtocol,
}

/** The protocol that a request speaks, of those that its service has. */
export const protocolOf = (model: ServiceModel, { headers }: HttpHead): Protocol => {
  if (model.isQueryCompatible !== true) return PROTOCOLS[model.protocol]
  if (headers['smithy-protocol'] === 'rpc-v2-cbor') return compatibleCbor
  return headers['x-amz-target'] === undefined ? queryProtocol : compatibleJson
}
