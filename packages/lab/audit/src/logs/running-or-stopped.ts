import { existsSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import {
  connectControl,
  type ControlClient,
  instancePaths,
  isOfContainers,
  isRemote,
  isRunning,
  readInstanceFile,
  lostLogsProblem,
  NOT_RUNNING,
  type InstanceAddress,
} from '@hsmlab/adapter-node/local'
import type { AsyncResult } from '@hsmlab/operator-api'
import { namingOriginals } from './original-paths.ts'

/** A folder that was copied while its instance ran still names the socket of the original, whose logs have moved on. */
const isCopyOfRunning = async (folder: string): Promise<boolean> => {
  const file = await readInstanceFile(folder)
  if (file === undefined || !existsSync(instancePaths(folder).controller)) return false
  const home = dirname(file.controlSocket)
  if (!existsSync(join(home, 'instance.json'))) return false
  const [ours, theirs] = [statSync(folder, { bigint: true }), statSync(home, { bigint: true })]
  return ours.dev !== theirs.dev || ours.ino !== theirs.ino
}

/** In a write-protected folder, the socket of a killed instance looks like that of another user. */
const wasKilled = async (folder: string): Promise<boolean> => {
  const file = await readInstanceFile(folder)
  return file !== undefined && !isOfContainers(folder) && !isRunning(file.pid)
}

/** Calls `running` if the instance is running. Calls `stopped` only for a data folder whose instance is stopped. */
export const withRunningOrStopped = async <A>(
  instance: InstanceAddress,
  running: (control: ControlClient) => AsyncResult<A>,
  stopped: (dataDirectory: string) => AsyncResult<A>,
): AsyncResult<A> => {
  const fromDisk = async (folder: string): AsyncResult<A> => {
    const lost = lostLogsProblem(folder)
    return namingOriginals(lost === undefined ? await stopped(folder) : E.left(lost))
  }
  if (!isRemote(instance) && (await isCopyOfRunning(instance))) return fromDisk(instance)
  const control = await connectControl(instance)
  if (E.isLeft(control)) {
    if (isRemote(instance)) return control
    return control.left.code === NOT_RUNNING || (await wasKilled(instance)) ? fromDisk(instance) : control
  }
  try {
    return await running(control.right)
  } finally {
    control.right.close()
  }
}
