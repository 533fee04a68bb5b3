import type { ExecutionContext } from 'ava'
import { until } from '../support/until.ts'
import { type CommandLine, killGroup, launch, type CommandResult, run, type RunOptions } from '../support/run.ts'
import { toolOf } from '../support/tools.ts'

/** The signature schemes that a server uses with an RSA key and an EC key. */
const SIGNATURES = ['rsa_pss_rsae_sha256', 'ecdsa_secp256r1_sha256'] as const
export const VERSIONS = ['tls1_2', 'tls1_3'] as const

/** Opens one TLS connection to a local server. `ca` holds the trusted certificates. */
export const shakeHands = (
  t: ExecutionContext,
  port: number,
  ca: string,
  ...args: ReadonlyArray<string>
): Promise<CommandResult> => {
  const checked = ['-brief', '-CAfile', ca, '-verify_return_error']
  return run(toolOf(t, 'openssl'), ['s_client', '-connect', `127.0.0.1:${port}`, ...checked, ...args])
}

/** Starts a web server in the foreground and waits until it serves `port`. The server stops when the test ends. */
export const startServer = async (
  t: ExecutionContext,
  port: number,
  ca: string,
  [command, ...args]: CommandLine,
  options: RunOptions,
): Promise<Readonly<{ pid: number; said: () => string }>> => {
  const child = launch(command, args, options)
  t.teardown(() => killGroup(child))
  let output = ''
  child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()))
  child.stderr.on('data', (chunk: Buffer) => (output += chunk.toString()))
  const served = () => shakeHands(t, port, ca)
  const last = await until(served, ({ status }) => status === 0 || child.exitCode !== null)
  t.is(last.status, 0, `${command}: ${output}${last.text}`)
  return { pid: child.pid ?? 0, said: () => output }
}

/** Checks every signature scheme with every TLS version. */
export const checkSignatures = async (t: ExecutionContext, port: number, ca: string): Promise<void> => {
  for (const version of VERSIONS) {
    for (const signature of SIGNATURES) {
      const { status, text } = await shakeHands(
        t,
        port,
        ca,
        '-servername',
        'localhost',
        `-${version}`,
        '-sigalgs',
        signature,
      )
      t.is(status, 0, text)
      t.regex(text, signature.startsWith('rsa') ? /Signature type: RSA-PSS/ : /Signature type: ECDSA/)
    }
  }
}

/** Runs TLS handshakes for a few seconds. `openssl s_time` stops if a handshake's HSM is lost, so it is started again, as a client would retry. */
export const visit = async (
  t: ExecutionContext,
  port: number,
  version: (typeof VERSIONS)[number],
  attempts = 3,
): Promise<void> => {
  const args = ['s_time', '-connect', `127.0.0.1:${port}`, '-new', '-time', '3', `-${version}`]
  const { status, text } = await run(toolOf(t, 'openssl'), args)
  if (attempts > 1 && text.includes('alert internal error')) return visit(t, port, version, attempts - 1)
  t.is(status, 0, text)
  t.notRegex(text, /ERROR/)
  t.regex(text, /^[1-9]\d* connections in \d+ real seconds/m)
}
