import * as E from 'fp-ts/lib/Either.js'
import { type Call, type Outcome, refuse } from '@hsmlab/aws-front'
import { type Client, typedClient } from '@hsmlab/aws-kit'
import { zonesOf } from '@hsmlab/domain/cluster'
import type { Operations } from '../model.ts'
import { zoneIdOf } from '../network/zones.ts'
import type { Network } from './ebs.ts'

/** A client for the controller's network operations. It skips permission checks, because the caller does not see the results. */
export const networkClient = ({ rows }: Network): Client<Operations> =>
  typedClient<Operations>(
    async (operation, input, { caller, requestId, cause }) =>
      (await rows[operation]?.run(input, { caller, requestId, cause })) ??
      refuse('InternalError', `There is no ${operation} of networks.`),
  )

type ZoneRequest = Readonly<{ AvailabilityZone?: string | undefined; AvailabilityZoneId?: string | undefined }>

/** Resolves the zone name or zone id in a request to a zone name. */
export const zoneOf = (
  { AvailabilityZone: name, AvailabilityZoneId: id }: ZoneRequest,
  call: Call,
): Outcome<string> => {
  if (name === undefined && id === undefined) {
    return refuse('MissingParameter', 'The request must contain the parameter AvailabilityZone or AvailabilityZoneId')
  }
  if (name !== undefined && id !== undefined) {
    return refuse('InvalidParameterCombination', 'AvailabilityZone and AvailabilityZoneId cannot be specified together')
  }
  const zones = zonesOf(call.caller.accountRegion.region)
  const zone = zones.find((each) => each === name || zoneIdOf(each) === id)
  if (zone !== undefined) return E.right(zone)
  return refuse('InvalidZone.NotFound', `The zone '${name ?? id}' does not exist. There are ${zones.join(', ')}.`)
}
