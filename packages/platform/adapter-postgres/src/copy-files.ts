import { constants } from 'node:fs'
import { chmod, chown, copyFile, lchown, mkdir, readdir, readFile, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { isSystemError } from '@hsmlab/adapter-node/local'
import { withFile } from '@hsmlab/adapter-node/system'
import { postgresAccount } from './account.ts'
import { pageAt, RUN_BYTES, withOtherKey } from './file-format.ts'

type Key = Uint8Array | undefined
export type Keys = Readonly<{ from: Key; to: Key }>

const isSame = ({ from, to }: Keys): boolean =>
  from === to || (from !== undefined && to !== undefined && Buffer.compare(from, to) === 0)

const copyUnderOtherKey = (path: string, source: string, target: string, keys: Keys): Promise<void> =>
  withFile(source, 'r', (from) =>
    withFile(target, 'wx', async (to) => {
      const bytes = Buffer.alloc(RUN_BYTES)
      for (let at = 0; ;) {
        const { bytesRead } = await from.read(bytes, 0, RUN_BYTES, at)
        if (bytesRead === 0) break
        // Unlike `write`, this never does a partial write without an error.
        await to.appendFile(withOtherKey(path, pageAt(at), bytes.subarray(0, bytesRead), keys.from, keys.to))
        at += bytesRead
      }
    }),
  )

export const giveToPostgres = async (path: string): Promise<void> => {
  const account = postgresAccount()
  if (account !== undefined) await chown(path, account.uid, account.gid)
}

/** Creates a folder that postgres accepts. It refuses folders that belong to, or are accessible to, other users. */
export const makeFolder = async (path: string): Promise<void> => {
  await mkdir(path, { recursive: true, mode: 0o700 })
  await chmod(path, 0o700)
  await giveToPostgres(path)
}

/**
 * Transfers ownership of a folder that root copied or unpacked to postgres. The folder itself is changed last, so an interruption is safe.
 */
export const takeOverFolder = async (folder: string): Promise<void> => {
  const account = postgresAccount()
  const { uid, mode } = await stat(folder)
  if (account !== undefined && uid !== account.uid) {
    const inner = await readdir(folder, { recursive: true })
    await Promise.all(inner.map((path) => lchown(join(folder, path), account.uid, account.gid)))
    await giveToPostgres(folder)
  }
  if ((mode & 0o777) !== 0o700) await chmod(folder, 0o700)
}

/**
 * Copies the files below `inner` in a data folder. `skips` is called with paths relative to the data folder. Files and subfolders that
 * postgres removes in the meantime are skipped, because a user can drop a database at any time.
 */
export const copyFiles = async (
  source: string,
  target: string,
  keys: Keys,
  skips: (path: string) => boolean = () => false,
  inner = '',
): Promise<void> => {
  await makeFolder(join(target, inner))
  for (const entry of await readdir(join(source, inner), { withFileTypes: true })) {
    const path = join(inner, entry.name)
    if (skips(path)) continue
    if (!entry.isFile() && !entry.isDirectory()) continue
    const [from, to] = [join(source, path), join(target, path)]
    try {
      if (entry.isDirectory()) await copyFiles(source, target, keys, skips, path)
      else if (isSame(keys)) await copyFile(from, to, constants.COPYFILE_FICLONE)
      else await copyUnderOtherKey(path, from, to, keys)
      await giveToPostgres(to)
    } catch (cause) {
      if (!isSystemError(cause) || cause.code !== 'ENOENT') throw cause
    }
  }
}

/** Syncs a folder and its contents to disk. Files are synced one at a time, because logs also need Node's thread pool. */
export const syncFiles = async (folder: string): Promise<void> => {
  const inner = (await readdir(folder, { recursive: true })).map((path) => join(folder, path))
  for (const path of [...inner, folder, dirname(folder)]) await withFile(path, 'r', (file) => file.sync())
}

/** Checks that the files of a new server are encrypted, in case the library was prevented from loading. */
export const isEncrypted = async (folder: string): Promise<boolean> =>
  !/^\d+\n$/.test(await readFile(join(folder, 'base/1/PG_VERSION'), 'latin1'))
