import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { ownProgram } from '@hsmlab/ports/programs'
import { PIN, type Instance } from './instance.ts'
import { root } from './repository.ts'
import { run } from './run.ts'
import { requireTool } from './tools.ts'

/** The result of a load run. `firstFailure` is a PKCS#11 return value, or 0 if no call failed. */
export type Load = Readonly<{ done: number; failed: number; firstFailure: number; perSecond: number }>

/** Signs with the EC key `p11-bench` from `threads` threads of one program for `millis` milliseconds. */
export type LoadGenerator = (threads: number, millis: number) => Promise<Load>

const SOURCE = join(root, 'packages/lab/bench/native/p11-bench.c')

/** Builds a C program that loads p11-kit's client library. Returns `undefined` if the compiler or the library is missing. */
export const loadGenerator = async (t: ExecutionContext, instance: Instance): Promise<LoadGenerator | undefined> => {
  const module = requireTool(t, 'p11-kit-client.so')
  const compiler = requireTool(t, 'cc')
  if (module === undefined || compiler === undefined) return undefined
  const program = ownProgram(instance.file('p11-bench'))
  const compiled = await run(compiler, ['-O2', '-pthread', '-o', program, SOURCE, '-ldl'])
  t.is(compiled.status, 0, compiled.text)
  const call = async (...args: ReadonlyArray<string>): Promise<string> => {
    const result = await run(program, [module, PIN, ...args], { env: instance.env })
    if (result.status !== 0) throw new Error(`p11-bench ${args.join(' ')}: ${result.text}`)
    return result.stdout.toString()
  }
  return async (threads, millis) => JSON.parse(await call('ecdsa', 'threads', String(threads), String(millis))) as Load
}
