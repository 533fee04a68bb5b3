import { isIP } from 'node:net'
import { hostname } from 'node:os'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { createCa, issueServerCertificate, ownAddresses, systemClock, systemRandom } from '@hsmlab/adapter-node'
import { readFileIfAny, type TlsIdentity, writeCertificate, writeSecretFile } from '@hsmlab/adapter-node/local'
import { parseJson } from '@hsmlab/event-sourcing'
import { isToken, TOKEN_EXPECTED } from '@hsmlab/protocol/local'

export type Environment = Readonly<Record<string, string | undefined>>

/** What clients of the console's port must know, and what it shows them. `ca` is PEM. */
export type ConsoleAccess = Readonly<{ token: string; ca: string; identity: () => TlsIdentity }>

const TOKEN_BYTES = 16
/** Apple's systems refuse more than 825 days ("Requirements for trusted certificates in iOS 13 and macOS 10.15"). */
const CERTIFICATE_DAYS = 800

const Ca = t.strict({ certificate: t.string, privateKey: t.string })

const isName = (name: string): boolean =>
  (isIP(name) !== 0 && !name.includes('%')) || /^(\*\.)?[\w-]{1,63}(\.[\w-]{1,63})*$/.test(name)

/** The token outlives the product, so that open tabs find the next one. */
const keptToken = async (path: string): Promise<string> => {
  const kept = (await readFileIfAny(path))?.trim() ?? ''
  if (/^[\da-f]{32}$/.test(kept)) return kept
  const drawn = Buffer.from(systemRandom.bytes(TOKEN_BYTES)).toString('hex')
  await writeSecretFile(path, `${drawn}\n`)
  return drawn
}

/** The CA outlives the product too, so that clients go on trusting it. `consoleCA.crt` is the copy for them. */
const keptCa = async (root: string): Promise<t.TypeOf<typeof Ca>> => {
  const [path, copy] = [join(root, 'keys', 'console-ca.json'), join(root, 'consoleCA.crt')]
  const kept = parseJson(await readFileIfAny(path))
  // Browsers tell CAs apart by their names.
  const name = `hsmlab console ${Buffer.from(systemRandom.bytes(4)).toString('hex')}`
  const ca = Ca.is(kept) ? kept : createCa(name, systemClock.wallMicros())
  if (ca !== kept) await writeSecretFile(path, `${JSON.stringify(ca)}\n`)
  if ((await readFileIfAny(copy)) !== ca.certificate) await writeCertificate(copy, ca.certificate)
  return ca
}

/**
 * Reads `HSMLAB_API_TOKEN` and `HSMLAB_CONSOLE_NAMES`, and what the data folder `root` keeps. `host`: the address or name that the
 * console listens on. Left: which variable is wrong.
 */
export const consoleAccess = async (
  root: string,
  host: string,
  environment: Environment,
): Promise<E.Either<string, ConsoleAccess>> => {
  const chosen = environment['HSMLAB_API_TOKEN']?.trim() || undefined
  if (chosen !== undefined && !isToken(chosen)) {
    return E.left(`HSMLAB_API_TOKEN is no token. ${TOKEN_EXPECTED}. To make one: openssl rand -hex 16`)
  }
  const more = (environment['HSMLAB_CONSOLE_NAMES'] ?? '').split(/[\s,]+/).filter((name) => name !== '')
  const wrong = more.find((name) => !isName(name))
  if (wrong !== undefined) {
    return E.left(
      `HSMLAB_CONSOLE_NAMES: ${wrong}. Give host names and IP addresses without ports, separated by commas.`,
    )
  }
  const [token, ca] = await Promise.all([chosen ?? keptToken(join(root, 'keys', 'console-token')), keptCa(root)])
  const identity = (): TlsIdentity => {
    const names = new Set(
      ['localhost', '127.0.0.1', '::1', hostname(), host, ...ownAddresses(), ...more].filter(isName),
    )
    const own = issueServerCertificate(ca, [...names], systemClock.wallMicros(), CERTIFICATE_DAYS)
    // A client that has only a pin finds the CA here.
    return { privateKey: own.privateKey, certificates: `${own.certificate}${ca.certificate}` }
  }
  return E.right({ token, ca: ca.certificate, identity })
}
