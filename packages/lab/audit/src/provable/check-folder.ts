import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { tryFile } from '@hsmlab/adapter-node/local'
import { countText, toBase64 } from '@hsmlab/base'
import {
  bundlePaths,
  entriesOf,
  merkleTree,
  type NotedCheckpoint,
  parseCheckpoint,
  hashTilesSince,
  type MerkleTree,
} from '@hsmlab/transparency-log'
import { HASHES } from '../hashes.ts'
import type { CheckResult } from './check-result.ts'
import { afterResets } from './reset-line.ts'

const { sha256 } = HASHES.primitives
const BUNDLE_ENTRIES = 256

const treeOfEntries = async (folder: string, size: number): Promise<E.Either<string, MerkleTree>> => {
  const tree = merkleTree(sha256)
  for (const path of bundlePaths(size)) {
    const bundle = await tryFile(`lacks ${path}`, () => readFile(join(folder, path)))
    if (E.isLeft(bundle)) return bundle
    const entries = entriesOf(bundle.right)
    if (entries === undefined) return E.left(`has a damaged file: ${path}`)
    for (const entry of entries) tree.append(entry)
    if (tree.size < size && entries.length !== BUNDLE_ENTRIES) return E.left(`has a damaged file: ${path}`)
  }
  return E.right(tree)
}

/** Checks that a log's folder matches its checkpoint. `unsigned` returns the reason if a checkpoint's signature is not trusted. */
export const checkFolder = async (
  path: string,
  unsigned: (head: NotedCheckpoint) => string | undefined,
): Promise<CheckResult> => {
  const fail = (message: string): CheckResult => ({ path, sound: false, message })
  const text = await tryFile('has a checkpoint that cannot be read', () => readFile(join(path, 'checkpoint'), 'utf8'))
  const head = E.isLeft(text) ? text : parseCheckpoint(text.right)
  if (E.isLeft(head)) return fail(`has a damaged checkpoint: ${head.left}`)
  const why = unsigned(head.right)
  if (why !== undefined) return fail(`has a checkpoint that ${why}`)
  const { origin, size, root } = head.right.checkpoint
  const read = await treeOfEntries(path, size)
  if (E.isLeft(read)) return fail(read.left)
  const tree = read.right
  if (tree.size !== size || toBase64(tree.rootAt(size)) !== toBase64(root)) {
    return fail(`holds other records than those that ${origin} has signed`)
  }
  for (const file of hashTilesSince(tree, 0)) {
    const content = await tryFile(`lacks ${file.path}`, () => readFile(join(path, file.path)))
    if (E.isLeft(content)) return fail(content.left)
    if (!content.right.equals(file.content)) return fail(`has a damaged file: ${file.path}`)
  }
  return afterResets(
    { path, sound: true, message: `holds all ${countText(size, 'record')} that ${origin} has signed` },
    head.right,
  )
}
