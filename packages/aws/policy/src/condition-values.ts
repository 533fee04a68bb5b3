import ipaddr from 'ipaddr.js'
import { Base64Codec, dayNumber } from '@hsmlab/base'

/** A type of condition value, such as a date, and its parser. */
export type ValueKind<A> = Readonly<{
  /** Describes the valid values, for error messages. */
  name: string
  /** Returns `undefined` if the text is not a value of this type. */
  read: (text: string) => A | undefined
}>

export const NUMBER: ValueKind<number> = {
  name: 'a number',
  read: (text) => (/^[+-]?\d+(?:\.\d+)?$/.test(text) ? Number(text) : undefined),
}

export const BOOLEAN: ValueKind<boolean> = {
  name: 'true or false',
  read: (text) => (/^(?:true|false)$/i.test(text) ? text.toLowerCase() === 'true' : undefined),
}

/** Compared as Base64 text, because equal bytes have the same encoding. */
export const BINARY: ValueKind<string> = {
  name: 'bytes in base64',
  read: (text) => (Base64Codec.is(text) ? text : undefined),
}

const EPOCH = /^\d{1,12}$/
/** The formats of the W3C note "Date and Time Formats". A time requires a time zone. Four digits alone are a year. */
const DATE =
  /^(\d{4})(?:-(\d\d)(?:-(\d\d)(?:T([01]\d|2[0-3]):([0-5]\d)(?::([0-5]\d|60)(?:\.\d+)?)?(?:Z|([+-])([01]\d|2[0-3]):([0-5]\d)))?)?)?$/

/** In seconds since 1970. Conditions ignore fractions of a second. */
export const MOMENT: ValueKind<number> = {
  name: 'a date such as 2026-12-24T07:00:00Z, or seconds since 1970',
  read: (text) => {
    const found = DATE.exec(text)
    if (found === null) return EPOCH.test(text) ? Number(text) : undefined
    const [, year = '', month = '01', day = '01', hours = '0', minutes = '0', seconds = '0', sign, ...offset] = found
    const days = dayNumber(`${year}-${month}-${day}`)
    if (days === undefined) return undefined
    const [offsetHours = '0', offsetMinutes = '0'] = offset
    const east = (sign === '-' ? -60 : 60) * (Number(offsetHours) * 60 + Number(offsetMinutes))
    return days * 86_400 + Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds) - east
  },
}

type Address = ipaddr.IPv4 | ipaddr.IPv6
/** An IP address with its prefix length. */
export type AddressRange = Readonly<{ address: Address; bits: number }>

/** Stricter than C libraries, which also accept `10.1` and `0x0a000001`. */
const addressOf = (text: string): Address | undefined => {
  if (text.includes(':')) return ipaddr.IPv6.isValid(text) && !text.includes('%') ? ipaddr.process(text) : undefined
  return ipaddr.IPv4.isValidFourPartDecimal(text) ? ipaddr.IPv4.parse(text) : undefined
}

/** Without a prefix length, the range is a single address ("IP address condition operators"). */
export const ADDRESS: ValueKind<AddressRange> = {
  name: 'an IP address or a range such as 203.0.113.0/24 or 2001:db8::/32',
  read: (text) => {
    const [own = '', length, ...others] = text.split('/')
    const address = addressOf(own)
    if (address === undefined || others.length > 0) return undefined
    const most = address.kind() === 'ipv4' ? 32 : 128
    if (length === undefined) return { address, bits: most }
    return /^\d{1,3}$/.test(length) && Number(length) <= most ? { address, bits: Number(length) } : undefined
  },
}

export const isInRange = ({ address, bits }: AddressRange, one: AddressRange): boolean =>
  address.kind() === one.address.kind() && one.address.match(address, bits)
