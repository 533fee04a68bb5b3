import * as E from 'fp-ts/lib/Either.js'
import { type Fleet, instancesOf } from '../fleet.ts'
import type { Instance } from '../state/state.ts'
import { keyOf, loseKey } from './bring-up.ts'
import { start } from './power.ts'

/** Starts an instance whose key is usable again, if its service does so automatically. Returns whether it was started. */
export const returnWithKey = async (fleet: Fleet, instance: Instance): Promise<boolean> => {
  const { seal } = instance
  if (!fleet.rules.withoutKey.returns || seal === undefined) return false
  return (await fleet.keys.look(seal, instance)) === 'usable' && E.isRight(await start(fleet, instance, ['key-away']))
}

/** Creates a function that checks which keys of a service's instances have become unusable or usable again. */
export const keyWatch = (fleet: Fleet): (() => Promise<void>) => {
  const { env, keys, servers, rules, keyTimeouts } = fleet
  /** Keyed by folder, because a migration changes both the folder and the key. */
  let awaySince = new Map<string, number>()

  const end = (instance: Instance): Promise<void> =>
    servers.work(instance, undefined, async () => {
      // This call is recorded in CloudTrail, and its error has the reason.
      const fileKey = await keyOf(fleet, instance)
      if (E.isLeft(fileKey)) await loseKey(fleet, instance, fileKey.left.message)
    })

  /** Returns the time since which the key has been unusable, or `undefined` if the server has no key problem. */
  const look = async (instance: Instance): Promise<number | undefined> => {
    const { seal, files } = instance
    if (seal === undefined || rules.withoutKey.goesOn(instance)) return undefined
    const keyStatus = await keys.look(seal, instance)
    if (keyStatus === 'usable') return undefined
    const now = env.clock.monotonicMillis()
    const since = awaySince.get(files) ?? now
    if (now - since >= keyTimeouts[keyStatus] && servers.isIdle(instance)) void end(instance)
    return since
  }

  return async () => {
    const away = new Map<string, number>()
    for (const instance of instancesOf(fleet)) {
      if (servers.isClosed()) return
      const condition = servers.conditionOf(instance)
      if (condition === 'key-away') await returnWithKey(fleet, instance)
      const since = condition === 'available' ? await look(instance) : undefined
      if (since !== undefined) away.set(instance.files, since)
    }
    awaySince = away
  }
}
