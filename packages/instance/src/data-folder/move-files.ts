import { lstatSync } from 'node:fs'
import { mkdir, readdir, rmdir } from 'node:fs/promises'
import { join } from 'node:path'
import { system } from '@hsmlab/adapter-node/local'

/**
 * Moves the relative `path` from one folder to another, where it merges with an existing folder. The paths in `spared` are neither moved
 * nor overwritten. Each step is a rename, so a second call completes a call that was killed. Rejects with the system's error.
 */
export const moveFiles = async (
  from: string,
  to: string,
  path: string,
  spared: ReadonlyArray<string>,
): Promise<void> => {
  if (spared.includes(path)) return
  const [source, target] = [join(from, path), join(to, path)]
  const hasSpared = spared.some((each) => each.startsWith(`${path}/`))
  if (!hasSpared && lstatSync(target, { throwIfNoEntry: false })?.isDirectory() !== true)
    return system.files.rename(source, target)
  await mkdir(target, { recursive: true, mode: 0o700 })
  for (const name of await readdir(source)) await moveFiles(from, to, `${path}/${name}`, spared)
  if ((await readdir(source)).length === 0) await rmdir(source)
}
