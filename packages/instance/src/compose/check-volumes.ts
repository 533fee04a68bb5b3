/**
 * Compares the volumes of a composition with the operator's watermarks (decision 37).
 *
 * Services start before the operator, so an outdated one would serve until the operator refuses it. The container `instance` runs before
 * them and mounts all volumes, so it stores the refusal in advance. Services may be running meanwhile: the operator's watermark is read
 * first, and a current volume can only be ahead of it.
 */
import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { hostLossText } from '@hsmlab/audit'
import type { Instance } from '../data-folder/instance-folder.ts'
import { writeLogsToMake } from '../link/logs-to-make.ts'
import { clearRefusal, storeRefusal } from '../link/refusal.ts'
import { type Service, titleOf } from '../services/service.ts'
import type { StartFailure } from '../start-failure.ts'
import { continueAfter, readFolderReport } from '../watermarks/folder-watermarks.ts'
import { gapOf, readEntries, restoredLoss, staleCause } from '../watermarks/ledger.ts'
import { noteOutdated, outdatedVolumeText } from '../watermarks/outdated-volumes.ts'

const compare = async ({ paths }: Instance, service: Service, volume: string) => {
  const entries = await readEntries(paths)
  if (E.isLeft(entries)) return entries
  const entry = entries.right[titleOf(service)]
  const gap = entry && gapOf(await readFolderReport(volume, [service]), entry)
  return E.right(entry && gap && { entry, gap })
}

/** Stores or clears the refusal of a volume. Rejects with the system's error. */
export const checkVolume = async (
  instance: Instance,
  service: Service,
  volume: string,
): Promise<E.Either<StartFailure, void>> => {
  const compared = await compare(instance, service, volume)
  if (E.isLeft(compared)) return compared
  const stale = compared.right
  const message = stale && outdatedVolumeText(instance, service, staleCause(titleOf(service), stale.entry, stale.gap))
  await (message === undefined ? clearRefusal(volume) : storeRefusal(volume, { code: 'StaleFolder', message }))
  return E.right(await noteOutdated(instance, service, message))
}

/** Lets a service start although its volume lacks these logs. The audit sink rebuilds a missing log by itself. */
const replaceLogs = async (instance: Instance, service: Service, volume: string, logs: ReadonlyArray<string>) => {
  if (service.zone !== undefined) {
    // The HSM node reports an empty folder as lost storage, and the controller replaces the HSM.
    for (const log of logs) await mkdir(join(volume, log), { recursive: true, mode: 0o700 })
  } else if (service.name !== 'audit-sink') await writeLogsToMake(volume, service, logs)
  // The operator's next start then creates a ready-made cluster again.
  if (logs.includes('controller')) await rm(join(instance.paths.root, 'ready-made'), { force: true })
}

/** Makes an outdated volume the current one. Its service reports the loss. Right: the message. Rejects with the system's error. */
export const acceptVolume = async (
  instance: Instance,
  service: Service,
  volume: string,
): Promise<E.Either<StartFailure, string>> => {
  const compared = await compare(instance, service, volume)
  if (E.isLeft(compared)) return compared
  if (compared.right === undefined) return E.right('This volume is not outdated. Nothing was changed.')
  const { entry, gap } = compared.right
  const logs = service.zone === undefined ? (service.logFolders ?? []) : Object.keys(entry.checkpoint.records)
  await replaceLogs(
    instance,
    service,
    volume,
    logs.filter((log) => !existsSync(join(volume, log))),
  )
  const loss = restoredLoss(randomUUID(), titleOf(service), entry.checkpoint, gap)
  await continueAfter(volume, service, entry.checkpoint, loss)
  return E.map(() => hostLossText(loss))(await checkVolume(instance, service, volume))
}
