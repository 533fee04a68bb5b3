import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { findAbove } from '@hsmlab/adapter-node/local'
import { execute, leaveOut, ownProgram, type Program, requireProgram } from '@hsmlab/ports/programs'
import { pkcs11Module } from '../../src/index.ts'

/** The package's folder with the sources in C. */
export const native = findAbove(import.meta.url, 'native')
const testNative = join(native, '../test/native')

/** Where programs for these tests are compiled to. */
export const makeFolder = (t: ExecutionContext): string => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-module-'))
  t.teardown(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

const folder = mkdtempSync(join(tmpdir(), 'hsmlab-module-'))
process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
const compiled = new Map<string, Promise<Program>>()

/** Once for all tests of a file. It does not hold up the house, which is in this process. */
const compileWith = (compiler: Program, name: string, ...options: ReadonlyArray<string>): Promise<Program> => {
  const how = [compiler, name, ...options].join(' ')
  const program = ownProgram(join(folder, `${compiled.size}-${name}`))
  const run = async (): Promise<Program> => {
    const words = ['-std=c11', '-Wall', '-Wextra', '-Werror', '-g', '-pthread', '-o', program]
    await execute(compiler, [...words, ...options, '-ldl'])
    return program
  }
  const known = compiled.get(how) ?? run()
  compiled.set(how, known)
  return known
}

let ownCompiler: Program | undefined

const cc = (name: string, ...options: ReadonlyArray<string>): Promise<Program> => {
  if (ownCompiler === undefined) throw new Error('ask requireModule before anything is compiled')
  return compileWith(ownCompiler, name, ...options)
}

/** Compiles `test/native/<name>.c`; rejects with what the compiler says. */
export const compile = (name: string, ...options: ReadonlyArray<string>): Promise<Program> =>
  cc(name, join(testNative, `${name}.c`), ...options)

/** The same with a compiler for another libc or processor. */
export const compileFor = (compiler: Program, name: string): Promise<Program> =>
  compileWith(compiler, `${name}-${basename(compiler)}`, join(testNative, `${name}.c`))

/** The module's sources. */
export const sources = readdirSync(native)
  .filter((name) => name.endsWith('.c'))
  .map((name) => join(native, name))

/** What engine and provider share, without the search for libcrypto. */
export const keySources = readdirSync(join(native, 'keys'))
  .filter((name) => name.endsWith('.c') && name !== 'library.c')
  .map((name) => join(native, 'keys', name))

/** A module that waits for a second, not for a minute. */
export const compileModuleWithShortTimeout = (): Promise<string> =>
  cc('short-timeout.so', '-fPIC', '-shared', '-DANSWER_SECONDS_MAX=1', ...sources)

/** The module, or undefined after saying that there is none, or no C compiler. */
export const requireModule = (t: ExecutionContext): string | undefined => {
  ownCompiler = requireProgram(t, process.env['CC'] ?? 'cc')
  if (ownCompiler === undefined) return undefined
  return pkcs11Module() ?? leaveOut(t, 'the module is not built: run npm run build')
}
