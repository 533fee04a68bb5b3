import { parseArn } from '@hsmlab/policy'
import { AWS } from './given-entities.ts'
import type { Kind } from './state/events.ts'
import { type Entity, type EntityName, type IamState, scopeKeyOf } from './state/state.ts'

/**
 * The entities of a state, plus the predefined entities of AWS and the IAM file. A predefined entity hides a created entity of the same
 * name.
 */
export interface Catalog {
  readonly find: (name: EntityName) => Entity | undefined
  readonly all: (account: string, kind: Kind) => ReadonlyArray<Entity>
  /** A managed policy by its reference: `ACCOUNT/NAME`. */
  readonly policy: (reference: string) => Entity | undefined
  /** A managed policy of this account or of AWS, by its ARN. */
  readonly policyAt: (account: string, arn: string) => Entity | undefined
  /** The user who owns this access key, for keys that were created through the API. */
  readonly ownerOf: (accessKeyId: string) => Entity | undefined
}

export const referenceOf = ({ account, name }: Entity): string => `${account}/${name}`

export const arnOfEntity = (
  partition: string,
  { account, kind, path, name }: EntityName & Pick<Entity, 'path'>,
): string => `arn:${partition}:iam::${account}:${kind}${path}${name}`

/** Entities by scope, and by name in lower case. */
type Scopes = ReadonlyMap<string, ReadonlyMap<string, Entity>>

const scopesOf = (entities: ReadonlyArray<Entity>): Scopes => {
  const scopes = new Map<string, Map<string, Entity>>()
  for (const entity of entities) {
    scopes.getOrInsert(scopeKeyOf(entity), new Map()).set(entity.name.toLowerCase(), entity)
  }
  return scopes
}

/** Returns a function that builds the catalog of a state. AWS's entities are built at their first use, because few instances need them. */
export const catalogsWith = (
  fileEntities: ReadonlyArray<Entity>,
  awsEntities: () => ReadonlyArray<Entity>,
): ((state: IamState) => Catalog) => {
  const ofFile = scopesOf(fileEntities)
  let ofAws: Scopes | undefined
  const given = (account: string): Scopes => (account === AWS ? (ofAws ??= scopesOf(awsEntities())) : ofFile)
  return (state) => {
    const find: Catalog['find'] = (wanted) => {
      const [scope, name] = [scopeKeyOf(wanted), wanted.name.toLowerCase()]
      return given(wanted.account).get(scope)?.get(name) ?? state.entities.get(scope)?.get(name)
    }
    return {
      find,
      all: (account, kind) => {
        const scope = scopeKeyOf({ account, kind })
        return [...new Map([...(state.entities.get(scope) ?? []), ...(given(account).get(scope) ?? [])]).values()]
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
