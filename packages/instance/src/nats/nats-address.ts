import * as t from 'io-ts'
import type { Environment } from '@hsmlab/adapter-node/local'
import { decodeJson, unlessThrown } from '@hsmlab/base'

/** The URL scheme of a NATS server, or of its monitoring page. */
export type Scheme = 'nats' | 'http'

/** `login`: the unparsed text before the `@`. */
export type Address = Readonly<{ url: string; login: string | undefined }>

/** The arguments and environment variables for a new process. */
export type Handover = Readonly<{ args: ReadonlyArray<string>; variables: Readonly<Record<string, string>> }>

export const ADDRESS_EXPECTED: Readonly<Record<Scheme, string>> = {
  nats: 'An address that begins with nats:// or tls://.',
  http: 'An address that begins with http:// or https://.',
}

const BEGINNINGS: Readonly<Record<Scheme, RegExp>> = { nats: /^(nats|tls):\/\/./i, http: /^https?:\/\/./i }
const LOGIN = /(?<=:\/\/)(.*)@/s
/** This variable passes the addresses with their logins, as JSON, so that the command line contains no logins. */
const LOGINS_VARIABLE = 'HSMLAB_NATS_LOGINS'

const withoutLogin = (url: string): string => url.replace(LOGIN, '')

/** Splits a comma-separated list of addresses. Passwords may contain commas too. */
export const addressesIn = (text: string): ReadonlyArray<string> =>
  text
    .split(text.includes('@') ? /,(?=\s*(?:[a-z]+:\/\/|$))|,(?![^@]*@)/i : ',')
    .map((each) => each.trim())
    .filter((each) => each !== '')

/** Returns `undefined` for an invalid address. Characters such as `#` and `/` in a password need no escape. */
export const splitAddress = (text: string, scheme: Scheme): Address | undefined => {
  const url = withoutLogin(text).replace(/^\w+/, (name) => name.toLowerCase())
  return BEGINNINGS[scheme].test(url) && URL.canParse(url) ? { url, login: LOGIN.exec(text)?.[1] } : undefined
}

/** Moves the logins of `addresses` from a command line, which `ps` shows, into a variable. */
export const hideLogins = (args: ReadonlyArray<string>, addresses: ReadonlyArray<string>): Handover => {
  const secret = addresses.filter((url) => LOGIN.test(url))
  return {
    args: args.map((argument) => secret.reduce((rest, url) => rest.replace(url, () => withoutLogin(url)), argument)),
    variables: secret.length === 0 ? {} : { [LOGINS_VARIABLE]: JSON.stringify(secret) },
  }
}

/** Restores the login that `hideLogins` removed from an address. */
export const withHiddenLogin = (url: string, environment: Environment): string => {
  const hidden = unlessThrown(() => decodeJson(t.array(t.string), environment[LOGINS_VARIABLE] ?? '[]'))
  return hidden?.find((each) => withoutLogin(each) === url) ?? url
}
