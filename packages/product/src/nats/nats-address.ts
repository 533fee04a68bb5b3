import * as t from 'io-ts'
import type { Environment } from '@hsmlab/adapter-node/local'
import { decodeJson, unlessThrown } from '@hsmlab/event-sourcing'

/** Of a server, or of its monitoring page. */
export type Scheme = 'nats' | 'http'

/** `login`: what stood before the `@`, as it was written. */
export type Address = Readonly<{ url: string; login: string | undefined }>

/** The command line of a new process, and the variables that go with it. */
export type Handover = Readonly<{ words: ReadonlyArray<string>; variables: Readonly<Record<string, string>> }>

export const ADDRESS_EXPECTED: Readonly<Record<Scheme, string>> = {
  nats: 'An address that begins with nats:// or tls://.',
  http: 'An address that begins with http:// or https://.',
}

const BEGINNINGS: Readonly<Record<Scheme, RegExp>> = { nats: /^(nats|tls):\/\/./i, http: /^https?:\/\/./i }
const LOGIN = /(?<=:\/\/)(.*)@/s
/** Has the addresses with logins, as JSON, for a process whose command line has them without. */
const LOGINS_VARIABLE = 'HSMLAB_NATS_LOGINS'

const withoutLogin = (url: string): string => url.replace(LOGIN, '')

/** Addresses are separated by commas. A password may have one too. */
export const addressesIn = (text: string): ReadonlyArray<string> =>
  text
    .split(text.includes('@') ? /,(?=\s*(?:[a-z]+:\/\/|$))|,(?![^@]*@)/i : ',')
    .map((each) => each.trim())
    .filter((each) => each !== '')

/** `undefined`: it is no such address. Characters such as `#` and `/` in a password need no escape. */
export const splitAddress = (text: string, scheme: Scheme): Address | undefined => {
  const url = withoutLogin(text).replace(/^\w+/, (name) => name.toLowerCase())
  return BEGINNINGS[scheme].test(url) && URL.canParse(url) ? { url, login: LOGIN.exec(text)?.[1] } : undefined
}

/** Moves the logins of `addresses` from a command line, which `ps` shows, into a variable. */
export const hideLogins = (words: ReadonlyArray<string>, addresses: ReadonlyArray<string>): Handover => {
  const secret = addresses.filter((url) => LOGIN.test(url))
  return {
    words: words.map((word) => secret.reduce((rest, url) => rest.replace(url, () => withoutLogin(url)), word)),
    variables: secret.length === 0 ? {} : { [LOGINS_VARIABLE]: JSON.stringify(secret) },
  }
}

/** The address with the login that `hideLogins` took from it. */
export const withHiddenLogin = (url: string, environment: Environment): string => {
  const hidden = unlessThrown(() => decodeJson(t.array(t.string), environment[LOGINS_VARIABLE] ?? '[]'))
  return hidden?.find((each) => withoutLogin(each) === url) ?? url
}
