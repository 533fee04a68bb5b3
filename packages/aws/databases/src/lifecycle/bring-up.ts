import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { sleep } from '@hsmlab/ports'
import { change, type Fleet, newest, record } from '../fleet.ts'
import type { Storage } from '../state/events.ts'
import type { Instance } from '../state/state.ts'
import { finishSnapshots, snapshotStarted } from './snapshots.ts'
import { settle } from './steps.ts'
import { withAddress } from './with-address.ts'

/** The delay before restarting a crashed server, and before retrying a key after a temporary failure. */
const PAUSE_MILLIS = 500

/** `undefined` if the files are not encrypted. */
export type FileKey = Uint8Array | undefined

export const keyOf = async (
  { keys }: Fleet,
  instance: Instance,
  { seal }: Storage = instance,
): Promise<Outcome<FileKey>> => (seal === undefined ? E.right(undefined) : keys.open(seal, instance))

/** Like `keyOf`, but retries temporary failures until a timeout, because key stores are still connecting while hsmlab starts. */
export const keyInTime = async (
  fleet: Fleet,
  instance: Instance,
  storage: Storage = instance,
): Promise<Outcome<FileKey>> => {
  const { env, keys, servers, keyTimeouts } = fleet
  const until = env.clock.monotonicMillis() + keyTimeouts.silent
  const isWanted = (): boolean => !servers.isClosed() && newest(fleet, instance)?.status === instance.status
  for (;;) {
    const opened = await keyOf(fleet, instance, storage)
    if (E.isRight(opened) || storage.seal === undefined) return opened
    if (env.clock.monotonicMillis() > until || !isWanted()) return opened
    if ((await keys.look(storage.seal, instance)) === 'refused') return opened
    await sleep(env.clock, PAUSE_MILLIS)
  }
}

/**
 * Moves an instance to another address with the same port if its address is in use, for example by a copy of this data folder. Returns
 * `undefined` if the instance was not moved.
 */
const moveAside = async (fleet: Fleet, instance: Instance): Promise<Instance | undefined> => {
  const { arn, port } = instance
  const isOther = ({ address }: Pick<Instance, 'address'>): boolean => address !== instance.address
  if (E.isRight(await fleet.databases.freeAddress({ number: port, isFixed: true }, isOther))) return undefined
  const moved = await withAddress(fleet, port, (address) =>
    record(fleet, { type: 'InstanceModified', arn, ...address }),
  )
  if (E.isLeft(moved)) return undefined
  fleet.env.logger.log('warn', `${fleet.rules.title}: the address of a server is in use, so it gets another one`, {
    arn,
  })
  return newest(fleet, instance)
}

/** Starts the server of an instance, and restarts it whenever it crashes. */
export const bringUp = async (fleet: Fleet, instance: Instance, fileKey: FileKey): Promise<void> => {
  const { servers, env, rules } = fleet
  const crashed = (): void => {
    env.logger.log('error', `${rules.title}: a server exited unexpectedly and is restarted`, { arn: instance.arn })
    void servers.work(instance, 'starting', async () => {
      await sleep(env.clock, PAUSE_MILLIS)
      const now = newest(fleet, instance)
      if (now?.status === 'available' && now.files === instance.files) await bringUp(fleet, now, fileKey)
    })
  }
  if (servers.running(instance) !== undefined) return
  const started = await servers.start(instance, fileKey, crashed)
  if (servers.isClosed()) return
  const moved = E.isLeft(started) ? await moveAside(fleet, instance) : undefined
  if (moved !== undefined) return bringUp(fleet, moved, fileKey)
  if (instance.status === 'creating') {
    await (E.isRight(started)
      ? settle(fleet, instance, 'creating', 'available')
      : settle(fleet, instance, 'creating', 'failed', started.left))
  } else if (E.isLeft(started)) await settle(fleet, instance, 'available', 'stopped', started.left)
}

/** Kills the server of an instance whose key is unusable, and takes a backup if the service's rules require one. */
export const loseKey = async (fleet: Fleet, seen: Instance, why: string): Promise<void> => {
  const { env, rules, servers } = fleet
  const { backup, days: keptDays } = rules.withoutKey
  env.logger.log('error', `${rules.title}: the KMS key of a ${rules.noun} cannot be used`, { arn: seen.arn, why })
  await servers.end(seen, 'kill')
  // If this write fails, the instance is still `available` without a server, so `resume` checks its key again.
  void (await change(fleet, () => {
    const instance = newest(fleet, seen)
    if (instance?.status !== 'available') return E.right([])
    const lost = { type: 'InstanceSettled', arn: instance.arn, status: 'key-away', why } as const
    const name = backup?.(instance, fleet.now())
    const taken =
      name === undefined ? undefined : snapshotStarted(fleet, instance, { name, tags: [], keptDays, isAutomated: true })
    return E.right(taken === undefined || E.isLeft(taken) ? [lost] : [lost, taken.right])
  }))
  await finishSnapshots(fleet, seen)
}

/** Decrypts the key of an available instance through KMS, and starts its server. */
export const reopen = async (fleet: Fleet, seen: Instance): Promise<void> => {
  const instance = newest(fleet, seen)
  if (instance?.status !== 'available' || fleet.servers.running(instance) !== undefined) return
  const fileKey = await keyInTime(fleet, instance)
  if (fleet.servers.isClosed()) return
  await (E.isRight(fileKey) ? bringUp(fleet, instance, fileKey.right) : loseKey(fleet, instance, fileKey.left.message))
}

/** Restarts the server with a key that is already decrypted. */
export const restart = async (fleet: Fleet, instance: Instance, fileKey: FileKey): Promise<void> => {
  await fleet.servers.end(instance, 'stop')
  await bringUp(fleet, instance, fileKey)
}
