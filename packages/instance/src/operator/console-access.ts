import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { systemRandom } from '@hsmlab/adapter-node'
import { readFileIfAny, type TlsIdentity, writeCertificate, writeSecretFile } from '@hsmlab/adapter-node/local'
import { isToken, TOKEN_EXPECTED } from '@hsmlab/operator-api'
import { type Ca, identityUnder, isHostName, keptCa } from '../services/kept-ca.ts'

export type Environment = Readonly<Record<string, string | undefined>>

/** The token, the CA (PEM) and the TLS identity of the console's port. */
export type ConsoleAccess = Readonly<{ token: string; ca: string; identity: () => TlsIdentity }>

const TOKEN_BYTES = 16

/** The token is stored, so that open browser tabs keep working after a restart. */
const keptToken = async (path: string): Promise<string> => {
  const kept = (await readFileIfAny(path))?.trim() ?? ''
  if (/^[\da-f]{32}$/.test(kept)) return kept
  const drawn = Buffer.from(systemRandom.bytes(TOKEN_BYTES)).toString('hex')
  await writeSecretFile(path, `${drawn}\n`)
  return drawn
}

/** `consoleCA.crt` is the copy for clients. */
const consoleCa = async (root: string): Promise<Ca> => {
  const [ca, copy] = [await keptCa(join(root, 'keys', 'console-ca.json'), 'console'), join(root, 'consoleCA.crt')]
  if ((await readFileIfAny(copy)) !== ca.certificate) await writeCertificate(copy, ca.certificate)
  return ca
}

/**
 * Reads `HSMLAB_API_TOKEN`, `HSMLAB_CONSOLE_NAMES`, and the token and CA in the data folder `root`. `host`: the address or name that the
 * console listens on. Left: which variable is invalid.
 */
export const consoleAccess = async (
  root: string,
  host: string,
  environment: Environment,
): Promise<E.Either<string, ConsoleAccess>> => {
  const chosen = environment['HSMLAB_API_TOKEN']?.trim() || undefined
  if (chosen !== undefined && !isToken(chosen)) {
    return E.left(`HSMLAB_API_TOKEN is not a token. ${TOKEN_EXPECTED}. To make one: openssl rand -hex 16`)
  }
  const more = (environment['HSMLAB_CONSOLE_NAMES'] ?? '').split(/[\s,]+/).filter((name) => name !== '')
  const wrong = more.find((name) => !isHostName(name))
  if (wrong !== undefined) {
    return E.left(
      `HSMLAB_CONSOLE_NAMES: ${wrong}. Give host names and IP addresses without ports, separated by commas.`,
    )
  }
  const [token, ca] = await Promise.all([chosen ?? keptToken(join(root, 'keys', 'console-token')), consoleCa(root)])
  return E.right({ token, ca: ca.certificate, identity: () => identityUnder(ca, [host, ...more]) })
}
