import { mkdirSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { compiledOf, root } from './sources.mjs'

/** Strips the types from TypeScript files. `npm run check` checks them (docs/decisions/0019-the-build-does-not-use-turbo.md). */

const RELATIVE_IMPORT = /((?:\bfrom |^import |\bimport\(\s*)"\.[^"]*)\.tsx?"/gm

const statOf = (path) => statSync(join(root, path), { throwIfNoEntry: false })
const settingsMillis = Math.max(statOf('scripts/build/compile.mjs').ctimeMs, statOf('package-lock.json').ctimeMs)

/** An output gets the change time of its source, so an edit during the build leaves it stale. */
const staleOutputsOf = (source) => {
  const millis = Math.round(Math.max(statOf(source)?.ctimeMs ?? 0, settingsMillis))
  const output = compiledOf(source)
  return Math.round(statOf(output)?.mtimeMs) === millis ? [] : [{ source, output, time: new Date(millis) }]
}

/** For `catch`. esbuild has printed its own errors, and a stack trace would hide them. */
export const exitAfterErrors = (error) => {
  if (error.errors === undefined) throw error
  process.exit(1)
}

/** Compiles those of `paths` that are TypeScript and have changed. Rejects after esbuild has printed its errors. */
export const compile = async (paths) => {
  const stale = paths.filter((path) => /\.tsx?$/.test(path)).flatMap(staleOutputsOf)
  if (stale.length === 0) return
  const { build } = await import('esbuild')
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: stale.map(({ source, output }) => ({ in: source, out: output.replace(/\.js$/, '') })),
    outdir: '.',
    target: 'node26',
    sourcemap: true,
    sourcesContent: false,
    write: false,
  })
  for (const { path, text } of outputFiles) {
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text.replaceAll(RELATIVE_IMPORT, '$1.js"'))
  }
  for (const { output, time } of stale) utimesSync(join(root, output), time, time)
}
