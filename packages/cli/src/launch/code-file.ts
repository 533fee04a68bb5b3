import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { homedir } from 'node:os'
import { dirname, isAbsolute, join } from 'node:path'
import { deserialize, serialize } from 'node:v8'
import { threadId } from 'node:worker_threads'
import { crc32 } from 'node:zlib'

/** Files of earlier builds are removed beyond this number. A file has 1 MB, and 4 MB for a start of the product. */
const FILES_MAX = 100

/** What V8 has compiled of one script. */
export type KeptCode = Readonly<{ name: string; sourceSum: number; code: Uint8Array }>

/** Compiled code on the disk. It only saves time: a file that cannot be read or written is no error. */
export interface CodeFile {
  readonly find: (name: string, sourceSum: number) => Uint8Array | undefined
  /** Replaces the code of these scripts, and keeps that of the others. */
  readonly write: (codes: ReadonlyArray<KeptCode>) => void
}

const unlessFailed = <A>(action: () => A): A | undefined => {
  try {
    return action()
  } catch {
    return undefined
  }
}

const nearestExisting = (path: string): string => (existsSync(path) ? path : nearestExisting(dirname(path)))

/**
 * The folder of this user. Its files are run, so a folder that others may write to is not used. Under sudo the home folder
 * may be another user's, and nothing is made there.
 */
const ownFolder = (environment: NodeJS.ProcessEnv): string | undefined => {
  const user = process.geteuid?.()
  const folder = join(environment['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'hsmlab', 'code')
  if (!isAbsolute(folder) || statSync(nearestExisting(folder)).uid !== user) return undefined
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  return (lstatSync(folder).mode & 0o077) === 0 ? folder : undefined
}

/** V8 crashes on damaged code, so a file begins with the CRC-32 of its rest. */
const read = (path: string): ReadonlyArray<KeptCode> => {
  const bytes = readFileSync(path)
  const rest = bytes.subarray(4)
  return bytes.readUInt32BE(0) === crc32(rest) ? (deserialize(rest) as ReadonlyArray<KeptCode>) : []
}

const replace = (path: string, codes: ReadonlyArray<KeptCode>): void => {
  const rest = serialize(codes)
  const sum = Buffer.alloc(4)
  sum.writeUInt32BE(crc32(rest))
  const partial = `${path}.${process.pid}-${threadId}`
  try {
    writeFileSync(partial, Buffer.concat([sum, rest]))
    renameSync(partial, path)
  } finally {
    rmSync(partial, { force: true })
  }
}

const removeOldest = (folder: string): void => {
  const files = readdirSync(folder).map((name) => join(folder, name))
  if (files.length <= FILES_MAX) return
  const newestFirst = files.map((path) => ({ path, at: lstatSync(path).mtimeMs })).sort((a, b) => b.at - a.at)
  for (const { path } of newestFirst.slice(FILES_MAX)) rmSync(path, { force: true })
}

/** The file `name` for this Node. `undefined`: there is no safe folder, or `NODE_DISABLE_COMPILE_CACHE` is set. */
export const codeFile = (name: string, environment: NodeJS.ProcessEnv): CodeFile | undefined => {
  const folder =
    environment['NODE_DISABLE_COMPILE_CACHE'] === undefined ? unlessFailed(() => ownFolder(environment)) : undefined
  if (folder === undefined) return undefined
  const path = join(folder, `${name}.${process.version}-${process.arch}`)
  const kept = (): ReadonlyArray<KeptCode> => unlessFailed(() => read(path)) ?? []
  /** Held only while scripts are being loaded: it is as large as they are. */
  let held: WeakRef<ReadonlyArray<KeptCode>> | undefined
  return {
    find: (script, sourceSum) => {
      const codes = held?.deref() ?? kept()
      held = new WeakRef(codes)
      return codes.find((each) => each.name === script && each.sourceSum === sourceSum)?.code
    },
    write: (codes) =>
      unlessFailed(() => {
        replace(path, [...codes, ...kept().filter((old) => !codes.some((each) => each.name === old.name))])
        removeOldest(folder)
      }),
  }
}
