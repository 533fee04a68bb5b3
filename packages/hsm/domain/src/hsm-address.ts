/**
 * Recognizes the addresses of simulated HSMs. The C module and the JCE provider have the same rules, and a test runs all three over one
 * table (internals/decisions/0039-each-program-is-admitted-on-its-own.md).
 */
import { addressNumber, addressText, parseCidr } from './cidr.ts'

/** An EniIpV6 contains the last two octets of the HSM's IPv4 address. */
const ENI_IPV6 = /^fd00:0:0:(1?\d?\d|2[0-4]\d|25[0-5])::([\da-f]{1,2})$/
const TWO_OCTETS = 0x1_0000

/** Resolvers also accept hexadecimal parts, and a last part that stands for several octets. Leading zeros are ignored, as in Java. */
const ipV4Number = (text: string): number | undefined => {
  if (!/^(?:(?:\d+|0x[\da-f]+)\.){0,3}(?:\d+|0x[\da-f]+)$/.test(text)) return undefined
  const parts = text.split('.').map(Number)
  const last = parts.pop() ?? 0
  if (parts.some((part) => part > 255) || last >= 256 ** (4 - parts.length)) return undefined
  return parts.reduce((sum, part, i) => sum + part * 256 ** (3 - i), last)
}

const groupsIn = (text: string): ReadonlyArray<number> =>
  (text === '' ? [] : text.split(':')).flatMap((group) => {
    if (/^[\da-f]+$/.test(group)) return [Number.parseInt(group, 16)]
    const embedded = ipV4Number(group) ?? Number.NaN
    return [Math.floor(embedded / TWO_OCTETS), embedded % TWO_OCTETS]
  })

/** The eight groups of an IPv6 address (RFC 4291 §2.2). */
const ipV6Groups = (text: string): ReadonlyArray<number> | undefined => {
  const [head = [], tail, surplus] = text.split('::').map(groupsIn)
  const groups = tail ? [...head, ...Array.from({ length: 8 - head.length - tail.length }, () => 0), ...tail] : head
  return surplus === undefined && groups.length === 8 && groups.every((one) => one < TWO_OCTETS) ? groups : undefined
}

/** Spells an EniIp or EniIpV6 as the API does. Returns `undefined` for a host name, and for an IPv6 address that no HSM can have. */
export const eniAddress = (name: string): string | undefined => {
  const text = name
    .trim()
    .toLowerCase()
    .replaceAll(/^\[|%.*|\]$/g, '')
  const ipV4 = ipV4Number(text)
  if (ipV4 !== undefined) return addressText(ipV4)
  const groups = ipV6Groups(text) ?? []
  const whole = groups.map((group) => group.toString(16)).join(':')
  if (whole.startsWith('0:0:0:0:0:ffff:')) return addressText((groups[6] ?? 0) * TWO_OCTETS + (groups[7] ?? 0))
  return ENI_IPV6.exec(whole.replace(/:0:0:0:(?=\w+$)/, '::'))?.[0]
}

/** Whether an HSM can have this address: in a default subnet (10.0.1.4 to 10.0.15.254), or in one of the CIDR blocks of `subnets`. */
export const isHsmAddress = (name: string, subnets: ReadonlyArray<string> = []): boolean => {
  const address = eniAddress(name) ?? ''
  const [, third, last = ''] = ENI_IPV6.exec(address) ?? []
  const ipV4 = third === undefined ? address : `10.0.${third}.${Number.parseInt(last, 16)}`
  const [, zone = 0, host = 0] = (/^10\.0\.(\d+)\.(\d+)$/.exec(ipV4) ?? []).map(Number)
  if (zone >= 1 && zone <= 15 && host >= 4 && host <= 254) return true
  const number = addressNumber(ipV4)
  if (number === undefined) return false
  const modulus = third === undefined ? 2 ** 32 : TWO_OCTETS
  return subnets
    .flatMap((subnet) => parseCidr(subnet) ?? [])
    .some(({ base, size }) => {
      const offset = (number - base + 2 ** 32) % modulus
      return offset >= 4 && offset <= size - 2
    })
}
