import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import { withDirectImports } from './direct-imports.mjs'

/**
 * Bundles the compiled tests of `npm test` into dist/tests. ava starts a process for each file, which costs a second of processor time,
 * plus another second to load hundreds of small modules. So the unit tests of each package are bundled into one file, called a pack. The
 * `.int` and `.sim` tests, and those in test/, each keep their own process and share their imported code. Source maps let a failure show
 * its line in the TypeScript source.
 *
 * Usage: node scripts/bundle-tests.mjs [packages/NAME]
 */

const root = dirname(dirname(fileURLToPath(import.meta.url)))
const OUT = 'dist/tests'
const [onlyPackage] = process.argv.slice(2)

/** The compiler does not delete compiled tests whose source was removed. */
const hasSource = (path) => existsSync(join(root, path.replace('dist/', '').replace(/js$/, 'ts')))

const filesIn = (folder, ending) =>
  readdirSync(join(root, folder), { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile() && entry.name.endsWith(ending))
    .map((entry) => relative(root, join(entry.parentPath, entry.name)))
    .filter(hasSource)

const tests = ['packages', 'services']
  .flatMap((group) => readdirSync(join(root, group)).map((name) => join(group, name, 'dist/test')))
  .filter((folder) => existsSync(join(root, folder)))
  .concat('test/dist')
  .filter((folder) => onlyPackage === undefined || folder === join(onlyPackage, 'dist/test'))
  .flatMap((folder) => filesIn(folder, '.test.js'))

/** Programs that the tests in test/ start, often many times. */
const children = onlyPackage === undefined ? filesIn('test/dist', '-child.js') : []

const isAlone = (path) => path.startsWith('test/') || /\.(int|sim)\.test\.js$/.test(path)
const packageOf = (path) => path.slice(0, path.indexOf('/dist/'))

/** `packages/aws-kms/all.test.js` imports the package's tests, with scripts/ava-in-packs.mjs in place of ava. */
const packing = {
  name: 'packing',
  setup: (bundler) => {
    const standIn = join(root, 'scripts/ava-in-packs.mjs')
    bundler.onResolve({ filter: /^ava$/ }, () => ({ path: standIn }))
    bundler.onResolve({ filter: /^real-ava$/ }, () => ({ path: 'ava', external: true }))
    bundler.onResolve({ filter: /^pack:/ }, ({ path }) => ({ path: path.slice('pack:'.length), namespace: 'pack' }))
    bundler.onLoad({ filter: /./, namespace: 'pack' }, ({ path: folder }) => {
      const files = tests
        .filter((path) => !isAlone(path) && packageOf(path) === folder)
        .map((path) => `['${/\/dist\/test\/(.*)\.test\.js$/.exec(path)[1]}', () => import('./${path}')]`)
      return { contents: `import { runPack } from 'ava'\nawait runPack([${files.join()}])`, resolveDir: root }
    })
  },
}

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
          "-child.js', import.meta.url",
          `-child.js', ${path.includes('/test/dist/') ? bundled : 'import.meta.url'}`,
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

const packs = new Set(tests.filter((path) => !isAlone(path)).map(packageOf))

rmSync(join(root, OUT), { recursive: true, force: true })
await Promise.all([
  build({
    ...common,
    entryPoints: [...tests.filter(isAlone), ...children],
    outbase: '.',
    // ava registers tests only through its own module instance.
    external: [...OUTSIDE, 'ava', '@fast-check/ava'],
    plugins: [keepAddresses],
  }),
  build({
    ...common,
    entryPoints: [...packs].map((folder) => ({ in: `pack:${folder}`, out: `${folder}/all.test` })),
    external: OUTSIDE,
    plugins: [packing, keepAddresses],
  }),
])
