/**
 * Compiles a bundle with the code that V8 compiled for it in an earlier run.
 *
 * V8 trusts cached code: it verifies no checksum, and compares only the length of the source. So an entry has a checksum, which also
 * covers the identity of the bundle, and entries are read only from a private folder.
 *
 * An entry is: CRC-32 of the identity and the rest (4 bytes), the processor time of the run that wrote it in ms (4 bytes), V8's data.
 *
 * Node's own cache has only the code that was compiled while a module loaded. Here each subcommand has an entry with the functions that
 * it has run. V8 rejects code that was saved under other flags, so a program saves none after it has changed a flag.
 */

// `import` would also load the modules that these load lazily, such as `fs.promises`.
const fs = process.getBuiltinModule('node:fs')
const { homedir } = process.getBuiltinModule('node:os')
const paths = process.getBuiltinModule('node:path')
const { cachedDataVersionTag } = process.getBuiltinModule('node:v8')
const { Script } = process.getBuiltinModule('node:vm')
const { crc32 } = process.getBuiltinModule('node:zlib')

const CHECKSUM_SIZE = 4
const HEADER_SIZE = 8
/** Beyond this size, the oldest entries are removed. The largest entry has about 6 MiB. */
const FOLDER_SIZE_MAX = 128 * 1024 * 1024
/**
 * A program that may be killed cannot wait for its exit, so it also saves at these times after its start. It does not save after the last
 * one, because V8 discards code that has not run for a while, such as that of the start.
 */
const SAVE_AFTER_MILLIS = [2000, 5000, 15_000]
/**
 * An entry holds only the functions that have run. A run that needs this many times the processor time of the entry's run has probably
 * compiled many more, as `hsmlab up` does after `hsmlab up --help`, and replaces the entry.
 */
const REPLACE_FACTOR = 1.5

/** Windows has neither user ids nor modes. There the cache is always in the user's profile, which is private. */
const user = process.geteuid?.()

const isPrivate = ({ uid, mode }) => user === undefined || (uid === user && (mode & 0o077) === 0)

const nearestExisting = (path) =>
  fs.existsSync(path) || path === paths.dirname(path) ? path : nearestExisting(paths.dirname(path))

/** The cache is only an optimization, so a failure gives `undefined`. */
const attempt = (action) => {
  try {
    return action()
  } catch {
    return undefined
  }
}

/** Creates the folder. Returns `undefined` if it must not be used. Under sudo, the home folder may belong to another user. */
const openFolder = () => {
  const base = (user !== undefined && process.env.XDG_CACHE_HOME) || paths.join(homedir(), '.cache')
  const folder = paths.join(base, 'hsmlab', 'code')
  if (!paths.isAbsolute(folder) || (user !== undefined && fs.statSync(nearestExisting(folder)).uid !== user))
    return undefined
  fs.mkdirSync(folder, { recursive: true, mode: 0o700 })
  const stats = fs.lstatSync(folder)
  return stats.isDirectory() && isPrivate(stats) ? folder : undefined
}

/** The status and the content come from one descriptor, because the file may be replaced at any time. */
const readWithStats = (path) => {
  const descriptor = fs.openSync(path)
  try {
    return { stats: fs.fstatSync(descriptor), content: fs.readFileSync(descriptor) }
  } finally {
    fs.closeSync(descriptor)
  }
}

const checksumOf = (identity, entry) => crc32(entry.subarray(CHECKSUM_SIZE), crc32(identity))

const readEntry = (path, identity) => {
  const { stats, content } = readWithStats(path)
  if (!isPrivate(stats) || content.readUInt32LE(0) !== checksumOf(identity, content)) return undefined
  return { workMillis: content.readUInt32LE(CHECKSUM_SIZE), code: content.subarray(HEADER_SIZE) }
}

/** Removes the oldest files beyond the limit, which in time includes those of killed writers. A folder would block the entry of its name. */
const trimFolder = (folder) => {
  const newestFirst = fs
    .readdirSync(folder)
    .map((name) => ({ name, stats: fs.lstatSync(paths.join(folder, name), { throwIfNoEntry: false }) }))
    .filter(({ stats }) => stats !== undefined)
    .toSorted((a, b) => b.stats.mtimeMs - a.stats.mtimeMs)
  let size = 0
  for (const { name, stats } of newestFirst) {
    size += stats.size
    if (size > FOLDER_SIZE_MAX || !stats.isFile()) fs.rmSync(paths.join(folder, name), { recursive: true, force: true })
  }
}

