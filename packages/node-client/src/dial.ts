import * as E from 'fp-ts/lib/Either.js'
import {
  connectToNetwork,
  dataDirectory,
  keyOfCertificate,
  namedPath,
  pemOf,
  readPemFile,
} from '@hsmlab/adapter-node/local'
import {
  addressRules,
  dialProxy,
  dialSocket,
  hostOf,
  isSimulated,
  listenerOf,
  type ProxySocket,
} from '@hsmlab/cloudhsm-cli'
import { HsmError, withLoss } from './hsm-error.ts'
import type { ConnectOptions, PemSource } from './options.ts'

const PORT = 2223
const NO_RULES = { listener: undefined, subnets: [] }

type DialFailure = Readonly<{ message: string; isUntrusted?: boolean }>

const orThrow = <A>(result: E.Either<DialFailure, A>): A => {
  if (E.isRight(result)) return result.right
  const { message, isUntrusted } = result.left
  throw withLoss(new HsmError('CKR_DEVICE_ERROR', message), isUntrusted === true ? undefined : 'connection')
}

/** A text that may be a key is never taken for a path, because an error would quote it. */
const readPem = async (name: string, source: PemSource): Promise<string> => {
  const content = name === 'key' ? 'privateKey' : 'certificate'
  const isPath = typeof source === 'string' && !/-----|\n|^[\d+=A-Za-z][\d+/=A-Za-z]{63,}$/.test(source)
  const read = isPath
    ? await readPemFile(namedPath(source), content)
    : pemOf(`The option ${name}`, Buffer.from(source), content)
  if (E.isLeft(read)) throw new HsmError('CKR_ARGUMENTS_BAD', read.left)
  return read.right
}

const dialAddress = async (address: string, { ca = '', cert, key }: ConnectOptions): Promise<ProxySocket> => {
  // An HTTP URL has one spelling for each IP address, so the resolver gets the address that was checked.
  const url = `http://${address}`
  if (/[/@]/.test(address) || !URL.canParse(url)) throw new TypeError('address must be HOST, HOST:PORT or [IPV6]:PORT.')
  const [host = '', port = PORT] = address.split(/:(?=\d+$)/)
  const server = { hostname: isSimulated({ hostname: host }, NO_RULES) ? host : hostOf(url), port: Number(port) }
  const { env } = process
  if (
    isSimulated(
      server,
      await addressRules([server], listenerOf(env), dataDirectory(undefined, env), env['AWS_ENDPOINT_URL']),
    )
  ) {
    const fix = `Name the host of hsmlab up --listen. If hsmlab does listen there, set HSMLAB_LISTENER=${server.hostname}`
    throw new HsmError('CKR_ARGUMENTS_BAD', `${server.hostname} may be a simulated HSM, and is never dialled. ${fix}`)
  }
  const customerCa = await readPem('ca', ca)
  const own =
    cert === undefined || key === undefined
      ? undefined
      : { certificates: await readPem('cert', cert), key: await readPem('key', key) }
  if (own !== undefined && keyOfCertificate(own.certificates, own.key) === undefined)
    throw new HsmError('CKR_ARGUMENTS_BAD', 'The option key is not the key of the certificate in cert.')
  const cluster = { hsm_ca_file: 'ca', servers: [{ ...server, enable: true, listener: true }] }
  const text = JSON.stringify({ clusters: [{ type: 'hsm2m.medium', cluster }], hsm_ca_certificates: [customerCa] })
  const socket = await connectToNetwork({ host: server.hostname, port: server.port }, { customerCa, ...own })
  return { socket: orThrow(socket), settings: { path: 'the options of connect', text } }
}

/** Opens a socket to the client proxy. Rejects with `HsmError`. */
export const dial = async (options: ConnectOptions): Promise<ProxySocket> => {
  if (options.address !== undefined) return dialAddress(options.address, options)
  if (options.socket !== undefined) return { socket: orThrow(await dialSocket(options.socket)) }
  return orThrow(await dialProxy(process.env, 'pkcs11'))
}
