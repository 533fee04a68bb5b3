import { lstat, readdir, readlink, symlink, unlink } from 'node:fs/promises'
import { join } from 'node:path'
import { isSystemError } from '@hsmlab/adapter-node/local'

/** The client's folder, relative to the root of a system or an image. */
const CLIENT_FOLDER = '/opt/cloudhsm'

/** The library folders of common distributions. Debian adds a subfolder for each architecture. */
const LIBRARY_FOLDERS = ['usr/lib', 'usr/lib64', 'usr/local/lib', 'usr/local/lib64']
const OF_PROCESSOR = /-linux-(?:gnu|musl)/

const NAME = 'cloudhsm.so'
const ENGINE = `${CLIENT_FOLDER}/lib/libcloudhsm_openssl_engine.so`
const PROVIDER = `${CLIENT_FOLDER}/lib/libcloudhsm_openssl_provider.so`

/** Maps the names of OpenSSL's engine and provider folders to the library that belongs in each. */
const TARGETS: Readonly<Record<string, string>> = {
  'engines-1.1': ENGINE,
  'engines-3': ENGINE,
  'ossl-modules': PROVIDER,
}

/** `skipped`: links that were not created, because the name is taken or the folder is not writable. */
export type Links = Readonly<{ linked: ReadonlyArray<string>; skipped: ReadonlyArray<string> }>

const namesIn = async (folder: string): Promise<ReadonlyArray<string>> => {
  try {
    return await readdir(folder)
  } catch (cause) {
    if (isSystemError(cause)) return []
    throw cause
  }
}

/** Lists every path at which OpenSSL could look for a link, with the link's target. */
const placesIn = async (root: string): Promise<ReadonlyArray<readonly [path: string, target: string]>> => {
  const places: Array<readonly [string, string]> = []
  for (const libraries of LIBRARY_FOLDERS) {
    const names = await namesIn(join(root, libraries))
    const folders = ['.', ...names.filter((name) => OF_PROCESSOR.test(name))]
    for (const folder of folders.map((name) => join(root, libraries, name))) {
      for (const name of await namesIn(folder)) {
        const target = TARGETS[name]
        if (target !== undefined) places.push([join(folder, name, NAME), target])
      }
    }
  }
  return places
}

/** Returns the target of a link, `undefined` if the path does not exist, and `''` if it is not a link. */
const targetOf = async (path: string): Promise<string | undefined> => {
  try {
    return (await lstat(path)).isSymbolicLink() ? await readlink(path) : ''
  } catch (cause) {
    if (isSystemError(cause)) return undefined
    throw cause
  }
}

const link = async (path: string, target: string): Promise<boolean> => {
  const found = await targetOf(path)
  if (found !== undefined) return found === target
  try {
    await symlink(target, path)
    return true
  } catch (cause) {
    if (isSystemError(cause)) return false
    throw cause
  }
}

/** The root of the system or image whose client is in `prefix`. `undefined`: `prefix` does not end in `/opt/cloudhsm`. */
const rootOf = (prefix: string): string | undefined =>
  prefix.endsWith(CLIENT_FOLDER) ? prefix.slice(0, -CLIENT_FOLDER.length) || '/' : undefined

/** Lets OpenSSL find the engine and the provider `cloudhsm` of a client in `/opt/cloudhsm`. */
export const linkOpenssl = async (prefix: string): Promise<Links> => {
  const root = rootOf(prefix)
  const [linked, skipped]: [string[], string[]] = [[], []]
  for (const [path, target] of root === undefined ? [] : await placesIn(root)) {
    ;((await link(path, target)) ? linked : skipped).push(path)
  }
  return { linked, skipped }
}

/** Removes only the links that point to the client. */
export const unlinkOpenssl = async (prefix: string): Promise<void> => {
  const root = rootOf(prefix)
  for (const [path, target] of root === undefined ? [] : await placesIn(root)) {
    if ((await targetOf(path)) === target) await unlink(path)
  }
}
