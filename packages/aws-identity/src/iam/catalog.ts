import { parseArn } from '@hsmlab/policy'
import { AWS } from './given-entities.ts'
import type { Kind } from './state/events.ts'
import { type Entity, type EntityName, type IamState, shelfOf } from './state/state.ts'

/** All entities: those of a state, and those that AWS and the IAM file give. A given one hides a made one of its name. */
export interface Catalog {
  readonly find: (name: EntityName) => Entity | undefined
  readonly all: (account: string, kind: Kind) => ReadonlyArray<Entity>
  /** A managed policy by its reference: `ACCOUNT/NAME`. */
  readonly policy: (reference: string) => Entity | undefined
  /** A managed policy of this account or of AWS, by its ARN. */
  readonly policyAt: (account: string, arn: string) => Entity | undefined
  /** The user who has this key of the state. */
  readonly ownerOf: (accessKeyId: string) => Entity | undefined
}

export const referenceOf = ({ account, name }: Entity): string => `${account}/${name}`

export const arnOfEntity = (
  partition: string,
  { account, kind, path, name }: EntityName & Pick<Entity, 'path'>,
): string => `arn:${partition}:iam::${account}:${kind}${path}${name}`

/** The catalog of any state with these given entities. */
export const catalogsWith = (entities: ReadonlyArray<Entity>): ((state: IamState) => Catalog) => {
  const given = new Map<string, Map<string, Entity>>()
  for (const entity of entities) {
    const shelf = given.get(shelfOf(entity)) ?? new Map<string, Entity>()
    given.set(shelfOf(entity), shelf.set(entity.name.toLowerCase(), entity))
  }
  return (state) => {
    const find: Catalog['find'] = (wanted) => {
      const [shelf, name] = [shelfOf(wanted), wanted.name.toLowerCase()]
      return given.get(shelf)?.get(name) ?? state.entities.get(shelf)?.get(name)
    }
    return {
      find,
      all: (account, kind) => {
        const shelf = shelfOf({ account, kind })
        return [...new Map([...(state.entities.get(shelf) ?? []), ...(given.get(shelf) ?? [])]).values()]
      },
      policy: (reference) => {
        const [account = '', name = ''] = reference.split('/')
        return find({ account, kind: 'policy', name })
      },
      policyAt: (own, arn) => {
        const { service, account = '', resource = '' } = parseArn(arn) ?? {}
        if (service !== 'iam' || (account !== own && account !== AWS)) return undefined
        const name = resource.slice(resource.lastIndexOf('/') + 1)
        const found = find({ account, kind: 'policy', name })
        return resource === `policy${found?.path}${name}` ? found : undefined
      },
      ownerOf: (accessKeyId) => {
        const owner = state.owners.get(accessKeyId)
        return owner && find(owner)
      },
    }
  }
}
