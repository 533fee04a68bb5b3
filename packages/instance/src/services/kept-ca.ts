import { isIP } from 'node:net'
import { hostname } from 'node:os'
import * as t from 'io-ts'
import { createCa, issueServerCertificate, ownAddresses, systemClock, systemRandom } from '@hsmlab/adapter-node'
import { readFileIfAny, type TlsIdentity, writeSecretFile } from '@hsmlab/adapter-node/local'
import { parseJson } from '@hsmlab/base'

const Ca = t.strict({ certificate: t.string, privateKey: t.string })
export type Ca = t.TypeOf<typeof Ca>
const Limited = t.type({ hosts: t.array(t.string) })

/** Apple's systems refuse more than 825 days ("Requirements for trusted certificates in iOS 13 and macOS 10.15"). */
const CERTIFICATE_DAYS = 800

export const isHostName = (name: string): boolean =>
  (isIP(name) !== 0 && !name.includes('%')) || /^(\*\.)?[\w-]{1,63}(\.[\w-]{1,63})*$/.test(name)

/**
 * The CA of one of the instance's ports. It is kept, so that clients keep trusting it. With `hosts`, it can vouch only for those, and a
 * new CA replaces one that does not cover them all. Rejects with the system's error.
 */
export const keptCa = async (path: string, purpose: string, hosts?: ReadonlyArray<string>): Promise<Ca> => {
  const kept = parseJson(await readFileIfAny(path))
  const isCovered = (host: string): boolean => Limited.is(kept) && kept.hosts.includes(host)
  if (Ca.is(kept) && (hosts ?? []).every(isCovered)) return kept
  // Browsers and OpenSSL distinguish CAs by their names.
  const name = `hsmlab ${purpose} ${Buffer.from(systemRandom.bytes(4)).toString('hex')}`
  const ca = createCa(name, systemClock.wallMicros(), hosts)
  await writeSecretFile(path, `${JSON.stringify({ ...ca, hosts })}\n`)
  return ca
}

/** The names of this machine, its loopback addresses, and `more`. */
export const ownHosts = (more: ReadonlyArray<string>): ReadonlyArray<string> => [
  ...new Set(['localhost', '127.0.0.1', '::1', hostname(), ...more].filter(isHostName)),
]

export const identityFor = (ca: Ca, hosts: ReadonlyArray<string>): TlsIdentity => {
  const own = issueServerCertificate(ca, hosts, systemClock.wallMicros(), CERTIFICATE_DAYS)
  // The chain includes the CA, for clients that have only its fingerprint.
  return { privateKey: own.privateKey, certificates: `${own.certificate}${ca.certificate}` }
}

/** A new certificate for this machine's names and addresses, and for `more`. */
export const identityUnder = (ca: Ca, more: ReadonlyArray<string>): TlsIdentity =>
  identityFor(ca, ownHosts([...ownAddresses(), ...more]))
