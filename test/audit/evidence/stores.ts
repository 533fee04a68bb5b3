import { cpSync, existsSync, readdirSync, renameSync, rmSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { rangeOf, withDatabase } from '../../event-log/damage-oracle.ts'

/** Finds and damages the stores of a data folder. It uses no secret key, and no code of hsmlab. */

/** The stores that are no evidence, each with its reason. */
export const NO_EVIDENCE: Readonly<Record<string, string>> = {
  'cloudwatch/data-points': 'Metrics are samples that expire, and record no action.',
}

export const BACKUPS = 'controller/backups'

/** The folders that contain a LevelDB database, relative to the data folder. */
export const storesIn = (data: string): ReadonlyArray<string> =>
  readdirSync(data, { recursive: true, encoding: 'utf8' })
    .filter((path) => basename(path) === 'CURRENT')
    .map((path) => dirname(dirname(path)))
    .toSorted()

export const isHsm = (store: string): boolean => store.startsWith('hsm/')

/** Replaces `to`, if it exists. */
export const copyOver = (from: string, to: string): void => {
  rmSync(to, { recursive: true, force: true })
  cpSync(from, to, { recursive: true, filter: (path) => !path.endsWith('.sock') })
}

/** `older`: an earlier copy of the data folder. `other`: the store to swap with. */
type Target = Readonly<{ data: string; store: string; older: string; other: string }>

export type Damage = Readonly<{
  title: string
  appliesTo: (store: string) => boolean
  apply: (target: Target) => Promise<void> | void
}>

/** The files that are damaged together. The list is empty if a store has no such files. */
const SCOPES: Readonly<Record<string, (store: string) => ReadonlyArray<string>>> = {
  'the database': (store) => [`${store}/log`],
  'the folder': (store) => (isHsm(store) ? [store] : []),
  'the database and its head': (store) => (store === BACKUPS ? [] : [`${store}/log`, `${store}/head`]),
  'the database and both heads': (store) =>
    isHsm(store) || store === BACKUPS ? [] : [`${store}/log`, `${store}/head`, `heads/${store}`],
}

const FILE_HARMS: Readonly<Record<string, (target: Target, path: string, otherPath: string) => void>> = {
  remove: ({ data }, path) => rmSync(join(data, path), { recursive: true }),
  'roll back': ({ data, older }, path) => copyOver(join(older, path), join(data, path)),
  swap: ({ data }, path, otherPath) => {
    renameSync(join(data, path), join(data, 'aside'))
    renameSync(join(data, otherPath), join(data, path))
    renameSync(join(data, 'aside'), join(data, otherPath))
  },
}

type Entry = readonly [key: Buffer, value: Buffer]
/** An entry without a value is deleted. */
type Edit = readonly [key: Buffer, value?: Buffer]

const middleOf = (entries: ReadonlyArray<Entry>): Entry => entries[entries.length >> 1]!

/** An entry is a record of a log, or a whole small backup. */
const ENTRY_HARMS: Readonly<Record<string, (entries: ReadonlyArray<Entry>) => ReadonlyArray<Edit>>> = {
  'alter an entry': (entries) => {
    const [key, value] = middleOf(entries)
    value[value.length - 5]! ^= 1
    return [[key, value]]
  },
  'remove an entry': (entries) => [[middleOf(entries)[0]]],
  'cut the last entry': (entries) => [[entries.at(-1)![0]]],
  'exchange two entries': (entries) => {
    const [first, last] = [entries[0]!, entries.at(-1)!]
    return [
      [first[0], last[1]],
      [last[0], first[1]],
    ]
  },
}

const rangeIn = (store: string) => (store === BACKUPS ? {} : rangeOf('e'))

/** Opening a database rewrites its files, so this counts in a copy. */
export const countEntries = async (data: string, store: string): Promise<number | undefined> => {
  if (!existsSync(join(data, store))) return undefined
  copyOver(join(data, store, 'log'), `${data}.counted`)
  return withDatabase(`${data}.counted`, async (database) => (await database.keys(rangeIn(store)).all()).length)
}

export const DAMAGES: ReadonlyArray<Damage> = [
  // LevelDB writes these edits, so its own checksums stay valid.
  ...Object.entries(ENTRY_HARMS).map(([title, edit]): Damage => ({
    title,
    appliesTo: () => true,
    apply: ({ data, store }) =>
      withDatabase(join(data, store, 'log'), async (database) => {
        for (const [key, value] of edit(await database.iterator(rangeIn(store)).all()))
          await (value === undefined ? database.del(key) : database.put(key, value))
      }),
  })),
  ...Object.entries(SCOPES).flatMap(([scope, pathsOf]) =>
    Object.entries(FILE_HARMS).map(([name, harm]): Damage => ({
      title: `${name} ${scope}`,
      appliesTo: (store) => pathsOf(store).length > 0,
      apply: (target) => {
        for (const [i, path] of pathsOf(target.store).entries()) harm(target, path, pathsOf(target.other)[i]!)
      },
    })),
  ),
]

export const damageNamed = (title: string): Damage => DAMAGES.find((each) => each.title === title)!
