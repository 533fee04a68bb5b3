import { existsSync } from 'node:fs'
import { readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { instancePaths } from '@hsmlab/adapter-node/local'
import { renewRoster } from '../link/roster.ts'

/** The console's token and CA, which a start creates if they are missing. A crash can leave drafts of these files and of the roster. */
const ACCESS_FILE = /^console-(?:token|ca\.json)|^operator\.json./

/**
 * Removes from the copy of a data folder the secrets that control the original: those of its console, and those by which services join its
 * operator. Left: why the copy still has them. Rejects with the system's error.
 */
export const renewAccess = async (copy: string): Promise<E.Either<string, void>> => {
  const paths = instancePaths(copy)
  for (const name of await readdir(paths.keys))
    if (ACCESS_FILE.test(name)) await rm(join(paths.keys, name), { recursive: true })
  if (!existsSync(paths.keyFile('operator'))) return E.right(undefined)
  return E.mapLeft(() => 'its file keys/operator.json is damaged')(await renewRoster(paths))
}
