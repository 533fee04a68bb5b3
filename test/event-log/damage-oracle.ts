import { cp, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ClassicLevel } from 'classic-level'
import { seededRandom } from '@hsmlab/ports/memory'

/** Damages the files of a log, and determines which records were destroyed. It shares no code with the repair. */

export const FILES = [
  'oldest table',
  'newest table',
  'CURRENT',
  'MANIFEST',
  'write-ahead log',
  'head',
  'snapshot',
] as const
export const HARMS = ['remove', 'truncate', 'zero', 'zero a range', 'flip a bit'] as const
export type Damage = Readonly<{ file: (typeof FILES)[number]; harm: (typeof HARMS)[number] }>

export const DAMAGES: ReadonlyArray<Damage> = FILES.flatMap((file) => HARMS.map((harm) => ({ file, harm })))

/** Returns a whole number below its argument. */
export type Draw = (below: number) => number

export const drawFrom = (seed: string): Draw => {
  const random = seededRandom(seed)
  return (below) => Buffer.from(random.bytes(4)).readUInt32BE() % below
}

type Database = ClassicLevel<Buffer, Buffer>

export const withDatabase = async <A>(location: string, use: (database: Database) => Promise<A>): Promise<A> => {
  const database: Database = new ClassicLevel(location, { keyEncoding: 'buffer', valueEncoding: 'buffer' })
  await database.open({ createIfMissing: false, compression: false })
  try {
    return await use(database)
  } finally {
    await database.close()
  }
}

export const rangeOf = (prefix: string) => ({ gte: Buffer.from(prefix), lt: Buffer.of(prefix.charCodeAt(0) + 1) })

/** The records (`e`) or snapshots (`s`) of the undamaged log in `folder`. LevelDB reads them from a copy. */
export const valuesOf = async (folder: string, prefix: 'e' | 's' = 'e'): Promise<ReadonlyArray<Buffer>> => {
  const copy = await mkdtemp(join(tmpdir(), 'hsmlab-oracle-'))
  try {
    await cp(join(folder, 'log'), copy, { recursive: true })
    return await withDatabase(copy, (database) => database.values(rangeOf(prefix)).all())
  } finally {
    await rm(copy, { recursive: true })
  }
}

/** A record without its MAC, chain and position. */
export const payloadText = (record: Buffer): string => record.subarray(73).toString('latin1')

const BLOCK_BYTES = 32_768

/** The offset of a value in a file, or -1. In a write-ahead log, a header of 7 bytes interrupts it at each block boundary. */
const offsetIn = (file: Buffer, value: Buffer): number => {
  const whole = file.indexOf(value)
  if (whole >= 0) return whole
  const isAt = (at: number, rest: Buffer): boolean => {
    const room = BLOCK_BYTES - (at % BLOCK_BYTES)
    if (!file.subarray(at, at + Math.min(room, rest.length)).equals(rest.subarray(0, room))) return false
    return rest.length <= room || isAt(at + room + 7, rest.subarray(room))
  }
  for (let at = file.indexOf(value[0]!); at >= 0; at = file.indexOf(value[0]!, at + 1)) if (isAt(at, value)) return at
  return -1
}

const namesIn = async (folder: string, pattern: RegExp): Promise<ReadonlyArray<string>> =>
  (await readdir(join(folder, 'log')))
    .filter((name) => pattern.test(name))
    .toSorted()
    .map((name) => join(folder, 'log', name))

/** For each record, whether all its bytes are still in some file of the log. */
export const intactIn = async (folder: string, records: ReadonlyArray<Buffer>): Promise<ReadonlyArray<boolean>> => {
  const files = await Promise.all((await namesIn(folder, /./)).map((path) => readFile(path)))
  return records.map((record) => files.some((file) => offsetIn(file, record) >= 0))
}

const pathOf = async (folder: string, file: Damage['file']): Promise<string> => {
  const tables = await namesIn(folder, /\.ldb$/)
  const log = (await namesIn(folder, /\.log$/)).at(-1)
  const path = {
    'oldest table': tables[0],
    'newest table': tables.at(-1),
    CURRENT: join(folder, 'log', 'CURRENT'),
    MANIFEST: (await namesIn(folder, /^MANIFEST/)).at(-1),
    'write-ahead log': log,
    head: join(folder, 'head'),
    snapshot: log,
  }[file]
  if (path === undefined) throw new Error(`${folder} has no ${file}`)
  return path
}

/** A snapshot is an entry of the database. The newest one must be in the write-ahead log. */
export const damage = async (folder: string, { file, harm }: Damage, draw: Draw): Promise<void> => {
  const path = await pathOf(folder, file)
  if (harm === 'remove') {
    return file === 'snapshot' ? withDatabase(join(folder, 'log'), (each) => each.clear(rangeOf('s'))) : rm(path)
  }
  const bytes = await readFile(path)
  const snapshot = file === 'snapshot' ? (await valuesOf(folder, 's')).at(-1)! : undefined
  const from = snapshot === undefined ? 0 : offsetIn(bytes, snapshot)
  if (from < 0) throw new Error(`${path} has no snapshot`)
  const to = snapshot === undefined ? bytes.length : from + snapshot.length
  // Most of the head file is unused: it has a slot at the start of each half.
  const at = file === 'head' ? 4096 * draw(2) + draw(130) : from + draw(to - from)
  if (harm === 'zero') bytes.fill(0, from, to)
  if (harm === 'zero a range') bytes.fill(0, at, Math.min(to, at + 1 + draw(4096)))
  if (harm === 'flip a bit') bytes[at]! ^= 1 << draw(8)
  await writeFile(path, harm === 'truncate' ? bytes.subarray(0, at) : bytes)
}

/** Alters one record, by default the middle one, in LevelDB's files. */
export const alterRecord = async (folder: string, position?: number): Promise<void> => {
  const records = await valuesOf(folder)
  const record = records[position ?? records.length >> 1]!
  for (const path of await namesIn(folder, /\.(ldb|log)$/)) {
    const bytes = await readFile(path)
    const at = offsetIn(bytes, record)
    if (at < 0) continue
    bytes[at]! ^= 1
    return writeFile(path, bytes)
  }
  throw new Error(`no file in ${folder} has the record`)
}
