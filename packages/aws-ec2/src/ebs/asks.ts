import type { Ask, Call } from '@hsmlab/aws-front'
import type { AccountRegion, Tag } from '@hsmlab/domain/cluster'
import { arnOf } from '@hsmlab/policy'
import type { Ebs } from './ebs.ts'
import { taggedAs } from './state/state.ts'

const TYPES: Readonly<Record<string, string>> = { vol: 'volume', snap: 'snapshot', i: 'instance', key: 'key-pair' }

/** `volume`; `undefined`: the id is that of a network's resource. */
export const typeOfId = (id: string): string | undefined => TYPES[id.slice(0, id.indexOf('-'))]

/** ARNs of snapshots and images name no account ("Actions, resources, and condition keys for Amazon EC2"). */
export const arnOfType = (accountRegion: AccountRegion, type: string, id: string): string =>
  arnOf(
    'ec2',
    type === 'snapshot' || type === 'image' ? { ...accountRegion, account: '' } : accountRegion,
    `${type}/${id}`,
  )

type Further = Pick<Ask, 'requestTags' | 'tagKeys'> & Readonly<{ context?: Readonly<Record<string, string>> }>

/** What IAM is asked about something that exists. */
export const askAbout = (
  { log }: Pick<Ebs, 'log'>,
  { caller: { accountRegion } }: Call,
  action: string,
  id: string,
  { context = {}, ...further }: Further = {},
): Ask => {
  const resourceTags = taggedAs(log.state(), id)?.tags ?? []
  const own = resourceTags.map(({ key, value }) => [`ec2:ResourceTag/${key}`, value] as const)
  return {
    ...further,
    action: `ec2:${action}`,
    resource: arnOfType(accountRegion, typeOfId(id) ?? '*', log.state().keyPairs.get(id)?.name ?? id),
    resourceTags,
    context: { 'ec2:Region': accountRegion.region, ...Object.fromEntries(own), ...context },
  }
}

/** About something that is to be made. Its tags take a permission of their own ("Grant permission to tag resources during creation"). */
export const askToMake = (
  { caller: { accountRegion } }: Call,
  action: string,
  type: string,
  requestTags: ReadonlyArray<Tag>,
  more: Readonly<Record<string, string>> = {},
): ReadonlyArray<Ask> => {
  const context = { 'ec2:Region': accountRegion.region, ...more }
  const ask = { resource: arnOfType(accountRegion, type, '*'), requestTags }
  return [
    { ...ask, action: `ec2:${action}`, context },
    ...(requestTags.length === 0
      ? []
      : [{ ...ask, action: 'ec2:CreateTags', context: { ...context, 'ec2:CreateAction': action } }]),
  ]
}
