import { invariant } from '@hsmlab/base'
import type { Fact } from '@hsmlab/event-sourcing'
import type { IamEvent } from './events.ts'
import { type Entity, type IamState, isSameName, nameOf, newEntity, scopeKeyOf } from './state.ts'

type Change = Exclude<IamEvent, { type: 'EntityCreated' | 'EntityDeleted' }>

const without = (all: ReadonlyArray<string>, gone: string): ReadonlyArray<string> => all.filter((one) => one !== gone)

/** The members that an event changes. */
const changesOf = ({ inline, attached, versions, groups, keys }: Entity, event: Change): Partial<Entity> => {
  switch (event.type) {
    case 'EntityRenamed':
      return { name: event.newName, path: event.path }
    case 'TagsSet':
      return { tags: event.tags }
    case 'RoleUpdated':
      return { description: event.description, maxSessionSeconds: event.maxSessionSeconds }
    case 'TrustPolicySet':
      return { trustPolicy: event.document }
    case 'BoundarySet':
      return { boundary: event.policy }
    case 'InlinePolicyPut': {
      const { policyName: name, document } = event
      return { inline: [...inline.filter((policy) => !isSameName(policy.name, name)), { name, document }] }
    }
    case 'InlinePolicyDeleted':
      return { inline: inline.filter(({ name }) => !isSameName(name, event.policyName)) }
    case 'PolicyAttached':
      return { attached: [...without(attached, event.policy), event.policy] }
    case 'PolicyDetached':
      return { attached: without(attached, event.policy) }
    case 'PolicyVersionCreated': {
      const { number, document, createdAt } = event
      return { versions: [...versions, { number, document, createdAt }], lastVersion: number }
    }
    case 'PolicyVersionDeleted':
      return { versions: versions.filter(({ number }) => number !== event.number) }
    case 'DefaultVersionSet':
      invariant(
        versions.some(({ number }) => number === event.number),
        'a version is created before it is the default',
      )
      return { defaultVersion: event.number }
    case 'ProfileRoleSet':
      return { role: event.role }
    case 'GroupJoined':
      return { groups: [...without(groups, event.group), event.group] }
    case 'GroupLeft':
      return { groups: without(groups, event.group) }
    case 'AccessKeyCreated': {
      const { accessKeyId, sealedSecret, createdAt } = event
      return { keys: [...keys, { accessKeyId, sealedSecret, isActive: true, createdAt }] }
    }
    case 'AccessKeyUpdated': {
      const { accessKeyId, isActive } = event
      return { keys: keys.map((key) => (key.accessKeyId === accessKeyId ? { ...key, isActive } : key)) }
    }
    case 'AccessKeyDeleted':
      return { keys: keys.filter(({ accessKeyId }) => accessKeyId !== event.accessKeyId) }
  }
}

const entityAfter = (before: Entity | undefined, event: IamEvent): Entity | undefined => {
  if (event.type === 'EntityCreated') return newEntity(event)
  invariant(before !== undefined, 'an entity is created before it changes')
  return event.type === 'EntityDeleted' ? undefined : { ...before, ...changesOf(before, event) }
}

export const evolveIam = (state: IamState, { event }: Fact<IamEvent>): IamState => {
  const scope = state.entities.get(scopeKeyOf(event)) ?? new Map<string, Entity>()
  const before = scope.get(event.name.toLowerCase())
  const after = entityAfter(before, event)
  state.entities.set(scopeKeyOf(event), scope)
  scope.delete(event.name.toLowerCase())
  for (const { accessKeyId } of before?.keys ?? []) state.owners.delete(accessKeyId)
  if (after === undefined) return state
  scope.set(after.name.toLowerCase(), after)
  for (const { accessKeyId } of after.keys) state.owners.set(accessKeyId, nameOf(after))
  return state
}
