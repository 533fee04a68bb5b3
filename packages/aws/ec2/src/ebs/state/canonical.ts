import { canonicalText } from '@hsmlab/aws-kit'
import type { Blocks, EbsState } from './state.ts'

const inOrder = <Value>(map: ReadonlyMap<string, Value>): ReadonlyArray<Value> =>
  [...map].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, value]) => value)

const blocksOf = ({ blocks }: Readonly<{ blocks: Blocks }>) =>
  blocks.toArray().map(([index, block]) => ({ index, ...block }))

/** The state as text. Two states are equal if and only if their texts are. */
export const canonicalEbs = ({ volumes, snapshots, instances, keyPairs, defaults, files }: EbsState): string =>
  canonicalText({
    volumes: inOrder(volumes).map((volume) => ({ ...volume, blocks: blocksOf(volume) })),
    snapshots: inOrder(snapshots).map((snapshot) => ({
      ...snapshot,
      blocks: blocksOf(snapshot),
      written: [...snapshot.written].sort((a, b) => a - b),
    })),
    instances: inOrder(instances),
    keyPairs: inOrder(keyPairs),
    defaults: inOrder(defaults),
    files: Object.fromEntries(files),
  })
