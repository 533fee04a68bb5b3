// @ts-check
/** @import { Job } from './types.d.ts' */
import { readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import { compile, exitAfterErrors } from '../build/compile.mjs'
import { withDirectImports } from '../build/direct-imports.mjs'
import { compiledOf, root } from '../build/sources.mjs'
import { SOURCES } from './test-files.mjs'

/**
 * Usage: bundle-tests.mjs FOLDER. Compiles the tests, and writes a bundle for each job in FOLDER/jobs.json. Without it, each process needs
 * a second to load hundreds of small modules. Source maps let a failure show its line in the TypeScript source.
 */

const OUT = String(process.argv[2])
const jobs = /** @type {Job[]} */ (JSON.parse(readFileSync(join(root, OUT, 'jobs.json'), 'utf8')))

/** @param {Job} job */
const entryText = ({ isPack, files }) => {
  const loaders = files.map(({ source }) => `['${source}', () => import('./${compiledOf(source)}')]`)
  return isPack
    ? `import { runPack } from 'ava'\nawait runPack([${loaders.join()}])`
    : `await import('./${compiledOf(files[0].source)}')`
}

/** Generates the entry file of each job. `ava` is the module that tests get for ava. @type {(ava: string) => import('esbuild').Plugin} */
const entries = (ava) => ({
  name: 'entries',
  setup: (bundler) => {
    bundler.onResolve({ filter: /^ava$/ }, () => ({ path: ava, external: true }))
    bundler.onResolve({ filter: /^entry:/ }, ({ path }) => ({ path: path.slice('entry:'.length), namespace: 'entry' }))
    bundler.onLoad({ filter: /./, namespace: 'entry' }, ({ path }) => {
      const job = jobs.find(({ name }) => name === path)
      return job && { contents: entryText(job), resolveDir: root }
    })
  },
})

/**
 * Tests and sources locate neighbouring files by their own URL, so that URL is preserved. Only child programs run from the bundle.
 * @type {import('esbuild').Plugin}
 */
const keepAddresses = {
  name: 'keep-addresses',
  setup: (bundler) =>
    bundler.onLoad({ filter: /\/dist\/.*\.js$/ }, ({ path }) => {
      if (path.includes('/node_modules/')) return undefined
      const text = withDirectImports(readFileSync(path, 'utf8'), path)
      const bundled = JSON.stringify(pathToFileURL(join(root, OUT, relative(root, path))).href)
      const contents = text
        .replaceAll(
          '-child.js", import.meta.url',
          `-child.js", ${path.includes('/test/dist/') ? bundled : 'import.meta.url'}`,
        )
        .replaceAll('import.meta.url', JSON.stringify(pathToFileURL(path).href))
        .replaceAll('import.meta.dirname', JSON.stringify(dirname(path)))
      return { contents, loader: 'js' }
    }),
}

/** @type {import('esbuild').BuildOptions} */
const common = {
  absWorkingDir: root,
  outdir: OUT,
  bundle: true,
  splitting: true,
  platform: 'node',
  target: 'node26',
  format: 'esm',
  logLevel: 'warning',
  sourcemap: true,
  sourcesContent: false,
  mainFields: ['module', 'main'],
  alias: { 'fp-ts/lib': 'fp-ts/es6' },
  banner: {
    js: "import { createRequire as requireOf } from 'node:module'\nconst require = requireOf(import.meta.url)",
  },
}

/** These packages are native, or read their own files. */
const OUTSIDE = ['fast-check', 'classic-level', 'playwright-core', 'axe-core', 'typescript', 'esbuild']

/** @param {boolean} isPack */
const entryPointsOf = (isPack) =>
  jobs.filter((job) => job.isPack === isPack).map(({ name }) => ({ in: `entry:${name}`, out: `${name}.test` }))

/** Programs that the tests in test/ start, often many times. */
const children = SOURCES.filter(
  (source) => /^test\/.*-child\.ts$/.test(source) && jobs.some(({ name }) => name.startsWith('test')),
).map((source) => ({ in: compiledOf(source), out: compiledOf(source).replace(/\.js$/, '') }))

await compile(SOURCES).catch(exitAfterErrors)
const inPacks = entries(import.meta.resolve('./ava-in-packs.mjs'))
await Promise.all([
  build({ ...common, entryPoints: entryPointsOf(true), external: OUTSIDE, plugins: [inPacks, keepAddresses] }),
  build({
    ...common,
    entryPoints: [...entryPointsOf(false), ...children],
    // ava registers tests only through its own module instance.
    external: [...OUTSIDE, '@fast-check/ava'],
    plugins: [entries('ava'), keepAddresses],
  }),
]).catch(exitAfterErrors)
