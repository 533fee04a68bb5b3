import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { findAbove } from '@hsmlab/adapter-node/local'
import { parseJson } from '@hsmlab/base'
import { p11KitModule } from '@hsmlab/pkcs11-module'
import { BenchFailure, runTool } from './run-tool.ts'

/** The path of a load generator's source. */
export const findSource = (name: string): string => findAbove(import.meta.url, `packages/lab/bench/native/${name}`)

const Load = t.strict({
  done: t.number,
  retried: t.number,
  failed: t.number,
  perSecond: t.number,
  p50Micros: t.number,
  p99Micros: t.number,
  longestMicros: t.number,
})

/** The results of programs that use a PKCS#11 module. */
export type Load = t.TypeOf<typeof Load>

/** A token to measure: behind p11-kit's client library at `socket`, or through its own `module`. */
export type Target = Readonly<{
  socket?: string
  pin: string
  module?: string
  env?: Readonly<Record<string, string>>
  /** Ends the load generator. */
  signal?: AbortSignal
}>

export type Operation =
  'info' | 'ecdsa' | 'rsa' | 'hmac' | 'gcm' | 'find' | 'list' | 'session-key' | 'token-pair' | 'login'
/** Threads of one program with one connection, or programs with one connection each. */
export type Mode = 'threads' | 'processes'

export const NAMES: Readonly<Record<Operation, string>> = {
  info: 'empty call',
  ecdsa: 'ECDSA P-256',
  rsa: 'RSA-2048',
  hmac: 'HMAC, 1 KiB',
  gcm: 'AES-GCM, 16 kB',
  find: 'search by label',
  list: 'list of all objects',
  'session-key': 'new AES session key',
  'token-pair': 'new P-256 token pair',
  login: 'logout and login',
}

/** The load generator: an ordinary C program that loads a PKCS#11 module. */
export type LoadGenerator = Readonly<{
  /** The path of the executable. */
  program: string
  /** Creates the keys for `run`. */
  makeKeys: (target: Target) => Promise<void>
  /** Creates only the keys for `ecdsa`. */
  makePair: (target: Target) => Promise<void>
  removeKeys: (target: Target) => Promise<void>
  /** Creates `count` AES keys. */
  fill: (target: Target, count: number) => Promise<void>
  /** Creates and destroys `count` session keys, which makes the logs longer. */
  churn: (target: Target, count: number) => Promise<void>
  /**
   * Runs as many operations as possible. With `perSecond` it runs them at a fixed rate, and each latency counts from
   * the time when the operation was due.
   */
  run: (
    target: Target,
    operation: Operation,
    mode: Mode,
    workers: number,
    millis: number,
    perSecond?: number,
  ) => Promise<Load>
}>

/** Compiles the C program `name` into `folder`, and returns the path of the executable. */
export const compile = async (name: string, folder: string): Promise<string> => {
  const program = join(folder, name)
  try {
    await runTool('cc', ['-O2', '-pthread', '-o', program, findSource(`${name}.c`), '-ldl'])
    return program
  } catch (error) {
    const why = error instanceof BenchFailure ? error.message : String(error)
    throw new BenchFailure(
      `a C compiler is needed for the load generator (Debian: apt-get install gcc libc6-dev): ${why}`,
    )
  }
}

/** The variables that direct a PKCS#11 module to `target`. */
export const targetVariables = ({ socket = '', env = {} }: Target): Readonly<Record<string, string>> => ({
  P11_KIT_SERVER_ADDRESS: `unix:path=${socket}`,
  HSMLAB_PKCS11_SOCKET: socket,
  ...env,
})

/** Compiles the load generator into `folder`. */
export const loadGenerator = async (folder: string): Promise<LoadGenerator> => {
  const p11Kit = p11KitModule()
  if (p11Kit === undefined) {
    throw new BenchFailure("p11-kit's client library is not installed (Debian: apt-get install p11-kit-modules)")
  }
  const program = await compile('p11-bench', folder)
  const call = (target: Target, ...args: ReadonlyArray<string>): Promise<string> =>
    runTool(program, [target.module ?? p11Kit, target.pin, ...args], targetVariables(target), 0, target.signal)
  return {
    program,
    makeKeys: async (target) => void (await call(target, 'keys')),
    makePair: async (target) => void (await call(target, 'pair')),
    removeKeys: async (target) => void (await call(target, 'remove')),
    fill: async (target, count) => void (await call(target, 'fill', String(count))),
    churn: async (target, count) => void (await call(target, 'churn', String(count))),
    run: async (target, operation, mode, workers, millis, perSecond) => {
      const rate = perSecond === undefined ? [] : [String(perSecond)]
      const printed = await call(target, operation, mode, String(workers), String(millis), ...rate)
      const load = Load.decode(parseJson(printed))
      if (E.isLeft(load)) throw new BenchFailure(`the load generator printed ${printed}`)
      return load.right
    },
  }
}
