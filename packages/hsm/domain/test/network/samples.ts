import * as E from 'fp-ts/lib/Either.js'
import type { AvailabilityZone } from '../../src/index.ts'
import {
  type ControlEvent,
  type ControlPlane,
  decideNetwork,
  defaultVpc,
  emptyControlPlane,
  evolveControl,
  type NetworkRejection,
  type NetworkRequest,
  type AccountRegion,
} from '../../src/cluster/index.ts'

export const zones = ['us-east-1a', 'us-east-1b', 'us-east-1c'].map((zone) => zone as AvailabilityZone)
export const mine: AccountRegion = { account: '000000000000', region: 'us-east-1' }
export const theirs: AccountRegion = { account: '111111111111', region: 'us-east-1' }

export const defaultOf = (accountRegion: AccountRegion) => ({ ...accountRegion, ...defaultVpc(accountRegion, zones) })

export const folded = (events: ReadonlyArray<ControlEvent>, plane: ControlPlane = emptyControlPlane): ControlPlane =>
  events.reduce((state, event) => evolveControl(state, { at: 1, event }), plane)

/** Applies customer requests to a Region, one at a time. */
export const customer = (plane: ControlPlane = emptyControlPlane) => {
  let state = plane
  const decide = (accountRegion: AccountRegion, request: NetworkRequest) =>
    decideNetwork({ ...request, ...accountRegion, at: 1, defaultVpcs: [defaultOf(mine), defaultOf(theirs)] }, state)
  return {
    plane: () => state,
    does: (accountRegion: AccountRegion, request: NetworkRequest): void => {
      const decision = decide(accountRegion, request)
      if (E.isLeft(decision)) throw new Error(`refused: ${JSON.stringify(decision.left)}`)
      state = decision.right.reduce(evolveControl, state)
    },
    isRefused: (accountRegion: AccountRegion, request: NetworkRequest): NetworkRejection['_tag'] | undefined => {
      const decision = decide(accountRegion, request)
      return E.isLeft(decision) ? decision.left._tag : undefined
    },
  }
}
export type Customer = ReturnType<typeof customer>

export const vpc = (name: string, cidr: string): NetworkRequest => ({
  type: 'CreateVpc',
  vpcId: `vpc-${name}`,
  cidr,
  tags: [],
})
export const subnet = (name: string, of: string, cidr: string, availabilityZone: string = 'us-east-1a') =>
  ({
    type: 'CreateSubnet',
    subnetId: `subnet-${name}`,
    vpcId: `vpc-${of}`,
    cidr,
    availabilityZone,
    zones,
    tags: [],
  }) as const
