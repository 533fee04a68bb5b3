import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'

/**
 * Bundles the programs, after the compiler: the commands of packages/cli, each service, and the cluster of
 * packages/testing. Node resolves and compiles some six hundred small modules for one start otherwise, which takes as long
 * as everything that the start is for. All of them share their code in one folder. A program `NAME.cjs` is started by a
 * file that leads there through `launch.cjs`. Nothing is packed again while its sources are unchanged.
 */

const root = dirname(dirname(fileURLToPath(import.meta.url)))
const BUNDLE = 'packages/cli/dist/bundle'
const RECORD = join(root, 'packages/cli/dist/bundled-from.json')
const LAUNCH = join(BUNDLE, 'launch.cjs')
const TESTING = 'packages/testing/dist/src/index.js'

/** What the commands of `hsmlab install-client` consist of: it copies these files. */
const CLIENT_COMMANDS = [
  'cloudhsm-cli',
  'configure-cli',
  'configure-pkcs11',
  'configure-jce',
  'configure-dyn',
  'configure-openssl-provider',
]
const CLIENT_FILES = join(BUNDLE, 'client-files.json')

const COMMANDS = ['hsmlab', ...CLIENT_COMMANDS]
const services = readdirSync(join(root, 'services'))

const STARTED_BY_PRODUCT = {
  'simulation-worker': 'packages/cli/dist/src/hsmlab/simulation-worker.js',
  'heavy-worker': 'packages/adapter-node/dist/src/openssl/heavy-worker.js',
  'checksum-worker': 'packages/adapter-node/dist/src/files/checksum-worker.js',
  'cluster-process': 'packages/testing/dist/src/cluster-process.js',
}

/** Names in the shared folder, and what they are packed from. */
const entryPoints = {
  ...Object.fromEntries(COMMANDS.map((command) => [command, `packages/cli/dist/src/${command}.js`])),
  ...Object.fromEntries(services.map((service) => [service, `services/${service}/dist/src/main.js`])),
  ...STARTED_BY_PRODUCT,
}

/** Files that others know, and what they lead to. */
const leads = {
  ...Object.fromEntries(Object.keys(STARTED_BY_PRODUCT).map((name) => [join(BUNDLE, `${name}.js`), name])),
  'packages/testing/dist/bundle/cluster-process.js': 'cluster-process',
  ...Object.fromEntries(services.map((service) => [`services/${service}/dist/bundle/main.js`, service])),
}

const common = {
  absWorkingDir: root,
  bundle: true,
  platform: 'node',
  target: 'node20.19',
  logLevel: 'warning',
  metafile: true,
  // A fifth of the package would be blanks. Names stay, so that errors can be read.
  minifyWhitespace: true,
}

/** The native part of classic-level is found by the path of one file. That file stays outside. */
const nativeOutside = {
  name: 'native-outside',
  setup: (bundler) =>
    bundler.onResolve({ filter: /^\.\/binding$/ }, ({ importer }) =>
      importer.includes('/classic-level/') ? { path: 'classic-level/binding.js', external: true } : undefined,
    ),
}

/** The models of AWS's services are 600 KB of data. V8 reads JSON several times as fast as the same object in code. */
const modelsAsJson = {
  name: 'models-as-json',
  setup: (bundler) =>
    bundler.onLoad({ filter: /\/model\.js$/ }, async ({ path }) => {
      if (!readFileSync(path, 'utf8').startsWith('export const MODEL = {')) return undefined
      const lines = Object.entries(await import(path)).map(
        ([name, data]) => `export const ${name} = JSON.parse(${JSON.stringify(JSON.stringify(data))})`,
      )
      return { contents: lines.join('\n') }
    }),
}

/** Other files of the bundle would not see a later value of such an export. */
const refuseChangingExports = ({ inputs }) => {
  const found = Object.keys(inputs).find((path) => /^export let /m.test(readFileSync(join(root, path), 'latin1')))
  if (found !== undefined) throw new Error(`${found} has \`export let\`, which scripts/as-commonjs.mjs cannot keep.`)
}

const bundlePrograms = async (build) => {
  const { asCommonJs } = await import('./as-commonjs.mjs')
  const { directImports } = await import('./direct-imports.mjs')
  const built = await build({
    ...common,
    entryPoints,
    outdir: BUNDLE,
    outExtension: { '.js': '.cjs' },
    write: false,
    plugins: [nativeOutside, modelsAsJson, directImports],
    splitting: true,
    format: 'esm',
    // What libraries have as ES modules too is linked, not wrapped: a third of the time that loading takes.
    mainFields: ['module', 'main'],
    alias: { 'fp-ts/lib': 'fp-ts/es6' },
  })
  refuseChangingExports(built.metafile)
  mkdirSync(join(root, BUNDLE), { recursive: true })
  for (const { path, text } of built.outputFiles) {
    writeFileSync(path, asCommonJs(text, basename(path, '.cjs') in entryPoints))
  }
  return built
}

