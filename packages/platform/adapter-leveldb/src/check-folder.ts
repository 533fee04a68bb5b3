import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { isTable, isWriteAheadLog, type Manifest, readFramed, readManifest } from './level-format.ts'
import { tableCondition } from './table-condition.ts'

/** The files that LevelDB would destroy, or crash on, if it opened a folder. All lists hold file names. */
export type FolderCheck = Readonly<{
  /**
   * `CURRENT` names no MANIFEST, or the MANIFEST has lost its newest records. LevelDB would delete the tables that only those records list.
   */
  isManifestDamaged: boolean
  /** Tables that LevelDB must not read. */
  malformed: ReadonlyArray<string>
  /** Files with intact entries that LevelDB would drop together with the damaged ones. */
  damaged: ReadonlyArray<string>
  /** Write-ahead logs that end in an incomplete batch. Only the head file tells whether that batch was acknowledged. */
  torn: ReadonlyArray<string>
}>

const ifMissing =
  <A>(fallback: A) =>
  (error: unknown): A => {
    if ((error as { code?: unknown }).code === 'ENOENT') return fallback
    throw error
  }

export const namesIn = (location: string): Promise<ReadonlyArray<string>> => readdir(location).catch(ifMissing([]))

/** A missing file counts as empty. */
export const contentOf = (location: string, name: string): Promise<Buffer> =>
  readFile(join(location, name)).catch(ifMissing(Buffer.alloc(0)))

/** The MANIFEST that `CURRENT` names, if it is among `names`. */
export const currentManifest = async (
  location: string,
  names: ReadonlyArray<string>,
): Promise<Manifest | undefined> => {
  const [, current = ''] = /^(MANIFEST-\d+)\n$/.exec((await contentOf(location, 'CURRENT')).toString()) ?? []
  return names.includes(current) ? readManifest(await contentOf(location, current)) : undefined
}

/** A crash leaves unlisted tables too, but never without the write-ahead log that the MANIFEST expects. */
export const isManifestShort = ({ log, tables }: Manifest, names: ReadonlyArray<string>): boolean =>
  !names.some((name) => isWriteAheadLog(name) && Number.parseInt(name, 10) === log) &&
  names.some((name) => isTable(name) && !tables.has(Number.parseInt(name, 10)))

/** Reads all files of the database in `location`, and changes none. Rejects if one cannot be read. */
export const checkFolder = async (location: string): Promise<FolderCheck> => {
  const names = await namesIn(location)
  const found: Record<'intact' | 'malformed' | 'damaged' | 'torn', string[]> = {
    intact: [],
    malformed: [],
    damaged: [],
    torn: [],
  }
  const manifest = await currentManifest(location, names)
  const isListed = (name: string): boolean => manifest?.tables.has(Number.parseInt(name, 10)) ?? true
  for (const name of names.filter(isTable)) {
    const condition = tableCondition(await contentOf(location, name))
    // An unlisted table is the output of an interrupted compaction, which LevelDB does not read.
    if (isListed(name)) found[condition].push(name)
  }
  const logs = names.filter(isWriteAheadLog)
  for (const name of logs) found[readFramed(await contentOf(location, name)).condition].push(name)
  const { malformed, damaged, torn } = found
  return { isManifestDamaged: manifest === undefined || isManifestShort(manifest, names), malformed, damaged, torn }
}
