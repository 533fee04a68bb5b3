import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { findAbove } from '@hsmlab/adapter-node/local'
import { execute, leaveOut, ownProgram, type Program, requireProgram } from '@hsmlab/ports/programs'
import { pkcs11Module } from '../../src/index.ts'

/** The package's folder with the sources in C. */
export const native = findAbove(import.meta.url, 'native')
export const testNative = join(native, '../test/native')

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
export const compileWith = (compiler: Program, name: string, ...options: ReadonlyArray<string>): Promise<Program> => {
  const how = [compiler, name, ...options].join(' ')
  const program = ownProgram(join(folder, `${compiled.size}-${name}`))
  const run = async (): Promise<Program> => {
    const words = ['-std=c11', '-Wall', '-Wextra', '-Werror', '-g', '-pthread', '-o', program]
    await execute(compiler, [...words, ...options])
    return program
  }
  const known = compiled.get(how) ?? run()
  compiled.set(how, known)
  return known
}

let ownCompiler: Program | undefined

const cc = (name: string, ...options: ReadonlyArray<string>): Promise<Program> => {
  if (ownCompiler === undefined) throw new Error('ask requireModule before anything is compiled')
  return compileWith(ownCompiler, name, ...options, '-ldl')
}

/** Compiles `test/native/<name>.c`; rejects with what the compiler says. */
export const compile = (name: string, ...options: ReadonlyArray<string>): Promise<Program> =>
  cc(name, join(testNative, `${name}.c`), ...options)

/** The same with a compiler for another libc or processor. */
export const compileFor = (compiler: Program, name: string): Promise<Program> =>
  compileWith(compiler, `${name}-${basename(compiler)}`, join(testNative, `${name}.c`), '-ldl')

/** The module's sources. */
export const sources = ['', 'system/posix'].flatMap((part) =>
  readdirSync(join(native, part))
    .filter((name) => name.endsWith('.c'))
    .map((name) => join(native, part, name)),
)

/** What engine and provider share, without the search for libcrypto. */
export const keySources = readdirSync(join(native, 'keys'))
  .filter((name) => name.endsWith('.c') && name !== 'library.c')
  .map((name) => join(native, 'keys', name))

/** A module of those sources, with these definitions. */
export const compileModule = (...definitions: ReadonlyArray<string>): Promise<string> =>
  cc('module.so', '-fPIC', '-shared', ...definitions, ...sources)

/** A new folder with what an installed package has of the module: its sources, and what builds it. */
export const copySources = (): string => {
  const packages = mkdtempSync(join(folder, 'packages-'))
  const parts = ['pkcs11-module/native', 'pkcs11-module/build.mjs', 'pkcs11-module/c-library.mjs']
  for (const part of parts) cpSync(join(native, '../..', part), join(packages, part), { recursive: true })
  return join(packages, 'pkcs11-module')
}

/** The module, or undefined after saying that there is none, or no C compiler. */
export const requireModule = (t: ExecutionContext): string | undefined => {
  ownCompiler = requireProgram(t, process.env['CC'] ?? 'cc')
  if (ownCompiler === undefined) return undefined
  return pkcs11Module() ?? leaveOut(t, 'the module is not built: run npm run build')
}
