import { invariant, joinBytes } from '@hsmlab/base'
import type { MerkleTree } from './merkle-tree.ts'

/** A file in the layout of C2SP's "Tiled Transparency Logs". `path` is relative to the log's folder. */
export type LogFile = Readonly<{ path: string; content: Uint8Array }>

const TILE_WIDTH = 256
const TILE_HEIGHT = 8
/** Each entry has a two-byte length prefix. */
export const ENTRY_SIZE_MAX = 65_535

/** Converts `1234067` to `x001/x234/067`. */
const indexPath = (index: number): string => {
  const groups: string[] = []
  for (let rest = index; groups.length === 0 || rest > 0; rest = Math.floor(rest / 1000)) {
    groups.unshift(String(rest % 1000).padStart(3, '0'))
  }
  return groups.map((group, place) => (place < groups.length - 1 ? `x${group}` : group)).join('/')
}

/** The path of a tile or entry bundle that holds `width` hashes or entries. */
export const tilePath = (level: number | 'entries', index: number, width: number): string =>
  `tile/${level}/${indexPath(index)}${width === TILE_WIDTH ? '' : `.p/${width}`}`

const withLength = (entry: Uint8Array): ReadonlyArray<Uint8Array> => {
  invariant(entry.length <= ENTRY_SIZE_MAX, 'an entry fits its bundle')
  return [Uint8Array.of(entry.length >> 8, entry.length & 0xff), entry]
}

/** The tiles of one level that changed when the level grew from `before` to `size` hashes. */
const changedTiles = (
  size: number,
  before: number,
): ReadonlyArray<Readonly<{ index: number; from: number; to: number }>> => {
  const tiles = []
  for (let index = Math.floor(before / TILE_WIDTH); index * TILE_WIDTH < size; index += 1) {
    const from = index * TILE_WIDTH
    const to = Math.min(size, from + TILE_WIDTH)
    if (to > before) tiles.push({ index, from, to })
  }
  return tiles
}

/** The hash tiles that were added or changed since the tree had `before` entries. */
export function* hashTilesSince(tree: MerkleTree, before: number): Generator<LogFile> {
  for (let level = 0, span = 1; span <= tree.size; level += 1, span *= TILE_WIDTH) {
    for (const { index, from, to } of changedTiles(Math.floor(tree.size / span), Math.floor(before / span))) {
      yield {
        path: tilePath(level, index, to - from),
        content: joinBytes(tree.subtrees(level * TILE_HEIGHT, from, to)),
      }
    }
  }
}

/**
 * Packs the entry bundles that were added or changed when a log grew from `before` to `size` entries. Call the returned function with every
 * entry in order. It returns a file whenever a bundle is complete.
 */
export const entryBundler = (
  size: number,
  before: number,
): ((entry: Uint8Array, index: number) => LogFile | undefined) => {
  const first = size > before ? before - (before % TILE_WIDTH) : size
  let parts: Uint8Array[] = []
  return (entry, index) => {
    if (index < first || index >= size) return undefined
    parts.push(...withLength(entry))
    const width = (index % TILE_WIDTH) + 1
    if (width < TILE_WIDTH && index + 1 < size) return undefined
    const content = joinBytes(parts)
    parts = []
    return { path: tilePath('entries', Math.floor(index / TILE_WIDTH), width), content }
  }
}

/** The entries of a bundle. `undefined` if the bundle is truncated. */
export const entriesOf = (bundle: Uint8Array): ReadonlyArray<Uint8Array> | undefined => {
  const entries: Uint8Array[] = []
  for (let at = 0; at < bundle.length;) {
    const [high, low] = bundle.subarray(at, at + 2)
    const end = at + 2 + (high ?? 0) * 256 + (low ?? 0)
    if (low === undefined || end > bundle.length) return undefined
    entries.push(bundle.slice(at + 2, end))
    at = end
  }
  return entries
}

/** The paths of the bundles that hold the first `size` entries, in order. */
export const bundlePaths = (size: number): ReadonlyArray<string> =>
  changedTiles(size, 0).map(({ index, from, to }) => tilePath('entries', index, to - from))
