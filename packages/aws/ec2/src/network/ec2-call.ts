import type { Identity, Outcome } from '@hsmlab/aws-front'
import { fromAwsTags } from '@hsmlab/aws-kit'
import type { Controller } from '@hsmlab/controller'
import type { Networks, Tag, AccountRegion } from '@hsmlab/domain/cluster'
import type { Random } from '@hsmlab/ports'
import type { Operations, TagSpecification } from '../model.ts'

export type Ec2Call = Readonly<{
  controller: Controller
  accountRegion: AccountRegion
  random: Random
  identity: Identity
}>

/** An operation's handler. Its input was already validated against the model. */
export type OperationHandler<Name extends keyof Operations> = (
  call: Ec2Call,
  input: Operations[Name]['input'],
) => Promise<Outcome<Operations[Name]['output']>>

export const networksOf = ({ controller, accountRegion }: Ec2Call): Networks => controller.networks(accountRegion)

/** A request creates one resource, so all its `TagSpecifications` apply to that resource. */
export const tagsIn = ({
  TagSpecifications = [],
}: Readonly<{ TagSpecifications?: ReadonlyArray<TagSpecification> | undefined }>): ReadonlyArray<Tag> =>
  TagSpecifications.flatMap(({ Tags }) => fromAwsTags(Tags))