/** Replaces the entry atomically. It needs no sync, because the checksum detects what a power failure leaves. */
const writeEntry = (path, identity, workMillis, script) => {
  const draft = `${path}.${Math.random().toString(36).slice(2)}.tmp`
  // Created first, so that a read-only folder does not cost a serialization in every run.
  fs.writeFileSync(draft, '', { flag: 'wx', mode: 0o600 })
  try {
    const entry = Buffer.concat([Buffer.alloc(HEADER_SIZE), script.createCachedData()])
    entry.writeUInt32LE(workMillis, CHECKSUM_SIZE)
    entry.writeUInt32LE(checksumOf(identity, entry), 0)
    fs.writeFileSync(draft, entry, { flag: 'r+' })
    trimFolder(paths.dirname(path))
    fs.renameSync(draft, path)
  } finally {
    fs.rmSync(draft, { force: true })
  }
}

/** Calls `write` at each occasion to save, once this run has used `thresholdMillis` of processor time. */
const scheduleSaves = (thresholdMillis, write) => {
  const before = process.cpuUsage()
  const save = () => {
    const usage = process.cpuUsage(before)
    const workMillis = Math.ceil((usage.user + usage.system) / 1000)
    if (workMillis >= thresholdMillis) attempt(() => write(workMillis))
  }
  process.once('exit', save)
  for (const millis of SAVE_AFTER_MILLIS) setTimeout(save, millis).unref()
  setTimeout(() => process.off('exit', save), SAVE_AFTER_MILLIS.at(-1)).unref()
}

/** A read-only container has no cache folder, so its image has an entry beside the bundle. That entry is as trusted as the bundle. */
const readEntryBeside = (bundle, source) => {
  const entry = fs.readFileSync(`${bundle}.code`)
  return entry.readUInt32LE(0) === checksumOf(source, entry) ? entry.subarray(HEADER_SIZE) : undefined
}

/** For the Dockerfile. The entry saves the parsing of the whole bundle; functions are still compiled when they first run. */
export const writeEntryBeside = (bundle) => {
  const source = fs.readFileSync(bundle)
  const code = new Script(source.toString('latin1'), { filename: bundle }).createCachedData()
  const entry = Buffer.concat([Buffer.alloc(HEADER_SIZE), code])
  entry.writeUInt32LE(checksumOf(source, entry), 0)
  fs.writeFileSync(`${bundle}.code`, entry)
}

/**
 * Returns the `vm.Script` of the file `bundle`, which must be ASCII. Each `program` and `subcommand` runs other functions, so each has its
 * own entry. Throws only if the bundle cannot be read or compiled.
 */
export const compileCached = (bundle, program, subcommand) => {
  const { stats, content } = readWithStats(bundle)
  const source = content.toString('latin1')
  const compile = (cachedData) => new Script(source, { filename: bundle, cachedData })
  if (process.env.NODE_DISABLE_COMPILE_CACHE !== undefined) return compile()
  const folder = attempt(openFolder)
  if (folder === undefined) return compile(attempt(() => readEntryBeside(bundle, content)))

  // The tag stands for V8's version and flags. V8 rejects code that was saved under others.
  const tag = cachedDataVersionTag()
  const key = JSON.stringify([bundle, subcommand, process.version, tag])
  const path = paths.join(folder, `${program}-${crc32(key).toString(16)}`)
  // npm gives all files of all releases one modification time, but no program can choose the change time.
  const identity = [key, stats.ino, stats.size, stats.mtimeMs, stats.ctimeMs].join()

  const entry = attempt(() => readEntry(path, identity))
  const script = compile(entry?.code)
  const thresholdMillis = entry === undefined || script.cachedDataRejected ? 0 : entry.workMillis * REPLACE_FACTOR
  scheduleSaves(thresholdMillis, (workMillis) => {
    if (cachedDataVersionTag() === tag) writeEntry(path, identity, workMillis, script)
  })
  return script
}