const bundleLaunch = (build) =>
  build({ ...common, entryPoints: ['packages/cli/dist/src/launch/launch.js'], outfile: LAUNCH, format: 'cjs' })

/** `hsmlab/testing`, for `import` and for runners that load packages by `require`. */
const bundleTesting = (build) => [
  build({ ...common, entryPoints: [TESTING], outfile: join(BUNDLE, 'testing.js'), format: 'esm' }),
  build({
    ...common,
    entryPoints: [TESTING],
    outfile: 'packages/testing/dist/bundle/index.cjs',
    format: 'cjs',
    define: { 'import.meta.url': 'hereUrl' },
    banner: { js: "const hereUrl = require('node:url').pathToFileURL(__filename).href" },
  }),
]

const CONSOLE = 'packages/console/src'
const CONSOLE_FILES = join(BUNDLE, 'console')
const CONSOLE_PAGE = join(CONSOLE, 'index.html')

/** Options of whatever browsers load. */
export const forBrowsers = {
  ...common,
  platform: 'browser',
  target: 'es2022',
  format: 'esm',
  minify: true,
  mainFields: ['module', 'main'],
  alias: { 'fp-ts/lib': 'fp-ts/es6' },
}

/** The page of the console. Browsers load it from the product itself. */
const bundleConsole = (build) =>
  build({
    ...forBrowsers,
    entryPoints: [join(CONSOLE, 'main.tsx'), join(CONSOLE, 'history/worker.ts'), join(CONSOLE, 'main.css')],
    entryNames: '[name]',
    outdir: CONSOLE_FILES,
  })

const writeLead = ([file, name]) => {
  const to = (path) => `'./${relative(dirname(file), path)}'`
  const lines = [
    "const require = process.getBuiltinModule('node:module').createRequire(import.meta.url)",
    `await require(${to(LAUNCH)}).launch(require.resolve(${to(join(BUNDLE, `${name}.cjs`))}))`,
  ]
  mkdirSync(dirname(join(root, file)), { recursive: true })
  writeFileSync(join(root, file), `${lines.join('\n')}\n`)
}

const writeClientFiles = ({ outputs }) => {
  const found = new Set(CLIENT_COMMANDS.map((command) => join(BUNDLE, `${command}.cjs`)))
  for (const path of found) {
    for (const { path: imported, external } of outputs[path].imports) if (!external) found.add(imported)
  }
  writeFileSync(join(root, CLIENT_FILES), JSON.stringify([LAUNCH, ...found].map((path) => relative(BUNDLE, path))))
}

/** When a file was written, and its length: a compiler that has nothing to say leaves both alone. */
const stateOf = (path) => {
  const { mtimeMs, size } = statSync(join(root, path))
  return `${mtimeMs} ${size}`
}

const isFresh = () => {
  if (!existsSync(RECORD)) return false
  try {
    const { inputs, outputs } = JSON.parse(readFileSync(RECORD, 'utf8'))
    return (
      outputs.every((path) => existsSync(join(root, path))) &&
      Object.entries(inputs).every(([path, state]) => stateOf(path) === state)
    )
  } catch {
    // A file is gone, or the record was cut short.
    return false
  }
}

/** Packs what has changed; `say` hears of it before. */
export const bundle = async (say) => {
  if (isFresh()) return
  say()
  const { build } = await import('esbuild')
  rmSync(RECORD, { force: true })
  for (const file of [join(BUNDLE, 'x'), ...Object.keys(leads)]) {
    rmSync(join(root, dirname(file)), { recursive: true, force: true })
  }
  const built = await Promise.all([
    bundlePrograms(build),
    bundleLaunch(build),
    ...bundleTesting(build),
    bundleConsole(build),
  ])
  copyFileSync(join(root, CONSOLE_PAGE), join(root, CONSOLE_FILES, 'index.html'))
  Object.entries(leads).forEach(writeLead)
  writeClientFiles(built[0].metafile)
  const files = (kind) => built.flatMap(({ metafile }) => Object.keys(metafile[kind]))
  // The exports of packages and the installed releases also change the bundles.
  const manifests = ['packages', 'services'].flatMap((folder) =>
    readdirSync(join(root, folder)).map((name) => join(folder, name, 'package.json')),
  )
  const scripts = ['bundle', 'as-commonjs', 'direct-imports'].map((name) => `scripts/${name}.mjs`)
  const others = [...manifests, CONSOLE_PAGE, 'package-lock.json', ...scripts]
  const inputs = [...files('inputs'), ...others].filter((path) => existsSync(join(root, path)))
  writeFileSync(
    RECORD,
    JSON.stringify({
      inputs: Object.fromEntries(inputs.map((path) => [path, stateOf(path)])),
      outputs: [...files('outputs'), ...Object.keys(leads), CLIENT_FILES],
    }),
  )
}
