import { keyStateOf, type KmsKey, type KmsState } from '@hsmlab/aws-kms'
import type { S3 } from '@hsmlab/aws-s3'
import { isoTime } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import { type Item, tagFields } from './item.ts'

type S3State = ReturnType<typeof S3.empty>

const timeText = (micros: number | undefined): string | undefined =>
  micros === undefined ? undefined : isoTime(micros)

const kmsKeyItem = (state: KmsState, key: KmsKey, aliases: ReadonlyArray<string>): Item => ({
  kind: 'kms-key',
  id: key.arn,
  name: aliases.toSorted().join(' '),
  fields: {
    state: keyStateOf(state, key),
    spec: key.spec,
    usage: key.usage,
    origin: key.origin,
    description: key.description,
    'key-store': key.backing?.storeId,
    'hsm-key': key.backing && handleText(key.backing.handle),
    'primary-region': key.primaryRegion,
    'rotation-days': key.rotation?.days,
    rotations: key.materials.filter(({ rotatedAt }) => rotatedAt !== undefined).length,
    'deletion-date': timeText(key.deletion?.at),
    ...tagFields(key.tags),
  },
  policy: key.policy,
})

const pairsOf = (context: Readonly<Record<string, string>> | undefined): ReadonlyArray<string> | undefined =>
  context && Object.entries(context).map((pair) => pair.join('='))

/** Key stores, keys, aliases and grants. */
export const kmsItems = (state: KmsState): ReadonlyArray<Item> => {
  const aliases = new Map([...state.keys.keys()].map((arn): [string, string[]] => [arn, []]))
  for (const { keyArn, name } of state.aliases.values()) aliases.get(keyArn)?.push(name)
  return [
    ...[...state.stores.values()].map(({ storeId, name, clusterId, connection }): Item => ({
      kind: 'key-store',
      id: storeId,
      name,
      fields: { name, cluster: clusterId, connection },
    })),
    ...[...state.keys.values()].map((key) => kmsKeyItem(state, key, aliases.get(key.arn) ?? [])),
    ...[...state.aliases.values()].map(({ aliasArn, keyArn }): Item => ({
      kind: 'alias',
      id: aliasArn,
      fields: { key: keyArn },
    })),
    ...[...state.grants.values()]
      .flatMap((grants) => [...grants.values()])
      .map((grant): Item => ({
        kind: 'grant',
        id: grant.grantId,
        within: grant.keyArn,
        name: grant.name,
        fields: {
          grantee: grant.grantee,
          operations: grant.operations,
          'retiring-principal': grant.retiring,
          'context-equals': pairsOf(grant.contextEquals),
          'context-subset': pairsOf(grant.contextSubset),
        },
      })),
  ]
}

const dashed = (name: string): string => name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)

/** Buckets with their policies. Their other settings are JSON, in the format of the S3 API. */
export const bucketItems = ({ buckets }: S3State): ReadonlyArray<Item> =>
  [...buckets.values()].map(({ name, owner, region, settings: { policy, ...settings } }) => ({
    kind: 'bucket',
    id: name,
    fields: {
      owner,
      region,
      ...Object.fromEntries(
        Object.entries(settings).map(([setting, value]) => [
          dashed(setting),
          typeof value === 'string' ? value : JSON.stringify(value),
        ]),
      ),
    },
    policy: typeof policy === 'string' ? policy : undefined,
  }))
