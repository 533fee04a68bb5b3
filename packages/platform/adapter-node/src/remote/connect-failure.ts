import type { LocalError } from '@hsmlab/operator-api'
import { systemReason } from '../local/system-reason.ts'

/** The error code when no instance runs on the data folder or responds at the URL. */
export const NOT_RUNNING = 'NotRunning'

/** A host that is switched off never responds. */
export const CONNECT_MILLIS_MAX = 15_000

/** The error message for a connection that timed out. */
export const SILENT = 'it does not answer'

const UNREACHED: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'nobody listens there',
  ECONNRESET: 'the connection was closed without an answer',
  ENOTFOUND: 'its host name is unknown',
  EAI_AGAIN: 'its host name cannot be resolved',
  EHOSTUNREACH: 'there is no route to its host',
  ENETUNREACH: 'there is no route to its host',
}

const codeOf = (cause: unknown): string =>
  cause instanceof Error && 'code' in cause && typeof cause.code === 'string' ? cause.code : ''

const refused = (message: string): LocalError => ({ code: 'CertificateRefused', message })

export const notHsmlab = ({ origin }: URL, what: string): LocalError => ({
  code: 'NotHsmlab',
  message: `${origin} ${what}. HSMLAB_URL must name the port of the console, usually 4581.`,
})

/** Explains why no request reached `url`, with a hint. */
export const connectFailure = (url: URL, cause: unknown): LocalError => {
  const { origin, hostname } = url
  const code = codeOf(cause)
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') {
    return refused(
      `The certificate of ${origin} does not have the name ${hostname}, so the token was not sent. Start hsmlab there with HSMLAB_CONSOLE_NAMES=${hostname}, or set HSMLAB_CA to the pin that this command prints there: hsmlab env --remote`,
    )
  }
  if (code === 'CERT_NOT_YET_VALID' || code === 'CERT_HAS_EXPIRED') {
    return refused(`The certificate of ${origin} is not valid now (${code}). Check the clocks of both hosts.`)
  }
  if (/CERT|SIGNATURE|ISSUER/.test(code)) {
    return refused(
      `The certificate of ${origin} is not from a CA that is trusted here (${code}), so the token was not sent. Set HSMLAB_CA to the instance's file consoleCA.crt, or to the pin that this command prints there: hsmlab env --remote`,
    )
  }
  if (code === 'EPROTO' || code.startsWith('ERR_SSL')) return notHsmlab(url, 'does not speak TLS')
  if (code.startsWith('HPE_')) return notHsmlab(url, 'does not speak HTTP')
  return {
    code: NOT_RUNNING,
    message: `hsmlab cannot be reached at ${origin}: ${UNREACHED[code] ?? systemReason(cause)}. Check HSMLAB_URL, and that hsmlab runs there. For other hosts it must be started with HSMLAB_CONSOLE_HOST=0.0.0.0`,
  }
}
