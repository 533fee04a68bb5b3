import { createConnection, isIP, type Socket } from 'node:net'
import { connect } from 'node:tls'
import { parseJson } from '@hsmlab/base'
import type { NatsAccess } from '@hsmlab/operator-api'
import { member } from './member.ts'
import type { Refusal } from './refusal.ts'
import { addressOf, needsTls, tlsFilesOf } from './security-options.ts'

const STEP_MILLIS = 2500
const GREETING_SIZE_MAX = 65_536
const GREETING_ERROR = /^-ERR '(.*)'\r$/m

/** OpenSSL's reasons for a chain that ends at no known CA. */
const UNKNOWN_CA = /UNABLE_TO_(GET_ISSUER|VERIFY_LEAF)|SELF_SIGNED|CERT_SIGNATURE_FAILURE|CERT_UNTRUSTED|INVALID_CA/
/** The TLS alerts of a server that rejects the client's certificate (RFC 8446 §6.2). */
const CLIENT_REFUSED = /ALERT_(\w*CERTIFICATE\w*|UNKNOWN_CA)/

/** Returns the text up to the first match of `end`, or the error. Empty if the socket closes or times out. */
const readUntil = (socket: Socket, end = /\n/): Promise<string | Error> =>
  new Promise((resolve) => {
    let text = ''
    const done = (result: string | Error): void => {
      clearTimeout(timer)
      socket.off('data', take)
      resolve(result)
    }
    const take = (bytes: Buffer): void => {
      text += bytes.toString('latin1')
      if (end.test(text) || text.length > GREETING_SIZE_MAX) done(text)
    }
    const timer = setTimeout(() => done(''), STEP_MILLIS)
    socket
      .on('data', take)
      .on('error', done)
      .on('close', () => done(''))
  })

/** A full server sends an error after its greeting, and disconnects. A client that writes may get EPIPE before it has read that error. */
export const readGreetingError = async (server: string): Promise<string | undefined> => {
  const socket = createConnection(addressOf(server))
  const text = await readUntil(socket, GREETING_ERROR)
  socket.destroy()
  return typeof text === 'string' ? GREETING_ERROR.exec(text)?.[1] : undefined
}

const refusalOf = (error: Error, access: NatsAccess, host: string): Refusal | undefined => {
  const code = String(member(error, 'code'))
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') {
    const names = member(error, 'cert', 'subjectaltname') ?? member(error, 'cert', 'subject', 'CN')
    return { _tag: 'WrongName', host, names: typeof names === 'string' ? names : 'no name' }
  }
  if (UNKNOWN_CA.test(code)) return { _tag: 'UnknownCa', hasCa: access.ca !== undefined }
  if (code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID') return { _tag: 'ServerCertificateOutOfDate' }
  if (!CLIENT_REFUSED.test(code)) return undefined
  return { _tag: access.certificate === undefined ? 'ClientCertificateMissing' : 'ClientCertificateRefused' }
}

/** Performs a TLS handshake, over `socket` if given. With TLS 1.3, the server rejects a client only after the handshake. */
const shakeHands = async (server: string, access: NatsAccess, socket?: Socket): Promise<string | Error> => {
  const { host, port } = addressOf(server)
  const name = isIP(host) === 0 ? { servername: host } : {}
  const secure = connect({ ...tlsFilesOf(access), ...name, host, port, ...(socket === undefined ? {} : { socket }) })
  secure.once('secureConnect', () => secure.write('PING\r\n'))
  const answer = await readUntil(secure)
  secure.destroy()
  return answer
}

const afterGreeting = async (
  server: string,
  access: NatsAccess,
  socket: Socket,
  greeting: string,
): Promise<Refusal | undefined> => {
  const info = parseJson(greeting.slice('INFO '.length))
  const hasTls = member(info, 'tls_required') === true || member(info, 'tls_available') === true
  if (!hasTls) return needsTls(access) ? { _tag: 'TlsMissing' } : undefined
  const answer = await shakeHands(server, access, socket)
  if (answer instanceof Error) return refusalOf(answer, access, addressOf(server).host)
  return undefined
}

/**
 * Diagnoses TLS problems with one server, most of which the NATS client reports as a timeout. Returns `undefined` if no specific problem is
 * found. No credentials are sent.
 */
export const probeTls = async (server: string, access: NatsAccess): Promise<Refusal | undefined> => {
  const address = addressOf(server)
  if (access.tlsFirst === true) {
    const answer = await shakeHands(server, access)
    if (!(answer instanceof Error)) return undefined
    const isPlain = member(answer, 'code') === 'ERR_SSL_WRONG_VERSION_NUMBER'
    return isPlain ? { _tag: 'TlsNotFirst' } : refusalOf(answer, access, address.host)
  }
  const socket = createConnection(address)
  try {
    const greeting = await readUntil(socket)
    if (greeting instanceof Error || socket.connecting) return undefined
    if (greeting.startsWith('INFO ')) return await afterGreeting(server, access, socket, greeting)
    if (greeting !== '') return undefined
    const answer = await shakeHands(server, access)
    const speaksTls = answer instanceof Error ? refusalOf(answer, access, address.host) !== undefined : answer !== ''
    return speaksTls ? { _tag: 'TlsFirst' } : undefined
  } finally {
    socket.destroy()
  }
}
