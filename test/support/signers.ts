import { createHash, createPublicKey, randomBytes, verify } from 'node:crypto'
import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { createInterface } from 'node:readline'
import { connect } from 'node:tls'
import type { ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { CKA } from '@hsmlab/pkcs11'
import { engineConfiguration } from './openssl-engine.ts'
import type { Programs } from './pkcs11.ts'
import { type Home, PIN, type Instance } from './instance.ts'
import { killGroup, launch } from './run.ts'
import { hasTools, requireTool, toolOf } from './tools.ts'
import { connectProgram, type Program } from '@hsmlab/scenario/program'

/** A client that signs in a loop and verifies each signature. As AWS advises, it repeats a call whose HSM was lost. */
export type Signer = Readonly<{
  name: string
  /** Signatures so far. */
  count: () => number
  /** The longest time that one signature took, in milliseconds. */
  longestMillis: () => number
  /** The errors of the signatures that were given up, and of those that were repeated. */
  failures: () => ReadonlyArray<string>
  retries: () => ReadonlyArray<string>
  stop: () => Promise<void>
}>

const ATTEMPTS = 3

/** Calls `sign` until the signer is stopped. `sign` returns `undefined` on success, or the cause of the failure. */
const loop = (name: string, sign: () => Promise<string | undefined>, retryable = /CKR_DEVICE_ERROR/): Signer => {
  let stopping = false
  let count = 0
  let longest = 0
  const [failures, retries]: [string[], string[]] = [[], []]
  const signWithRetries = async (attempt = 1): Promise<string | undefined> => {
    const failure = await sign().catch((cause: unknown) => String(cause))
    if (failure === undefined || !retryable.test(failure) || attempt === ATTEMPTS) return failure
    retries.push(failure)
    return signWithRetries(attempt + 1)
  }
  const run = async (): Promise<void> => {
    while (!stopping) {
      const begin = performance.now()
      const failure = await signWithRetries()
      longest = Math.max(longest, performance.now() - begin)
      if (failure === undefined) count += 1
      else failures.push(failure)
    }
  }
  const ended = run()
  return {
    name,
    count: () => count,
    longestMillis: () => longest,
    failures: () => failures,
    retries: () => retries,
    stop: async () => {
      stopping = true
      await ended
    },
  }
}

/** Writes the configuration that lets OpenSSL load keys through its pkcs11 engine. Returns `undefined` if the engine is missing. */
const engineEnvironment = async (t: ExecutionContext, { file, env }: Instance) => {
  const module = requireTool(t, 'p11-kit-client.so')
  if (module === undefined || !hasTools(t, 'openssl', 'openssl pkcs11 engine')) return undefined
  await writeFile(file('openssl.cnf'), engineConfiguration(module, PIN))
  return { ...env, OPENSSL_CONF: file('openssl.cnf') }
}

/** Performs one TLS 1.3 handshake, in which the server signs and Node verifies the signature. */
const handshake = (port: number, ca: string): Promise<string | undefined> =>
  new Promise((resolve) => {
    const socket = connect({ host: '127.0.0.1', port, ca, servername: 'localhost' }, () => socket.end())
    let secured = false
    socket.on('secureConnect', () => (secured = true))
    socket.on('error', (error) => resolve(error.message))
    socket.on('close', () => resolve(secured ? undefined : 'closed before the handshake was done'))
    socket.resume()
  })

/**
 * Starts OpenSSL's unmodified TLS server with its key in the HSMs, and a client that performs handshakes in a loop. This is a long-lived
 * program that signs through PKCS#11.
 */
export const tlsServerSigner = async (
  t: ExecutionContext,
  instance: Instance,
  { asUser }: Programs,
): Promise<Signer | undefined> => {
  const env = await engineEnvironment(t, instance)
  if (env === undefined) return undefined
  await asUser('--keypairgen', '--key-type', 'EC:prime256v1', '--label', 'tls', '--id', 'f0', '--private')
  const key = ['-engine', 'pkcs11', '-keyform', 'engine', '-key', 'pkcs11:token=hsm1;object=tls']
  const subject = ['-subj', '/CN=localhost', '-addext', 'subjectAltName=DNS:localhost']
  const certify = launch(toolOf(t, 'openssl'), ['req', ...key, '-new', '-x509', ...subject], { env })
  certify.stdin.end()
  const pem: Buffer[] = []
  certify.stdout.on('data', (chunk: Buffer) => pem.push(chunk))
  await once(certify, 'close')
  const certificate = Buffer.concat(pem).toString()
  await writeFile(instance.file('tls.pem'), certificate)

  const options = ['-cert', instance.file('tls.pem'), '-accept', '127.0.0.1:0', '-tls1_3']
  const server = launch(toolOf(t, 'openssl'), ['s_server', ...key, ...options], { env })
  t.teardown(() => killGroup(server))
  server.stderr.resume()
  let port = 0
  for await (const line of createInterface(server.stdout)) {
    port = Number(/^ACCEPT .*:(\d+)$/.exec(line)?.[1] ?? 0)
    if (port > 0) break
  }
  server.stdout.resume()
  return loop('openssl s_server', () => handshake(port, certificate), /alert internal error/)
}

const POINT_PREFIX = Buffer.from('3059301306072a8648ce3d020106082a8648ce3d030107034200', 'hex')

/** Opens one connection with several sessions. Each session signs as fast as it can with its own key pair. */
export const wireSigners = async (
  t: ExecutionContext,
  { ready }: Readonly<{ ready: Readonly<{ pkcs11Socket: string }> }>,
  sessions: number,
): Promise<ReadonlyArray<Signer>> => {
  const program = await connectProgram(ready.pkcs11Socket)
  t.teardown(program.close)
  const first = await program.openSession()
  await program.login(first, PIN)
  return Promise.all(Array.from({ length: sessions }, async (_, i) => sessionSigner(program, `session ${i}`)))
}

const sessionSigner = async (program: Program, name: string): Promise<Signer> => {
  const session = await program.openSession()
  const [publicKey, privateKey] = await program.generateEc(session, { CKA_TOKEN: true })
  const read = await program.done('C_GetAttributeValue', session, publicKey, [{ type: CKA.CKA_EC_POINT, room: 256 }])
  const point = Buffer.from(read.attributes[0]?.value as Uint8Array).subarray(2)
  const key = createPublicKey({ key: Buffer.concat([POINT_PREFIX, point]), format: 'der', type: 'spki' })
  return loop(name, async () => {
    const message = randomBytes(32)
    const digest = createHash('sha256').update(message).digest()
    const signature = await program.signDigest(session, privateKey, digest)
    if (E.isLeft(signature)) return signature.left
    return verify('sha256', message, { key, dsaEncoding: 'ieee-p1363' }, signature.right) ? undefined : 'not verified'
  })
}

/** After a failed C_Sign, pkcs11-tool tries C_SignUpdate, and reports only that error. */
const LOST_BY_TOOL = /CKR_DEVICE_ERROR|C_SignUpdate failed/

/** Starts a new `pkcs11-tool` process for each signature. */
export const pkcs11ToolSigner = async (instance: Home, programs: Programs): Promise<Signer> => {
  const { asUser, tool, seen } = programs
  await asUser('--keypairgen', '--key-type', 'EC:prime256v1', '--label', 'tool', '--id', 'f1', '--private')
  await writeFile(instance.file('tool-digest'), randomBytes(32))
  const files = ['--input-file', seen('tool-digest'), '--output-file', seen('tool-signature')]
  return loop(
    'pkcs11-tool',
    async () => {
      const result = await tool('--login', '--pin', PIN, '--sign', '--mechanism', 'ECDSA', '--id', 'f1', ...files)
      return result.status === 0 ? undefined : result.text
    },
    LOST_BY_TOOL,
  )
}
