import { createPrivateKey, X509Certificate } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { readCreds, readNkeySeed } from '@hsmlab/adapter-nats'
import { type Environment, readNamedFile, readPemFile } from '@hsmlab/adapter-node/local'
import { unlessThrown } from '@hsmlab/base'
import type { NatsAccess, Problem } from '@hsmlab/operator-api'
import { pemBlocks, pemText } from '@hsmlab/user-files'
import type { NatsCredentialOptions } from './nats-options.ts'

export type NatsCredentials = Omit<NatsAccess, 'servers' | 'monitors' | 'assumeSynced'>

type ReadResult<A> = E.Either<string, A>
type Reader = (path: string) => Promise<ReadResult<string>>
/** `by`: the option or variable that names the file. */
type NamedFile = Readonly<{ path: string; by: string }>

/** Matches a seed, JWT or PEM text that was given instead of a path. It must not be quoted in a "missing file" error. */
const CONTENT = /S[A-Z][A-Z2-7]{56}|eyJ[\w-]+\.[\w-]+\.|-----BEGIN/

const readFile = async (file: NamedFile | undefined, read: Reader): Promise<ReadResult<string | undefined>> => {
  if (file === undefined) return E.right(undefined)
  if (CONTENT.test(file.path)) return E.left(`${file.by} takes the path of a file, and not its content`)
  return E.mapLeft((why: string) => `${file.by}: ${why}`)(await read(file.path))
}

const textWith =
  (parse: (text: string) => ReadResult<string>): Reader =>
  async (path) => {
    const text = await readNamedFile(path)
    return E.isLeft(text) ? text : E.mapLeft((what: string) => `${path} ${what}`)(parse(text.right))
  }

/** Spaces are part of a password; line endings are not. */
const oneLine = (text: string): ReadResult<string> => {
  const [line = '', more] = text.split('\n').filter((each) => each.trim() !== '')
  return more === undefined ? E.right(line) : E.left('has more than one line')
}

const certificates: Reader = async (path) => {
  const pem = await readPemFile(path, 'certificate')
  const isWhole = (text: string): boolean =>
    pemBlocks(text).every((block) => unlessThrown(() => new X509Certificate(pemText(block))) !== undefined)
  return E.isLeft(pem) || isWhole(pem.right) ? pem : E.left(`${path} holds a certificate that is cut off or altered`)
}

const clientCertificate: Reader = async (path) => {
  const pem = await certificates(path)
  if (E.isLeft(pem)) return pem
  const end = new Date(new X509Certificate(pem.right).validTo)
  return end.getTime() < Date.now() ? E.left(`${path} expired at ${end.toISOString()}: get a new certificate`) : pem
}

const keyOf =
  (certificate: string): Reader =>
  async (path) => {
    const pem = await readPemFile(path, 'privateKey')
    if (E.isLeft(pem)) return pem
    const fits = unlessThrown(() => new X509Certificate(certificate).checkPrivateKey(createPrivateKey(pem.right)))
    return fits === true ? pem : E.left(`${path} does not hold the key of the client certificate`)
  }

const readClient = async (
  file: NamedFile | undefined,
  keyFile: NamedFile | undefined,
): Promise<ReadResult<NatsCredentials>> => {
  const certificate = await readFile(file, clientCertificate)
  if (E.isLeft(certificate)) return certificate
  if (certificate.right === undefined) {
    return keyFile === undefined ? E.right({}) : E.left(`${keyFile.by} needs its certificate: add --nats-tlscert`)
  }
  const key = await readFile(keyFile ?? file, keyOf(certificate.right))
  if (E.isRight(key)) return E.right({ certificate: certificate.right, key: key.right ?? '' })
  return keyFile === undefined ? E.left(`${key.left}. Name the key's file with --nats-tlskey`) : key
}

const unescaped = (text: string): string => unlessThrown(() => decodeURIComponent(text)) ?? text

