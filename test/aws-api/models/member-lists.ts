import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ServiceModel } from '@hsmlab/aws-front'
import { parse } from 'yaml'
import { root } from '../../support/repository.ts'

/** The names of members or enum values, separated by spaces, by the name of their shape. */
export type Names = Readonly<Record<string, string>>

/**
 * A service's file in `members/`. No script updates these files. `request-members.int.test.ts` requires that each request member and enum
 * value that is not listed is refused by the service's `UNSUPPORTED` table.
 */
type MemberLists = Readonly<{
  /**
   * Add a name only with the code that implements it. A value counts as implemented if it gets the same response as on AWS, which may be an
   * error. `*` stands for all values of an enumeration that the code treats as any text. The members inside a member are listed too.
   */
  implemented: Names
  /** The operation itself refuses these, because its error is specific or depends on other members. */
  refusedByOperation?: Names
  /** By reason. These are accepted, because clients send them by default or because ignoring them is harmless. */
  noEffect?: Readonly<Record<string, Names>>
  /** Optional members that AWS returns in all of the AWS CLI's examples. `generated.int.test.ts` expects them in every response. */
  alwaysReturned?: Names
}>

export const memberListsOf = ({ serviceId }: ServiceModel): MemberLists => {
  const file = `${serviceId.toLowerCase().replaceAll(' ', '-')}.yaml`
  return parse(readFileSync(join(root, 'test/aws-api/models/members', file), 'utf8')) as MemberLists
}

export const namesIn = (names: Names | undefined, shape: string): ReadonlyArray<string> =>
  names?.[shape]?.split(/\s+/) ?? []
