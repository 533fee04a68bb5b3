import * as E from 'fp-ts/lib/Either.js'
import type { Ask, Call, Outcome, Refusal } from '@hsmlab/aws-front'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { arnOf, parseArn } from '@hsmlab/policy'
import type { Fleet } from '../fleet.ts'
import type { Instance, Snapshot, SubnetGroup } from '../state/state.ts'

/** Lookups are limited to the caller's account and Region. They accept a case-insensitive name or an ARN. */

type ResourceName = Readonly<{ arn: string; identifier: string }>
type Book = Pick<Fleet, 'log' | 'rules'>

export const instanceArn = ({ rules }: Book, place: AccountRegion, name: string): string =>
  arnOf(rules.name, place, rules.resources.instance(name.toLowerCase()))
export const snapshotArn = ({ rules }: Book, place: AccountRegion, name: string, instance: string): string =>
  arnOf(rules.name, place, rules.resources.snapshot(name.toLowerCase(), instance.toLowerCase()))
export const groupArn = ({ rules }: Book, place: AccountRegion, name: string): string =>
  arnOf(rules.name, place, rules.resources.group(name.toLowerCase()))

const within = <A extends ResourceName>(
  { rules }: Book,
  place: AccountRegion,
  all: Map<string, A>,
): ReadonlyArray<A> => {
  const start = arnOf(rules.name, place, '')
  return [...all.values()].filter(({ arn }) => arn.startsWith(start))
}

export const instancesIn = (fleet: Book, place: AccountRegion): ReadonlyArray<Instance> =>
  within(fleet, place, fleet.log.state().instances)
export const snapshotsIn = (fleet: Book, place: AccountRegion): ReadonlyArray<Snapshot> =>
  within(fleet, place, fleet.log.state().snapshots)
export const groupsIn = (fleet: Book, place: AccountRegion): ReadonlyArray<SubnetGroup> =>
  within(fleet, place, fleet.log.state().subnetGroups)

export const hasName =
  (name: string) =>
  ({ arn, identifier }: ResourceName): boolean =>
    arn === name || identifier === name.toLowerCase()

/** The item that a Describe request names, or all items if it names none. */
export const oneOrAll = <A extends ResourceName>(
  all: ReadonlyArray<A>,
  name: string | undefined,
  missing: (name: string) => Refusal,
): Outcome<ReadonlyArray<A>> => {
  if (name === undefined) return E.right(all)
  const found = all.filter(hasName(name))
  return found.length === 0 ? missing(name) : E.right(found)
}

const findInstance = (fleet: Book, place: AccountRegion, name: string): Outcome<Instance> => {
  const found = instancesIn(fleet, place).find(hasName(name))
  return found === undefined ? fleet.rules.refusals.noSuchInstance(name) : E.right(found)
}

export const findSnapshot = (fleet: Book, place: AccountRegion, name: string): Outcome<Snapshot> => {
  const found = snapshotsIn(fleet, place).find(hasName(name))
  return found === undefined ? fleet.rules.refusals.noSuchSnapshot(name) : E.right(found)
}

/** A snapshot that can be restored and copied. */
export const findCompleteSnapshot = (fleet: Book, place: AccountRegion, name: string): Outcome<Snapshot> => {
  const found = findSnapshot(fleet, place, name)
  if (E.isLeft(found) || found.right.status === 'available') return found
  return fleet.rules.refusals.wrongSnapshotState(name, found.right.status)
}

export const findGroup = (fleet: Book, place: AccountRegion, name: string): Outcome<SubnetGroup> => {
  const found = groupsIn(fleet, place).find(hasName(name))
  return found === undefined ? fleet.rules.refusals.noSuchGroup(name) : E.right(found)
}

/** The `subnetGroup` member of a new instance. It is absent if the request names no group. */
export const namedGroup = (
  fleet: Book,
  place: AccountRegion,
  name: string | undefined,
): Outcome<Readonly<{ subnetGroup?: string }>> =>
  name === undefined
    ? E.right({})
    : E.map(({ arn }: ResourceName) => ({ subnetGroup: arn }))(findGroup(fleet, place, name))

/** Runs an operation on the caller's instance of this name. */
export const withInstance = <Output>(
  fleet: Book,
  { caller }: Call,
  name: string,
  run: (instance: Instance) => Promise<Outcome<Output>> | Outcome<Output>,
): Promise<Outcome<Output>> | Outcome<Output> => {
  const found = findInstance(fleet, caller.accountRegion, name)
  return E.isLeft(found) ? found : run(found.right)
}

type TaggedResource = ResourceName & Pick<Instance, 'tags'>

const askAbout = ({ rules }: Book, operation: string, found: Outcome<TaggedResource>, otherwise: string): Ask => ({
  action: `${rules.name}:${operation}`,
  ...(E.isRight(found) ? { resource: found.right.arn, resourceTags: found.right.tags } : { resource: otherwise }),
})

/** The IAM permission for an operation on an instance, or on all instances if no name is given. */
export const askAboutInstance = (fleet: Book, operation: string, { caller }: Call, name = '*'): Ask => {
  const place = caller.accountRegion
  return askAbout(fleet, operation, findInstance(fleet, place, name), instanceArn(fleet, place, name))
}

/** `instance` is the source instance of a snapshot that does not exist yet. */
export const askAboutSnapshot = (fleet: Book, operation: string, { caller }: Call, name = '*', instance = '*'): Ask => {
  const place = caller.accountRegion
  const otherwise = name.startsWith('arn:') ? name : snapshotArn(fleet, place, name, instance)
  // The source of a copy may be in another Region.
  const { region } = parseArn(name) ?? place
  return askAbout(fleet, operation, findSnapshot(fleet, { ...place, region }, name), otherwise)
}

export const askAboutGroup = (fleet: Book, operation: string, { caller }: Call, name = '*'): Ask => {
  const place = caller.accountRegion
  return askAbout(fleet, operation, findGroup(fleet, place, name), groupArn(fleet, place, name))
}
