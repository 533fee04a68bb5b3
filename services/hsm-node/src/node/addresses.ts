import type { Unsubscribe } from '@hsmlab/ports'

export type Claim = Readonly<{
  /** The version of the newest membership that the HSM knows. */
  membershipVersion: () => number
  /** Starts serving at the address, and returns a function that stops it. */
  answer: () => Unsubscribe
}>

/**
 * Assigns the addresses of one zone. A removed HSM may return while a new HSM already has its address. The HSM
 * with the newest membership gets the address.
 */
export interface Addresses {
  /** `address` includes the cluster, because other clusters may have the same addresses. Returns a function that releases the claim. */
  readonly claim: (address: string, claim: Claim) => Unsubscribe
}

type Address = { claims: ReadonlyArray<Claim>; holder: Claim | undefined; end: Unsubscribe }

export const zoneAddresses = (): Addresses => {
  const addresses = new Map<string, Address>()

  const settle = (address: Address, claims: ReadonlyArray<Claim>): void => {
    address.claims = claims
    const [newest] = [...claims].sort((a, b) => b.membershipVersion() - a.membershipVersion())
    if (newest === address.holder) return
    address.end()
    address.holder = newest
    address.end = newest?.answer() ?? (() => undefined)
  }

  return {
    claim: (name, claim) => {
      const address = addresses.get(name) ?? { claims: [], holder: undefined, end: () => undefined }
      addresses.set(name, address)
      settle(address, [...address.claims, claim])
      return () => {
        const others = address.claims.filter((other) => other !== claim)
        settle(address, others)
        if (others.length === 0) addresses.delete(name)
      }
    },
  }
}
