import * as E from 'fp-ts/lib/Either.js'
import { type Fleet, record } from '../fleet.ts'
import type { Storage } from '../state/events.ts'
import type { Instance } from '../state/state.ts'
import { keyInTime, reopen } from './bring-up.ts'
import { dropFiles, settle } from './steps.ts'

const copyFiles = async (
  fleet: Fleet,
  instance: Instance,
  target: Storage,
): Promise<E.Either<Readonly<{ message: string }>, void>> => {
  const from = await keyInTime(fleet, instance)
  if (E.isLeft(from)) return from
  const to = await keyInTime(fleet, instance, target)
  if (E.isLeft(to)) return to
  return fleet.databases.copy({ id: instance.files, dataKey: from.right }, { id: target.files, dataKey: to.right })
}

/** Re-encrypts or decrypts the files of an instance that is `migrating`. The old files stay in use until the copy is complete. */
export const migrate = async (fleet: Fleet, instance: Instance): Promise<void> => {
  const { arn, target } = instance
  if (target === undefined) return
  await fleet.servers.end(instance, 'stop')
  const copied = await copyFiles(fleet, instance, target)
  if (fleet.servers.isClosed()) return
  // A failed write is detected by `log.settled` below.
  if (E.isRight(copied)) void (await record(fleet, { type: 'InstanceMigrated', arn }))
  else await settle(fleet, instance, 'migrating', 'available', `Its encryption was not changed: ${copied.left.message}`)
  if (!(await fleet.log.settled())) return
  const unused = E.isRight(copied) ? instance : target
  await dropFiles(fleet, unused.files)
  if (unused.seal !== undefined) await fleet.keys.release(unused.seal, instance)
  await reopen(fleet, instance)
}
