import { chown, lstat, readdir } from 'node:fs/promises'
import { join } from 'node:path'

/** Changes the owner of `path` recursively. */
export const giveTo = async (path: string, owner: Readonly<{ uid: number; gid: number }>): Promise<void> => {
  const found = await lstat(path)
  if (found.isSymbolicLink()) return
  await chown(path, owner.uid, owner.gid)
  if (!found.isDirectory()) return
  for (const name of await readdir(path)) await giveTo(join(path, name), owner)
}
