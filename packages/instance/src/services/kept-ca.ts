import { isIP } from 'node:net'
import { hostname } from 'node:os'
import * as t from 'io-ts'
import { createCa, issueServerCertificate, ownAddresses, systemClock, systemRandom } from '@hsmlab/adapter-node'
import { readFileIfAny, type TlsIdentity, writeSecretFile } from '@hsmlab/adapter-node/local'
import { parseJson } from '@hsmlab/event-sourcing'

const Ca = t.strict({ certificate: t.string, privateKey: t.string })
export type Ca = t.TypeOf<typeof Ca>

/** Apple's systems refuse more than 825 days ("Requirements for trusted certificates in iOS 13 and macOS 10.15"). */
const CERTIFICATE_DAYS = 800

export const isHostName = (name: string): boolean =>
  (isIP(name) !== 0 && !name.includes('%')) || /^(\*\.)?[\w-]{1,63}(\.[\w-]{1,63})*$/.test(name)

/** The CA of one of the instance's ports. It is created once, so that clients keep trusting it. Rejects with the system's error. */
export const keptCa = async (path: string, purpose: string): Promise<Ca> => {
  const kept = parseJson(await readFileIfAny(path))
  if (Ca.is(kept)) return kept
  // Browsers and OpenSSL distinguish CAs by their names.
  const ca = createCa(
    `hsmlab ${purpose} ${Buffer.from(systemRandom.bytes(4)).toString('hex')}`,
    systemClock.wallMicros(),
  )
  await writeSecretFile(path, `${JSON.stringify(ca)}\n`)
  return ca
}

/** A new certificate for this machine's names and addresses, and for `more`. */
export const identityUnder = (ca: Ca, more: ReadonlyArray<string>): TlsIdentity => {
  const names = new Set(['localhost', '127.0.0.1', '::1', hostname(), ...ownAddresses(), ...more].filter(isHostName))
  const own = issueServerCertificate(ca, [...names], systemClock.wallMicros(), CERTIFICATE_DAYS)
  // The chain includes the CA, for clients that have only its fingerprint.
  return { privateKey: own.privateKey, certificates: `${own.certificate}${ca.certificate}` }
}
