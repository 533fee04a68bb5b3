import { rm, writeFile } from 'node:fs/promises'
import { join, sep } from 'node:path'
import type { Client } from 'pg'
import { copyFiles, giveToPostgres, makeFolder, syncFiles } from './copy-files.ts'

/** Files that a backup omits, because postgres recreates them at each start ("Making a Base Backup Using the Low Level API"). */
const SKIPPED =
  /^(postmaster\.(pid|opts)|pg_(wal|replslot|dynshmem|notify|serial|snapshots|stat_tmp|subtrans)\/.*|.*pgsql_tmp.*)$/
const LOG = 'pg_wal'

const SAME_KEY = { from: undefined, to: undefined }

/** Copies the files of a running server. `backup_label` records where recovery of the copy must start. */
export const backUp = async (client: Client, source: string, target: string): Promise<void> => {
  await rm(target, { recursive: true, force: true })
  // Retains the WAL that the copy needs, however long copying takes. The slot is dropped when the connection closes.
  await client.query("SELECT pg_create_physical_replication_slot('hsmlab_' || pg_backend_pid(), true, true)")
  await client.query("SELECT pg_backup_start('hsmlab', true)")
  await copyFiles(source, target, SAME_KEY, (path) => SKIPPED.test(path.replaceAll(sep, '/')))
  const { rows } = await client.query<{ labelfile: string }>('SELECT labelfile FROM pg_backup_stop(false)')
  const label = join(target, 'backup_label')
  await writeFile(label, rows[0]?.labelfile ?? '', { mode: 0o600 })
  await giveToPostgres(label)
  await makeFolder(join(target, LOG))
  await copyFiles(source, target, SAME_KEY, () => false, LOG)
  await syncFiles(target)
}
