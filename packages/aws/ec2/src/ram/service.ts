import {
  type Ask,
  type Operation,
  refuse,
  requestId,
  type Service,
  service,
  type UnsupportedMembers,
} from '@hsmlab/aws-front'
import type { Controller } from '@hsmlab/controller'
import { arnOf } from '@hsmlab/policy'
import type { HasRandom } from '@hsmlab/ports'
import { MODEL, type Operations, type Tag } from './model.ts'
import * as operations from './operations.ts'

type ShareRequest = Readonly<{ resourceShareArn?: string | undefined; tags?: ReadonlyArray<Tag> | undefined }>

type PageRequest = Readonly<{ nextToken?: string | undefined }>

const SOURCES = { sources: 'shares with service principals' }

export const UNSUPPORTED: UnsupportedMembers<keyof Operations> = {
  code: 'InvalidParameterException',
  members: { AssociateResourceShare: SOURCES, CreateResourceShare: SOURCES, DisassociateResourceShare: SOURCES },
}

const askOf = (operation: string, { resourceShareArn: resource = '*', tags }: ShareRequest): Ask => {
  const ask = { action: `ram:${operation}`, resource }
  return tags === undefined ? ask : { ...ask, requestTags: tags.map(({ key = '', value = '' }) => ({ key, value })) }
}

/** The part of AWS Resource Access Manager that shares subnets and backups with other accounts. */
export const ram = ({ controller, random }: HasRandom & Readonly<{ controller: Controller }>): Service => {
  const env: operations.RamEnv = {
    controller,
    newShareArn: (accountRegion) => arnOf('ram', accountRegion, `resource-share/${requestId(random)}`),
  }
  const row = <Name extends keyof Operations>(
    name: Name,
    run: operations.OperationHandler<Name>,
  ): Operation<Operations[Name]['input'], Operations[Name]['output']> => ({
    asks: (input, { caller }) => {
      const ask = askOf(name, input as ShareRequest)
      return [{ ...ask, resourceTags: controller.networks(caller.accountRegion).shares[ask.resource]?.tags ?? [] }]
    },
    run: async (input, { caller }) =>
      // Lists are never paginated, so any token is invalid.
      (input as PageRequest).nextToken === undefined
        ? run(env, caller.accountRegion, input)
        : refuse('InvalidNextTokenException', 'The specified value for NextToken is not valid.'),
  })
  return service<Operations>(
    MODEL,
    {
      AssociateResourceShare: row('AssociateResourceShare', operations.associateResourceShare),
      CreateResourceShare: row('CreateResourceShare', operations.createResourceShare),
      DeleteResourceShare: row('DeleteResourceShare', operations.deleteResourceShare),
      DisassociateResourceShare: row('DisassociateResourceShare', operations.disassociateResourceShare),
      GetResourceShareAssociations: row('GetResourceShareAssociations', operations.getResourceShareAssociations),
      GetResourceShares: row('GetResourceShares', operations.getResourceShares),
      ListResources: row('ListResources', operations.listResources),
      PromoteResourceShareCreatedFromPolicy: row('PromoteResourceShareCreatedFromPolicy', operations.promoteShare),
    },
    { invalid: 'InvalidParameterException', unsupported: UNSUPPORTED },
  )
}
