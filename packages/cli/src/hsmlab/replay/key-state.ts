import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import { incompleteTexts, type KeyIdentity, keyNamed, type ReplayedInstance } from '@hsmlab/audit'
import { handleText } from '@hsmlab/domain'
import type { AsyncResult } from '@hsmlab/operator-api'
import { keysText } from './cluster-text.ts'
import { kmsKeysText } from './history-text.ts'

/** The part of a replayed state that `replay --at` prints. `json` is built on request, because it can be large. */
export type StateView = Readonly<{ json: () => object; text: () => string }>

const partOf = (
  { contents, history }: ReplayedInstance,
  isHsmKey: (clusterId: string, key: Readonly<{ id: string; name?: string | undefined }>) => boolean,
  isKmsKey: (key: Readonly<{ arn: string; aliases: ReadonlyArray<string> }>) => boolean,
) => ({
  contents: contents.flatMap(({ clusterId, hsmIds, ...all }) => {
    const keys = all.keys.filter((key) => isHsmKey(clusterId, key))
    const isListed = (id: string): boolean => keys.some((key) => key.id === id)
    const differences = all.differences.filter(
      (each) => each.kind === 'key' && (isListed(each.id) || isHsmKey(clusterId, each)),
    )
    return keys.length + differences.length === 0 ? [] : [{ clusterId, hsmIds, keys, differences }]
  }),
  kmsKeys: history.kms?.keys.filter(isKmsKey) ?? [],
})

type KeyState = ReturnType<typeof partOf>

const isEmpty = ({ contents, kmsKeys }: KeyState): boolean => contents.length + kmsKeys.length === 0

const identified = (state: ReplayedInstance, { arn, hsmKeys }: KeyIdentity): KeyState =>
  partOf(
    state,
    (clusterId, { id }) => hsmKeys.some((key) => key.clusterId === clusterId && handleText(key.handle) === id),
    (key) => key.arn === arn,
  )

const viewOf = (part: KeyState, { unknown, history: { broken } }: ReplayedInstance): StateView => {
  const isKnown = unknown.length + broken.length === 0
  const absent = isKnown
    ? 'Neither a cluster nor KMS had this key at that time.'
    : 'The logs that can be read do not have this key at that time.'
  const sections = (): ReadonlyArray<string> => [
    ...(isEmpty(part) ? [absent] : []),
    ...(part.kmsKeys.length === 0 ? [] : [`KMS keys\n${kmsKeysText(part.kmsKeys)}`]),
    ...part.contents.map((each) => keysText(each, 'They agree about this key.')),
    ...unknown.map((clusterId) => `${clusterId}  UNKNOWN: Its keys are only in logs that cannot be read.`),
    ...incompleteTexts(broken),
  ]
  return { json: () => ({ ...part, broken }), text: () => sections().join('\n\n') }
}

/**
 * Selects the keys that had this label or alias at the replayed moment, or else the key that `audit key` finds under the name. Fails with
 * `KeyUnknown` or `KeyAmbiguous`.
 */
export const keyState = async (
  instance: InstanceAddress,
  state: ReplayedInstance,
  name: string,
): AsyncResult<StateView> => {
  const namedThen = partOf(
    state,
    (_clusterId, key) => name !== '' && key.name?.normalize() === name.normalize(),
    ({ aliases }) => aliases.includes(name) || aliases.includes(`alias/${name}`),
  )
  if (!isEmpty(namedThen)) return E.right(viewOf(namedThen, state))
  const found = await keyNamed(instance, name)
  return E.isLeft(found) ? found : E.right(viewOf(identified(state, found.right), state))
}
