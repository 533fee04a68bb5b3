// Keeps an inventory of HSM keys in SQLite. Usage: node inventory.mts [--follow] [FILE]. See docs/audit/follow.md.
import { DatabaseSync } from 'node:sqlite'
import { parseArgs } from 'node:util'
import { events, EventsError, type HsmlabEvent } from 'hsmlab/events'

const { values, positionals } = parseArgs({ options: { follow: { type: 'boolean' } }, allowPositionals: true })
const [file = 'inventory.db'] = positionals
const db = new DatabaseSync(file, { timeout: 5000 })
db.exec(`
  PRAGMA journal_mode = WAL;
  PRAGMA synchronous = NORMAL;
  CREATE TABLE IF NOT EXISTS progress (id INTEGER PRIMARY KEY, cursor TEXT);
  CREATE TABLE IF NOT EXISTS history (point TEXT, time TEXT, type TEXT, text TEXT);
  CREATE TABLE IF NOT EXISTS copies (hsm TEXT, reference TEXT, cluster TEXT, attributes TEXT, PRIMARY KEY (hsm, reference));
  CREATE TABLE IF NOT EXISTS departed (hsm TEXT PRIMARY KEY);
  CREATE VIEW IF NOT EXISTS keys AS
    SELECT cluster, reference, attributes ->> 'label' AS label, attributes ->> 'algorithm' AS algorithm,
      attributes ->> 'owner' AS owner, count(*) AS hsms
    FROM copies WHERE hsm NOT IN departed GROUP BY 1, 2, 3, 4, 5`)
const sql = db.createTagStore()

const ARRIVALS = ['KeyGenerated', 'KeyPairGenerated', 'KeyCreated', 'KeyInserted', 'KeyChanged'] as const
const types = [...ARRIVALS, 'KeyDeleted', 'HsmZeroized', 'HsmDeleted', 'HsmReplacementStarted'] as const

// Each log has its own order, and one may be late. So each HSM has its own rows.
const apply = ({ log, clusterId, ...event }: HsmlabEvent<(typeof types)[number], 'hsm' | 'controller'>): void => {
  sql.run`INSERT INTO history VALUES (${event.point}, ${event.time}, ${event.type}, ${event.text})`
  if (event.type === 'HsmDeleted' || event.type === 'HsmReplacementStarted') {
    sql.run`REPLACE INTO departed VALUES (${event.data.hsmId})`
  } else if (event.type === 'HsmZeroized') {
    sql.run`DELETE FROM copies WHERE hsm = ${log}`
  } else if (event.type === 'KeyDeleted') {
    sql.run`DELETE FROM copies WHERE hsm = ${log} AND reference = ${event.data.keyReference}`
  } else {
    for (const key of event.type === 'KeyPairGenerated' ? [event.data, event.data.publicKey] : [event.data])
      sql.run`REPLACE INTO copies VALUES (${log}, ${key.keyReference}, ${clusterId ?? ''}, ${JSON.stringify(key.attributes)})`
  }
}

const after = sql.get`SELECT cursor FROM progress`?.['cursor']?.toString()
try {
  for await (const item of events({ after, logs: ['hsm', 'controller'], types })) {
    if (item.type === 'Notice') console.error(item.message)
    else if (item.type === 'Disconnected' || item.type === 'LogsUnavailable') {
      const causes = item.type === 'Disconnected' ? [item] : item.logs
      console.error(`The inventory is not up to date. ${causes.map(({ message }) => message).join(' ')}`)
      if (!values.follow) process.exit(1)
    } else {
      // The result and its cursor are stored together, so a kill loses or repeats no event.
      db.exec('BEGIN')
      if (item.type !== 'CaughtUp') apply(item)
      sql.run`REPLACE INTO progress VALUES (1, ${item.cursor})`
      db.exec('COMMIT')
    }
    if (item.type !== 'CaughtUp') continue
    if (!values.follow) break
    console.log(`Up to date, with ${sql.get`SELECT count(*) AS count FROM keys`?.['count']?.toString()} keys`)
  }
} catch (error) {
  if (!(error instanceof EventsError)) throw error
  console.error(error.message, error.code.startsWith('Cursor') ? `To do that, delete ${file}.` : '')
  process.exit(1)
}
console.table(sql.all`SELECT * FROM keys`)
