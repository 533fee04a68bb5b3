import * as E from 'fp-ts/lib/Either.js'
import { readOnlyDisk } from '@hsmlab/adapter-leveldb'
import { type InstanceAddress, instancePaths, isRemote } from '@hsmlab/adapter-node/local'
import { controllerFold, damagedBackups, vaultProblem } from '@hsmlab/controller'
import { storedBackups } from '@hsmlab/domain/cluster'
import { mayPass } from '@hsmlab/event-store'
import type { AsyncResult, BackupCheck } from '@hsmlab/operator-api'
import { HASHES } from '../hashes.ts'
import type { Logs } from '../logs/log-source.ts'
import type { Control } from '../logs/read-running-log.ts'
import { foldLog } from '../replay/fold.ts'

const NO_DIGESTS = E.left({
  code: 'LogUnavailable',
  message: "Their digests are in the controller's log, which cannot be read.",
})

/** Compares the backups with the digests in the controller's log. Fails if either is out of reach. */
export const verifyBackups = async (
  instance: InstanceAddress,
  { sources, isRunning }: Logs,
  control?: Control,
): AsyncResult<BackupCheck> => {
  const controller = sources.find(({ log }) => log === 'controller')
  if (controller?.live !== undefined && control !== undefined) return control.call('verifyBackups', {})
  if (controller === undefined || isRemote(instance)) return NO_DIGESTS
  const folded = await foldLog(controllerFold, controller)
  if (E.isLeft(folded)) return NO_DIGESTS
  const backups = storedBackups(folded.right.state)
  const checked = backups.length
  const store = await readOnlyDisk(instancePaths(instance).vault, undefined, isRunning).open(false)
  if (E.isLeft(store) && !mayPass(store.left))
    return E.right({ checked, damaged: backups.map(({ backupId }) => backupId) })
  const damaged = E.isLeft(store) ? store : await damagedBackups(store.right, HASHES.primitives, backups)
  return E.isLeft(damaged) ? E.left(vaultProblem(damaged.left)) : E.right({ checked, damaged: damaged.right })
}
