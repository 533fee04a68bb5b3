import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, dirname, join } from 'node:path'
import { Script } from 'node:vm'
import { crc32 } from 'node:zlib'
import { type CodeFile, codeFile, type KeptCode } from './code-file.ts'
import { keepTicksFast } from './keep-ticks-fast.ts'

/** A product has started by then, and V8 still has the code that only a start needs. */
const KEEP_AFTER_MILLIS = 5000

type Module = { exports: unknown }
type Body = (module: Module, require: (specifier: string) => unknown, filename: string, folder: string) => void
type Loaded = Readonly<{ module: Module; script: Script; sourceSum: number }>

/** `hsmlab up` and `hsmlab status` run different functions, so each command has a file of its own. */
const useOf = (program: string, [word = '']: ReadonlyArray<string>): string =>
  /^[a-z-]{1,24}$/.test(word) ? `${program}.${word}` : program

const codeOf = ([name, { script, sourceSum }]: readonly [string, Loaded]): KeptCode => ({
  name,
  sourceSum,
  code: script.createCachedData(),
})

/** Writes `file` once, soon or at a good end, if `isLacking` by then. A running product is served between two scripts. */
const keepCode = (file: CodeFile, loaded: ReadonlyMap<string, Loaded>, isLacking: () => boolean): void => {
  const atExit = (status: number): void => {
    if (status === 0 && isLacking()) file.write([...loaded].map(codeOf))
  }
  const soon = async (): Promise<void> => {
    if (isLacking()) {
      const codes: KeptCode[] = []
      for (const each of loaded) codes.push(await new Promise((resolve) => setImmediate(() => resolve(codeOf(each)))))
      file.write(codes)
    }
    process.off('exit', atExit)
  }
  process.once('exit', atExit)
  setTimeout(() => void soon(), KEEP_AFTER_MILLIS).unref()
}

/**
 * Runs a bundled program, and resolves when it has ended. `path` is its CommonJS file. The code that V8 has compiled is
 * kept for the next run, as `module.enableCompileCache` does from Node 22 on, and with the functions that have been called.
 */
export const launch = async (path: string): Promise<void> => {
  const folder = dirname(path)
  const outside = createRequire(path)
  // The names of the other files hold their hashes, so this sum stands for the whole build.
  const buildSum = crc32(readFileSync(path))
  const file = codeFile(`${useOf(basename(path, '.cjs'), process.argv.slice(2))}.${buildSum.toString(16)}`, process.env)
  const loaded = new Map<string, Loaded>()
  let isLacking = false

  const load = (name: string): unknown => {
    const known = loaded.get(name)
    if (known !== undefined) return known.module.exports
    const filename = join(folder, name)
    const source = readFileSync(filename)
    const sourceSum = crc32(source)
    const cachedData = file?.find(name, sourceSum)
    const text = `(function(module,require,__filename,__dirname){${source.toString()}\n})`
    const script = new Script(text, cachedData === undefined ? { filename } : { filename, cachedData })
    isLacking ||= script.cachedDataRejected !== false
    const module: Module = { exports: {} }
    const body = script.runInThisContext() as Body
    body(module, require, filename, folder)
    loaded.set(name, { module, script, sourceSum })
    return module.exports
  }
  const require = (specifier: string): unknown =>
    specifier.startsWith('./') ? load(specifier.slice(2)) : outside(specifier)

  keepTicksFast()
  if (file !== undefined) keepCode(file, loaded, () => isLacking)
  await load(basename(path))
}
