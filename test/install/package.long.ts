import { readdirSync } from 'node:fs'
import { readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { filesUnder, read, root } from '../support/repository.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { findTool, hasTools, requireTool } from '../support/tools.ts'
import { installInProject, pack, signs, start, type Tarball } from './installed.ts'

/** Packs hsmlab, installs it in a folder outside the repository, and uses it there. */

/** The programs take up to 4.5 MB with the libraries that a release build leaves, the manual and examples 0.4 MB, and pictures 0.9 MB. */
const BYTES_MAX = 5_900_000

const owner = sharedOwner(test)
let tarball: Tarball
test.before(async () => {
  tarball = await pack(owner)
})

const scenarios = readdirSync(join(root, 'chaos')).filter((name) => name.endsWith('.yaml'))

test('the package contains the files that are needed at run time, and no sources or build leftovers', (t) => {
  const { files, size } = tarball
  t.true(size < BYTES_MAX, `${size} bytes`)
  const needless = files.filter(
    (path) => /\.(map|tsbuildinfo|test\.\w+|ts)$/.test(path) && !/\/types\/|^examples\//.test(path),
  )
  t.deepEqual(needless, [])
  for (const name of scenarios) t.true(files.includes(`chaos/${name}`), name)
  for (const jar of ['cloudhsm-jce.jar', 'hsmlab-junit.jar']) {
    t.is(files.includes(`packages/jce-provider/dist/${jar}`), findTool('cloudhsm-jce.jar') !== undefined, jar)
  }
  const plugin = filesUnder('packages/testing/pytest').filter((path) => path.endsWith('.py'))
  for (const path of ['pyproject.toml', ...plugin]) t.true(files.includes(path), path)
  if (!hasTools(t, 'cc')) return
  const module = `packages/pkcs11-module/dist/ready-made/${process.platform}-${process.arch}/libhsmlab_pkcs11.so`
  t.true(files.includes(module), module)
  const encryption = `packages/platform/adapter-postgres/dist/ready-made/${process.platform}-${process.arch}/libhsmlab_postgres.so`
  t.true(files.includes(encryption), encryption)
})

test("the package contains the manual, the examples, and every user's page that its README links to", (t) => {
  const links = [...read('README.md').matchAll(/\]\((?!https?:)([^)\s#]+)/g)].map(([, link = '']) => link)
  t.true(links.includes('docs/README.md'))
  const expected = [
    ...links.filter((link) => link !== 'CONTRIBUTING.md'),
    'examples/pytest/conftest.py',
    'examples/data-key/hsmlab.yaml',
  ]
  t.deepEqual(
    expected.filter((path) => !tarball.files.includes(path)),
    [],
  )
})

test.serial('after an installation in an empty folder, all four commands work and pkcs11-tool signs', async (t) => {
  const place = await installInProject(t, tarball.path)
  const env = await start(t, place)
  await signs(t, place, env)
  await place.done('npm', 'exec', 'hsmlab', 'status')
  await place.done('cloudhsm-cli', 'cluster', 'hsm-info')
  await place.done('configure-cli', '--help')
  await place.done('configure-pkcs11', '--disable-key-availability-check')
  await place.done('hsmlab', 'replay', '--verify')
  const { text } = await place.done('hsmlab', 'chaos', 'scenarios')
  for (const name of scenarios) t.true(text.includes(name.replace('.yaml', '')), name)
  await place.done('hsmlab', 'down')
  await place.done('hsmlab', 'simulate', '--runs', '2', '--jobs', '2')
})

test.serial('a built-in scenario passes in the installed package', async (t) => {
  const place = await installInProject(t, tarball.path)
  await place.done('hsmlab', 'chaos', 'run', 'az-outage', '--fresh')
})

test.serial('the prebuilt module signs when install scripts are disabled', async (t) => {
  const place = await installInProject(t, '--ignore-scripts', tarball.path)
  const env = await start(t, place)
  // A package that was packed without a C compiler has no prebuilt module.
  if (findTool('cc') !== undefined) t.regex(env['HSMLAB_PKCS11_MODULE'] ?? '', /ready-made/)
  await signs(t, place, env)
  await place.done('hsmlab', 'install-client', '--prefix', 'client')
  await signs(t, place, { ...env, HSMLAB_PKCS11_MODULE: join(place.folder, 'client/lib/libcloudhsm_pkcs11.so') })
  await place.done(join(place.folder, 'client/bin/configure-cli'), '--version')
})

test.serial('hsmlab env falls back to the next PKCS#11 module if the first does not load', async (t) => {
  const place = await installInProject(t, tarball.path)
  const modules = join(place.folder, 'node_modules/hsmlab/packages/pkcs11-module/dist')
  await writeFile(join(modules, 'libhsmlab_pkcs11.so'), 'of another machine')
  await rm(join(modules, 'ready-made'), { recursive: true, force: true })
  await start(t, place, '--empty')
  const { stdout, stderr } = await place.done('hsmlab', 'env')
  if (findTool('p11-kit-client.so') === undefined) t.regex(stderr, /HSMLAB_PKCS11_MODULE is not set: .*apt-get install/)
  else t.regex(stdout.toString(), /^export HSMLAB_PKCS11_MODULE=\S+p11-kit-client\.so$/m)
})

const SUITE = `
const cluster: TestCluster = await startCluster()
const hsm = await cluster.login()
const random: unknown = await hsm.random(32)
const state: string | undefined = (await cluster.status()).clusters[0]?.state
await cluster.stop()
console.log(state, random !== undefined)
`

test.serial("a project imports and requires 'hsmlab/testing', with its types", async (t) => {
  const { folder, done, type } = await installInProject(t, '--ignore-scripts', tarball.path, '@types/node@26.6.13')
  const compiler = join(root, 'node_modules/typescript/bin/tsc')
  await writeFile(
    join(folder, 'suite.mts'),
    `import { startCluster, type TestCluster } from 'hsmlab/testing'\n${SUITE}`,
  )
  const required = `import testing = require('hsmlab/testing')\nconst start: () => Promise<testing.TestCluster> = testing.startCluster\n`
  await writeFile(join(folder, 'suite.cts'), `${required}void start().then(({ stop }) => stop())\n`)
  await writeFile(
    join(folder, 'wrong.mts'),
    "import { startCluster } from 'hsmlab/testing'\nawait startCluster({ capacity: 1 })\n",
  )
  const strict = ['--strict', '--module', 'nodenext', '--target', 'es2022', '--types', 'node']
  await done(process.execPath, compiler, ...strict, 'suite.mts', 'suite.cts')
  const wrong = await type(process.execPath, compiler, ...strict, '--noEmit', 'wrong.mts')
  t.regex(wrong.text, /wrong\.mts.*'number' is not assignable to type 'string'/)
  t.is((await done(process.execPath, 'suite.mjs')).stdout.toString(), 'ACTIVE true\n')
  await done(process.execPath, 'suite.cjs')
  t.regex(await readFile(join(folder, 'suite.cjs'), 'utf8'), /require\("hsmlab\/testing"\)/)
})

test.serial('every example of hsmlab/testing in the manual passes the type check', async (t) => {
  const vitest = requireTool(t, 'vitest')
  if (vitest === undefined) return
  const { folder, done } = await installInProject(t, '--ignore-scripts', tarball.path, '@types/node@26.6.13')
  for (const name of ['ava', '@aws-sdk'])
    await symlink(join(root, 'node_modules', name), join(folder, 'node_modules', name))
  await writeFile(join(folder, 'first.mts'), read('examples/init/hsmlab.test.js'))
  for (const name of ['vitest', '@jest']) await symlink(join(vitest, '../..', name), join(folder, 'node_modules', name))
  const names = ['first.mts']
  const pages = read('docs/testing/README.md') + read('docs/testing/node.md')
  for (const [, code = ''] of pages.matchAll(/^```[jt]s\n(.*?)^```/gms)) {
    const name = code.startsWith('// orders.js')
      ? 'orders.js'
      : `example-${names.length}.${code.includes('require(') ? 'cts' : 'mts'}`
    // The result of `require` has no type in TypeScript.
    await writeFile(join(folder, name), code.replaceAll(/^const (\{.*\}) = require\((.*)\)$/gm, 'import $1 from $2'))
    names.push(name)
  }
  t.is(names.length, 5)
  // The example for ava defines a function in JavaScript, whose parameters have no types.
  const WITH_RETRY = 'example-3.mts'
  const strict = [
    '--strict',
    '--noEmit',
    '--skipLibCheck',
    '--allowJs',
    '--module',
    'nodenext',
    '--target',
    'es2022',
    '--types',
    'node',
  ]
  const tsc = [join(root, 'node_modules/typescript/bin/tsc'), ...strict]
  await done(process.execPath, ...tsc, ...names.filter((name) => name !== WITH_RETRY))
  await done(process.execPath, ...tsc, '--noImplicitAny', 'false', '--useUnknownInCatchVariables', 'false', WITH_RETRY)
})
