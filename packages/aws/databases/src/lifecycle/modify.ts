import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import type { Fleet } from '../fleet.ts'
import { allValid, internalFailure, VALID } from '../refusals.ts'
import { hasName, instanceArn, instancesIn } from '../resources/find.ts'
import type { DatabaseEvent, DatabaseEventOf, Storage } from '../state/events.ts'
import type { Instance } from '../state/state.ts'
import { reopen } from './bring-up.ts'
import { migrate } from './migrate.ts'
import { begin, checkCondition, type Conditions } from './steps.ts'
import { type Address, withAddress } from './with-address.ts'

/** A member that is `undefined` does not change. */
export type Modification = Readonly<{
  from: Conditions
  settings: Pick<DatabaseEventOf<'InstanceModified'>, 'backupDays' | 'class' | 'shown' | 'storageGib' | 'subnetGroup'>
  name: string | undefined
  port: number | undefined
  password: string | undefined
  /** The new folder and keys, if the files are migrated. */
  target?: Storage | undefined
}>

const checkName = (fleet: Fleet, instance: Instance, name: string | undefined): Outcome<void> => {
  const holder = name === undefined ? undefined : instancesIn(fleet, instance).find(hasName(name))
  return holder === undefined || holder.resourceId === instance.resourceId ? VALID : fleet.rules.refusals.instanceExists
}

const setPassword = async (
  { servers, databases }: Fleet,
  instance: Instance,
  password: string,
): Promise<Outcome<void>> => {
  const login = { user: instance.masterUser, verifier: databases.verifierOf(password) }
  const set = await servers.running(instance)?.setPassword(login)
  if (set === undefined) return internalFailure('The database is starting. Try again.')
  return E.isLeft(set) ? internalFailure(set.left.message) : VALID
}

const eventsOf = (
  fleet: Fleet,
  instance: Instance,
  { settings, name, target }: Modification,
  address: Address | undefined,
): ReadonlyArray<DatabaseEvent> => {
  const arn = name === undefined ? instance.arn : instanceArn(fleet, instance, name)
  const renamed = name !== undefined && arn !== instance.arn && { newArn: arn, identifier: name.toLowerCase() }
  const modified = { type: 'InstanceModified', arn: instance.arn, ...settings, ...address, ...renamed } as const
  return target === undefined ? [modified] : [modified, { type: 'InstanceMigrationStarted', arn, target }]
}

/** Changes an instance immediately, because hsmlab has no maintenance windows. A new port or new keys restart the server. */
export const modify = async (fleet: Fleet, instance: Instance, wanted: Modification): Promise<Outcome<Instance>> => {
  const { from, name, port, password, target } = wanted
  const validated = allValid(checkCondition(fleet, instance, from), checkName(fleet, instance, name))
  if (E.isLeft(validated)) return validated
  const apply = async (address?: Address): Promise<Outcome<Instance>> => {
    const set = password === undefined ? VALID : await setPassword(fleet, instance, password)
    if (E.isLeft(set)) return set
    return begin(fleet, instance, {
      from,
      phase: address === undefined && target === undefined ? undefined : 'modifying',
      events: (now) => E.map(() => eventsOf(fleet, now, wanted, address))(checkName(fleet, now, name)),
      run: async (now) => {
        if (target !== undefined) return migrate(fleet, now)
        if (address === undefined) return
        await fleet.servers.end(now, 'stop')
        await reopen(fleet, now)
      },
    })
  }
  return port === undefined || port === instance.port ? apply() : withAddress(fleet, port, apply)
}
