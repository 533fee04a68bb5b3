import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import * as E from 'fp-ts/lib/Either.js'
import { levelFolders, type LogFolders } from '@hsmlab/adapter-leveldb'
import { opensslPrimitives, systemClock } from '@hsmlab/adapter-node'
import { instancePaths } from '@hsmlab/adapter-node/local'
import { serviceMacKey } from '@hsmlab/audit'
import { openOperatorLog, type StoredJournal, type SeenOperator, storedJournal } from '@hsmlab/operator'
import { OPERATOR_LOG } from '@hsmlab/operator-api'
import type { Logger } from '@hsmlab/ports'

export type JournalOptions = Readonly<{
  root: string
  logger: Logger
  /** The default keeps the log on the disk. */
  logs?: LogFolders | undefined
  /** When the services lost the previous operator, in microseconds on the machine's clock. */
  predecessor?: SeenOperator | undefined
}>

/** Opens the operator's log in the background. A folder of an earlier version gets it now. */
export const openJournal = (
  { root, logger, logs = levelFolders, predecessor }: JournalOptions,
  run: Readonly<{ isReset: boolean; isApart: boolean }>,
): StoredJournal => {
  const { operatorLog, operatorLogMarker } = instancePaths(root)
  const env = { clock: systemClock, logger }
  const open: Parameters<typeof storedJournal>[0]['open'] = async () => {
    const macKey = await serviceMacKey(root, OPERATOR_LOG)
    if (macKey === undefined) return E.left({ _tag: 'StoreUnavailable' })
    const create = !existsSync(operatorLogMarker)
    const storage = { ...logs.storageIn(operatorLog), create }
    const opened = await openOperatorLog({ ...env, ...storage, primitives: opensslPrimitives() }, macKey)
    // Without the marker, the head copy still reveals a removed log. The next start tries again.
    if (create && E.isRight(opened)) await writeFile(operatorLogMarker, '', { mode: 0o600 }).catch(() => undefined)
    return opened
  }
  return storedJournal({ ...env, ...run, open, predecessor })
}
