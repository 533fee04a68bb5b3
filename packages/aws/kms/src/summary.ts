import { keyStateOf } from './keys/key-state.ts'
import { grantsOf, type KmsGrant, type KmsState } from './state/state.ts'

/** A grant, with the members that ListGrants returns. `retiring` is the principal that may retire it. */
type GrantSummary = Pick<
  KmsGrant,
  'grantId' | 'name' | 'grantee' | 'operations' | 'retiring' | 'contextEquals' | 'contextSubset'
>

/** States and specs are named as in AWS's API. */
export type KmsSummary = Readonly<{
  keys: ReadonlyArray<
    Readonly<Record<'arn' | 'state' | 'spec' | 'usage' | 'origin' | 'description', string>> &
      Readonly<{ storeId?: string; aliases: ReadonlyArray<string>; grants: ReadonlyArray<GrantSummary> }>
  >
  keyStores: ReadonlyArray<Readonly<Record<'storeId' | 'name' | 'clusterId' | 'connection', string>>>
}>

const grantSummary = (grant: KmsGrant): GrantSummary => {
  const { grantId, name, grantee, operations, retiring, contextEquals, contextSubset } = grant
  return {
    grantId,
    grantee,
    operations,
    ...(name !== undefined && { name }),
    ...(retiring !== undefined && { retiring }),
    ...(contextEquals !== undefined && { contextEquals }),
    ...(contextSubset !== undefined && { contextSubset }),
  }
}

export const kmsSummary = (state: KmsState): KmsSummary => {
  const aliases = new Map([...state.keys.keys()].map((arn): [string, string[]] => [arn, []]))
  for (const { keyArn, name } of state.aliases.values()) aliases.get(keyArn)?.push(name)
  return {
    keys: [...state.keys.values()].map((key) => ({
      arn: key.arn,
      state: keyStateOf(state, key),
      spec: key.spec,
      usage: key.usage,
      origin: key.origin,
      description: key.description,
      ...(key.backing !== undefined && { storeId: key.backing.storeId }),
      aliases: aliases.get(key.arn) ?? [],
      grants: [...grantsOf(state, key.arn).values()].map(grantSummary),
    })),
    keyStores: [...state.stores.values()].map(({ storeId, name, clusterId, connection }) => ({
      storeId,
      name,
      clusterId,
      connection,
    })),
  }
}
