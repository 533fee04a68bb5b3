import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import type { DatabaseServer } from '@hsmlab/ports'
import type { Fleet } from '../fleet.ts'
import { invalidValue } from '../refusals.ts'

export type Address = Omit<DatabaseServer, 'version'>

const nameOf = ({ address, port }: Address): string => `${address}:${port}`

/**
 * Finds an address that no instance has, including stopped and new instances. The address is reserved while `use` writes it to the log. If
 * `port` is `undefined`, any port is used.
 */
export const withAddress = async <A>(
  { databases, log, addresses, rules }: Fleet,
  port: number | undefined,
  use: (address: Address) => Promise<Outcome<A>>,
): Promise<Outcome<A>> => {
  const isTaken = (address: Address): boolean =>
    addresses.has(nameOf(address)) ||
    [...log.state().instances.values()].some((each) => nameOf(each) === nameOf(address))
  for (;;) {
    const found = await databases.freeAddress({ number: port ?? rules.usualPort, isFixed: port !== undefined }, isTaken)
    if (E.isLeft(found)) return invalidValue(found.left.message)
    // A concurrent call may have found the same address.
    if (isTaken(found.right)) continue
    addresses.add(nameOf(found.right))
    return use(found.right).finally(() => addresses.delete(nameOf(found.right)))
  }
}
