import { existsSync } from 'node:fs'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { findAbove, MEMORY_ENVIRONMENT } from '@hsmlab/adapter-node/local'
import { READY_MADE } from '@hsmlab/instance/facts'
import type { Target } from './load.ts'
import type { KeyHolder } from './nginx.ts'
import { runTool, startServer, stopServer } from './run-tool.ts'

export const HSMLAB = findAbove(import.meta.url, 'packages/cli/bin/hsmlab.mjs')
const SOFTHSM_MODULES = [
  '/usr/lib/softhsm/libsofthsm2.so',
  '/usr/lib64/pkcs11/libsofthsm2.so',
  '/usr/lib/pkcs11/libsofthsm2.so',
]
const SOFTHSM_PIN = '1234'
/** The command of `hsmlab run`. It prints the data folder and the socket, and keeps the instance running until it gets a signal. */
const HOLD_INSTANCE = 'printf "%s\\n" "$HSMLAB_DATA" "${P11_KIT_SERVER_ADDRESS#unix:path=}" && exec sleep 86400'

/** The PIN of the ready-made cluster's crypto user. */
export const readyMadePin = (): string => `${READY_MADE.cryptoUser.username}:${READY_MADE.cryptoUser.password}`

/** The instance under test, in its own process. */
export type BenchInstance = Target &
  Readonly<{
    pid: number
    socket: string
    data: string
    /** Address of the AWS API. */
    endpoint: string
    readyMillis: number
    /** Resident memory in bytes. */
    residentBytes: () => Promise<number>
    stop: () => Promise<void>
  }> &
  AsyncDisposable

/** Starts an instance on `data`. `readyMillis` counts from the start of its process. */
export const startInstance = async (
  data: string,
  more: ReadonlyArray<string> = [],
  variables: Readonly<Record<string, string>> = {},
): Promise<BenchInstance> => {
  const begun = performance.now()
  const args = [HSMLAB, 'up', '--no-config', '--json', '--data', data, '--port', '0', ...more]
  const { child, output } = await startServer(
    process.execPath,
    args,
    { ...MEMORY_ENVIRONMENT, HSMLAB_REGION: '', ...variables },
    (text) => text.endsWith('}\n'),
  )
  const readyMillis = performance.now() - begun
  const { pkcs11Socket, endpoint } = JSON.parse(output) as { pkcs11Socket: string; endpoint: string }
  return {
    pid: child.pid ?? 0,
    socket: pkcs11Socket,
    pin: readyMadePin(),
    data,
    endpoint,
    readyMillis,
    residentBytes: async () => {
      const status = await readFile(`/proc/${child.pid ?? 'self'}/status`, 'utf8')
      return Number(/^VmRSS:\s+(\d+) kB$/m.exec(status)?.[1] ?? Number.NaN) * 1024
    },
    stop: () => stopServer(child),
    [Symbol.asyncDispose]: () => stopServer(child),
  }
}

/** The instance of `hsmlab run`, whose data does not outlive it. */
export type TemporaryInstance = Pick<BenchInstance, 'socket' | 'pin' | 'data' | 'stop'>

/** Starts a temporary instance with the program `hsmlab`. */
export const startTemporary = async (hsmlab = HSMLAB): Promise<TemporaryInstance> => {
  const args = [hsmlab, 'run', '--', '/bin/sh', '-c', HOLD_INSTANCE]
  const { child, output } = await startServer(process.execPath, args, {}, (text) => /\n.*\n/.test(text))
  const [data = '', socket = ''] = output.split('\n')
  return { socket, pin: readyMadePin(), data, stop: () => stopServer(child) }
}

/** A SoftHSM2 token. `inProcess` is for a program that loads SoftHSM2 itself. */
export type SoftHsm = Target & Readonly<{ inProcess: KeyHolder; stop: () => Promise<void> }>

/** Starts SoftHSM2 with a new token behind `p11-kit server`. Returns `undefined` if either is not installed. */
export const startSoftHsm = async (folder: string): Promise<SoftHsm | undefined> => {
  const module = SOFTHSM_MODULES.find((path) => existsSync(path))
  if (module === undefined || !existsSync('/usr/bin/p11-kit')) return undefined
  const tokens = join(folder, 'tokens')
  const config = join(folder, 'softhsm2.conf')
  await mkdir(tokens, { recursive: true })
  await writeFile(config, `directories.tokendir = ${tokens}\nobjectstore.backend = file\nlog.level = ERROR\n`)
  const env = { SOFTHSM2_CONF: config }
  const initialize = ['--init-token', '--free', '--label', 'bench', '--so-pin', SOFTHSM_PIN, '--pin', SOFTHSM_PIN]
  await runTool('softhsm2-util', initialize, env)
  const socket = join(folder, 'softhsm.sock')
  const args = ['server', '-f', '-n', socket, '--provider', module, 'pkcs11:token=bench']
  const { child } = await startServer('p11-kit', args, env, (text) => text.includes('P11_KIT_SERVER_ADDRESS'))
  return {
    socket,
    pin: SOFTHSM_PIN,
    inProcess: { module, pin: SOFTHSM_PIN, env },
    stop: () => stopServer(child),
  }
}
