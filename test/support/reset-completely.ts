import { readdir } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import { succeeds } from './cluster.ts'
import type { Home } from './instance.ts'

/** Asserts that `hsmlab reset` empties the folder. If it fails for a new kind of file, add that file to `data-folder/own-files.ts`. */
export const resetsCompletely = async (t: ExecutionContext, home: Home): Promise<void> => {
  await succeeds(t, home, 'reset', '--stop', '--yes')
  t.deepEqual(await readdir(home.data, { recursive: true }), ['.gitignore'])
}
