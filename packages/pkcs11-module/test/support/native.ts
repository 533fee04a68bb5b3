import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { findAbove } from '@hsmlab/adapter-node/local'
import { execute, leaveOut, ownProgram, type Program, requireProgram } from '@hsmlab/ports/programs'
import { pkcs11Module } from '../../src/index.ts'

/** The package's folder with the sources in C. */
export const native = dirname(findAbove(import.meta.url, 'native/text.c'))
export const testNative = join(native, '../test/native')

/** Creates a folder for the compiled test programs. */
export const makeFolder = (t: ExecutionContext): string => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-module-'))
  t.teardown(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

const folder = mkdtempSync(join(tmpdir(), 'hsmlab-module-'))
process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
const compiled = new Map<string, Promise<Program>>()

/** Compiles once per test file. It is asynchronous, so that it does not block the server in this process. */
export const compileWith = (compiler: Program, name: string, ...options: ReadonlyArray<string>): Promise<Program> => {
  const how = [compiler, name, ...options].join(' ')
  const program = ownProgram(join(folder, `${compiled.size}-${name}`))
  const run = async (): Promise<Program> => {
    const args = ['-std=c11', '-Wall', '-Wextra', '-Werror', '-g', '-pthread', '-o', program]
    await execute(compiler, [...args, ...options])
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

/** Compiles `test/native/<name>.c`. Rejects with the compiler's output. */
export const compile = (name: string, ...options: ReadonlyArray<string>): Promise<Program> =>
  cc(name, join(testNative, `${name}.c`), ...options)

/** Like `compile`, with a compiler for another libc or processor. */
export const compileFor = (compiler: Program, name: string): Promise<Program> =>
  compileWith(compiler, `${name}-${basename(compiler)}`, join(testNative, `${name}.c`), '-ldl')

/** The module's sources. */
export const sources = ['', 'system/posix'].flatMap((part) =>
  readdirSync(join(native, part))
    .filter((name) => name.endsWith('.c'))
    .map((name) => join(native, part, name)),
)

/** The sources that the engine and the provider share, except the libcrypto lookup. */
export const keySources = readdirSync(join(native, 'keys'), { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.c') && basename(name) !== 'library.c')
  .map((name) => join(native, 'keys', name))

/** Compiles the module with these definitions. */
export const compileModule = (...definitions: ReadonlyArray<string>): Promise<string> =>
  cc('module.so', '-fPIC', '-shared', ...definitions, ...sources)

/** Copies the module's sources and build files, as in an installed package, to a new folder. */
export const copySources = (): string => {
  const packages = mkdtempSync(join(folder, 'packages-'))
  const parts = ['pkcs11-module/native', 'pkcs11-module/build.mjs', 'pkcs11-module/c-library.mjs']
  for (const part of parts) cpSync(join(native, '../..', part), join(packages, part), { recursive: true })
  return join(packages, 'pkcs11-module')
}

/** Returns the module. If it or the C compiler is missing, reports that and returns undefined. */
export const requireModule = (t: ExecutionContext): string | undefined => {
  ownCompiler = requireProgram(t, process.env['CC'] ?? 'cc')
  if (ownCompiler === undefined) return undefined
  return pkcs11Module() ?? leaveOut(t, 'the module is not built: run npm run build')
}