/** As in NATS's own clients, a name without a password in an address is a token. */
const readLogin = async (
  { natsUser, natsPasswordFile, natsTokenFile }: NatsCredentialOptions,
  environment: Environment,
  login: string | undefined,
): Promise<ReadResult<NatsCredentials>> => {
  const [name, ...rest] = login?.split(':').map(unescaped) ?? []
  const isTwice =
    name !== undefined && (natsUser ?? natsTokenFile ?? (rest.length > 0 ? natsPasswordFile : undefined)) !== undefined
  if (isTwice) return E.left('The address of --nats has credentials, and so has an option. Leave out one of them')
  if (name !== undefined && rest.length > 0) return E.right({ user: name, password: rest.join(':') })
  const secret = (path: string | undefined, by: string) =>
    readFile(path === undefined ? undefined : { path, by }, textWith(oneLine))
  const token = await secret(natsTokenFile, '--nats-token-file')
  if (E.isLeft(token)) return token
  if (token.right !== undefined) {
    return (natsUser ?? natsPasswordFile) === undefined
      ? E.right({ token: token.right })
      : E.left('Give a user with a password, or --nats-token-file, but not both')
  }
  const typed = await secret(natsPasswordFile, '--nats-password-file')
  if (E.isLeft(typed)) return typed
  const password = typed.right ?? (environment['HSMLAB_NATS_PASSWORD'] || undefined)
  const user = name ?? natsUser ?? (environment['HSMLAB_NATS_USER'] || undefined)
  if (user !== undefined && password !== undefined) return E.right({ user, password })
  if (name !== undefined) return E.right({ token: name })
  if (user !== undefined)
    return E.left('The NATS user has no password. Give it with --nats-password-file or HSMLAB_NATS_PASSWORD')
  if (password !== undefined)
    return E.left('The NATS password has no user. Name it with --nats-user or HSMLAB_NATS_USER')
  const { HSMLAB_NATS_TOKEN: fromVariable = '' } = environment
  return E.right(fromVariable === '' ? {} : { token: fromVariable })
}

const asMember = async (
  name: 'ca' | 'creds' | 'nkeySeed',
  read: Promise<ReadResult<string | undefined>>,
): Promise<ReadResult<NatsCredentials>> =>
  E.map((text: string | undefined) => (text === undefined ? {} : { [name]: text }))(await read)

/**
 * Reads and validates the credentials that the options and their variables name. The result has only the members that were given. An option
 * overrides its variable. `login`: the text before the `@` of an address. Left: the error, without any secret.
 */
export const readNatsCredentials = async (
  options: NatsCredentialOptions,
  environment: Environment,
  login?: string,
): Promise<E.Either<Problem, NatsCredentials>> => {
  const named = (path: string | undefined, flag: string, variable: string): NamedFile | undefined => {
    const { [variable]: fromVariable = '' } = environment
    if (path !== undefined) return { path, by: flag }
    return fromVariable === '' ? undefined : { path: fromVariable, by: variable }
  }
  const { natsCreds, natsNkey } = options
  const creds =
    natsCreds === undefined && natsNkey !== undefined
      ? undefined
      : named(natsCreds, '--nats-creds', 'HSMLAB_NATS_CREDS')
  const nkey =
    natsNkey === undefined && natsCreds !== undefined ? undefined : named(natsNkey, '--nats-nkey', 'HSMLAB_NATS_NKEY')
  const results = await Promise.all([
    asMember('ca', readFile(named(options.natsTlsca, '--nats-tlsca', 'HSMLAB_NATS_CA'), certificates)),
    readClient(
      named(options.natsTlscert, '--nats-tlscert', 'HSMLAB_NATS_CERT'),
      named(options.natsTlskey, '--nats-tlskey', 'HSMLAB_NATS_KEY'),
    ),
    asMember('creds', readFile(creds, textWith(readCreds))),
    asMember('nkeySeed', readFile(nkey, textWith(readNkeySeed))),
    readLogin(options, environment, login),
  ])
  const mistakes = results.filter(E.isLeft).map(({ left }) => left)
  if (creds !== undefined && nkey !== undefined) mistakes.push(`Give ${creds.by} or ${nkey.by}, but not both`)
  if (mistakes.length > 0) {
    return E.left({
      code: 'NatsCredentialsInvalid',
      message: mistakes.map((each) => each.replace(/\.?$/, '.')).join('\n'),
    })
  }
  const first: NatsCredentials = options.natsTlsfirst === true ? { tlsFirst: true } : {}
  return E.right(results.filter(E.isRight).reduce((all, { right }) => ({ ...all, ...right }), first))
}
