import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { filesUnder, read, root } from '../support/repository.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { findTool, hasTools } from '../support/tools.ts'
import { installInProject, pack, signs, start, type Tarball } from './installed.ts'

/** Packs hsmlab, installs it in a folder outside the repository, and uses it there. */

/** The programs take up to 3.6 MB with the libraries that a release build leaves, the manual and examples 0.4 MB, and pictures 0.9 MB. */
const BYTES_MAX = 4_900_000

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
  const encryption = `packages/adapter-postgres/dist/ready-made/${process.platform}-${process.arch}/libhsmlab_postgres.so`
  t.true(files.includes(encryption), encryption)
})

test('the package contains the manual, the examples, and every file that its README links to', (t) => {
  const links = [...read('README.md').matchAll(/\]\((?!https?:)([^)\s#]+)/g)].map(([, link = '']) => link)
  t.true(links.includes('docs/README.md'))
  const expected = [...links, 'examples/pytest/conftest.py', 'examples/data-key/hsmlab.yaml']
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
