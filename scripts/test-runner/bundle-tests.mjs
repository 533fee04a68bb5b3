import { readFileSync, rmSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import { withDirectImports } from '../build/direct-imports.mjs'
import { compiledOf, root, sourcesIn } from '../build/sources.mjs'

/**
 * Bundles compiled tests into dist/tests, one file for each process. ava starts a process for each file, which costs a second of processor
 * time, plus another second to load hundreds of small modules. Source maps let a failure show its line in the TypeScript source.
 */

const OUT = 'dist/tests'

/** Scripts are not bundled, so that a process has one copy of their state. */
const scriptUrl = (name) => pathToFileURL(join(root, 'scripts/test-runner', name)).href

const importOf = (source) => `import('./${compiledOf(source)}')`

const packMember = (owner) => (source) => {
  const name = relative(owner, source).replaceAll(/^test\/|\.test\.ts$/g, '')
  return `{ name: '${name}', source: '${source}', load: () => ${importOf(source)} }`
}

const entryText = ({ name, isPack, members }) =>
  [
    `import { chargeAtExit } from '${scriptUrl('processor-time.mjs')}'`,
    `chargeAtExit('${members.at(-1)}')`,
    isPack
      ? `import { runPack } from 'ava'\nawait runPack([${members.map(packMember(name)).join()}])`
      : `await ${importOf(members[0])}`,
  ].join('\n')

/** Generates the entry file of each process. `ava`: the module that tests get when they import ava. */
const entries = (processes, ava) => ({
  name: 'entries',
  setup: (bundler) => {
    bundler.onResolve({ filter: /^ava$/ }, () => ({ path: ava, external: true }))
    bundler.onResolve({ filter: /^file:/ }, () => ({ external: true }))
    bundler.onResolve({ filter: /^entry:/ }, ({ path }) => ({ path: path.slice('entry:'.length), namespace: 'entry' }))
    bundler.onLoad({ filter: /./, namespace: 'entry' }, ({ path }) => ({
      contents: entryText(processes.find(({ name }) => name === path)),
      resolveDir: root,
    }))
  },
})

/** Tests and sources locate neighbouring files by their own URL, so that URL is preserved. Only child programs run from the bundle. */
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

const common = {
  absWorkingDir: root,
  outdir: OUT,
  bundle: true,
  splitting: true,
  platform: 'node',
  target: 'node20.19',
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

const entryPointOf = ({ name }) => ({ in: `entry:${name}`, out: `${name}.test` })

/** Programs that the tests in test/ start, often many times. */
const childPrograms = () =>
  sourcesIn('test')
    .filter((source) => source.endsWith('-child.ts'))
    .map((source) => ({ in: compiledOf(source), out: compiledOf(source).replace(/\.js$/, '') }))

/** `processes`: as from `processesFor` of scripts/test-runner/test-files.mjs. Resolves to the path of each bundle. */
export const bundleTests = async (processes) => {
  const packs = processes.filter(({ isPack }) => isPack)
  const others = processes.filter(({ isPack }) => !isPack)
  const hasEndToEnd = packs.some(({ name }) => name.startsWith('test'))
  rmSync(join(root, OUT), { recursive: true, force: true })
  await Promise.all([
    build({
      ...common,
      entryPoints: packs.map(entryPointOf),
      external: OUTSIDE,
      plugins: [entries(packs, scriptUrl('ava-in-packs.mjs')), keepAddresses],
    }),
    build({
      ...common,
      entryPoints: [...others.map(entryPointOf), ...(hasEndToEnd ? childPrograms() : [])],
      // ava registers tests only through its own module instance.
      external: [...OUTSIDE, '@fast-check/ava'],
      plugins: [entries(others, 'ava'), keepAddresses],
    }),
  ])
  return processes.map(({ name }) => join(root, OUT, `${name}.test.js`))
}
