import { type CommandOf, events, type NetworkContext, type NetworkDecision, notFound, overLimit } from './decision.ts'
import type { NetworkEvent } from './messages.ts'
import { isOf } from './networks.ts'
import { findResource, kindOf } from './resources.ts'

const isOwn = (
  command: CommandOf<'TagNetwork' | 'UntagNetwork' | 'ChangeNetworkSettings'>,
  id: string,
  { networks }: NetworkContext,
) => findResource(networks, id)?.accountRegions.some(isOf(command)) === true

export const decideSettings = (
  command: CommandOf<'ChangeNetworkSettings'>,
  ground: NetworkContext,
): NetworkDecision => {
  const { resourceId, settings } = command
  if (!isOwn(command, resourceId, ground)) return notFound(kindOf(resourceId), resourceId)
  return events({ type: 'NetworkSettingsChanged', resourceId, settings })
}

/** Tags all named resources, or none. */
export const decideTag = (command: CommandOf<'TagNetwork'>, ground: NetworkContext): NetworkDecision => {
  const { resourceIds, tags } = command
  const stranger = resourceIds.find((id) => !isOwn(command, id, ground))
  if (stranger !== undefined) return notFound(kindOf(stranger), stranger)
  const countOf = (id: string): number =>
    new Set([...(findResource(ground.networks, id)?.tags ?? []), ...tags].map(({ key }) => key)).size
  return (
    overLimit('tag', Math.max(0, ...resourceIds.map(countOf))) ?? events({ type: 'NetworkTagged', resourceIds, tags })
  )
}

/** Tags that do not exist are ignored. */
export const decideUntag = (command: CommandOf<'UntagNetwork'>, ground: NetworkContext): NetworkDecision => {
  const { resourceIds, tags } = command
  const stranger = resourceIds.find((id) => !isOwn(command, id, ground))
  if (stranger !== undefined) return notFound(kindOf(stranger), stranger)
  const untagged = resourceIds.flatMap((resourceId): ReadonlyArray<NetworkEvent> => {
    const keys = (findResource(ground.networks, resourceId)?.tags ?? [])
      .filter(
        (own) =>
          tags.length === 0 || tags.some(({ key, value }) => key === own.key && (value ?? own.value) === own.value),
      )
      .map(({ key }) => key)
    return keys.length === 0 ? [] : [{ type: 'NetworkUntagged', resourceId, keys }]
  })
  return events(...untagged)
}
