import { ADDRESS, type AddressRange, isInRange } from './condition-values.ts'
import { isNarrow } from './public-policy.ts'

/** The IPv6 addresses of the internet are in 2000::/3. */
const GLOBAL_IPV6 = { first: 1n << 125n, end: 2n << 125n }

/** The first address of an IPv6 range, and the first one after it. */
const boundsOf = ({ address, bits }: AddressRange): ReadonlyArray<bigint> => {
  const size = 1n << BigInt(128 - bits)
  const number = address.toByteArray().reduce((sum, byte) => sum * 256n + BigInt(byte), 0n)
  const first = number - (number % size)
  return [first, first + size]
}

/** Each combination of IPv6 ranges begins at a bound of one of them. */
const ipv6Samples = (ranges: ReadonlyArray<AddressRange>): ReadonlyArray<string> =>
  ranges
    .filter(({ address }) => address.kind() === 'ipv6')
    .flatMap((range) => [GLOBAL_IPV6.first, ...boundsOf(range)])
    .filter((number) => number >= GLOBAL_IPV6.first && number < GLOBAL_IPV6.end)
    .map((number) => number.toString(16).replaceAll(/.{4}(?!$)/g, '$&:'))

/** One address for each combination of the wide `ranges`. None is in a narrow range, which is somebody's own network. */
export const publicAddresses = (ranges: ReadonlyArray<string>): ReadonlyArray<string> => {
  const known = ranges.flatMap((text) => ADDRESS.read(text) ?? [])
  const ipv4Samples = Array.from({ length: 223 }, (_, index) => `${223 - index}.77.77.77`)
  const addresses = [...ipv6Samples(known), ...ipv4Samples].flatMap((text) => {
    const address = ADDRESS.read(text)
    const around = known.filter((range) => address !== undefined && isInRange(range, address))
    return around.some(isNarrow) ? [] : [[JSON.stringify(around), text] as const]
  })
  return [...new Map(addresses).values()]
}
