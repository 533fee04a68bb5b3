import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { cp, mkdir } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import test from 'ava'
import { NODE, SH } from '@hsmlab/ports/programs'
import { finding } from '../support/findings.ts'
import { read, root } from '../support/repository.ts'
import { type CommandResult, run } from '../support/run.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { hasTools, inTrixie, optionalTool, requireTool } from '../support/tools.ts'
import { installGlobally, installInProject, makeFolder } from './installed.ts'
import { PASSED, pathWith, requireRelease, TOUR, tourOnLinux } from './release-setup.ts'

/** Installs the output of `npm run release` on Linux. test/windows/installation.long.ts does so under Wine. */

/** Includes 0.9 MB for the pictures of the manual. */
const BYTES_MAX = 6_900_000

const owner = sharedOwner(test)

test('a release has its checksum, the libraries for all systems, and a manual whose links work', async (t) => {
  const release = await requireRelease(t, owner)
  if (release === undefined) return
  const { tarball, checksumFile, bytes } = release
  t.true(bytes < BYTES_MAX, `${bytes} bytes`)
  const digest = createHash('sha256').update(readFileSync(tarball)).digest('hex')
  t.is(readFileSync(checksumFile, 'utf8'), `${digest}  ${basename(tarball)}\n`)

  const { folder, done } = await installInProject(t, tarball)
  const home = join(folder, 'node_modules/hsmlab')
  const files = readdirSync(home, { recursive: true, encoding: 'utf8' })
  const onLinux = ['cloudhsm_openssl_engine', 'cloudhsm_openssl_provider', 'hsmlab_pkcs11', 'hsmlab_postgres']
  t.deepEqual(files.flatMap((path) => /\/ready-made\/(.+\/.+)/.exec(path)?.[1] ?? []).toSorted(), [
    'darwin-arm64/libhsmlab_pkcs11.dylib',
    'darwin-x64/libhsmlab_pkcs11.dylib',
    ...['linux-arm64', 'linux-x64'].flatMap((target) => onLinux.map((name) => `${target}/lib${name}.so`)),
    'win32-x64/cloudhsm_ksp.dll',
    'win32-x64/hsmlab_pkcs11.dll',
    'win32-x64/set_cloudhsm_credentials.exe',
  ])
  const links = files
    .filter((path) => path.endsWith('.md'))
    .flatMap((page) => {
      const prose = readFileSync(join(home, page), 'utf8').replaceAll(/^```.*?^```$/gms, '')
      return [...prose.matchAll(/\]\((?!https?:)([^)\s#]+)/g)].map(([, link = '']) => join(dirname(page), link))
    })
  t.true(links.includes('docs/start/README.md'))
  t.deepEqual(
    links.filter((path) => !existsSync(join(home, path))),
    [],
  )

  await done('hsmlab', 'install-client', '--prefix', 'client')
  t.true(existsSync(join(folder, 'client/java/cloudhsm-jce-5.18.1.jar')))
  const suite =
    "const c = await (await import('hsmlab/testing')).startCluster(); console.log((await c.status()).clusters[0].state); await c.stop()"
  t.is((await done(NODE, '--input-type=module', '--eval', suite)).stdout.toString(), 'ACTIVE\n')
})

test('the commands of the start page check and install a release', async (t) => {
  const release = await requireRelease(t, owner)
  if (release === undefined) return
  const cwd = await makeFolder(t)
  await cp(dirname(release.tarball), cwd, { recursive: true })
  const [, commands = 'false'] = /^```sh\n(.*?)^```/ms.exec(read('docs/start/installation.md')) ?? []
  const { status, text } = await run(SH, ['-ec', `npm init --yes\n${commands}node_modules/.bin/hsmlab --version`], {
    cwd,
  })
  t.is(status, 0, text)
})

test('a release can be installed globally', async (t) => {
  const release = await requireRelease(t, owner)
  if (release === undefined) return
  const { done } = await installGlobally(t, release.tarball)
  t.regex((await done('hsmlab', 'run', '--', 'hsmlab', 'status')).text, /ACTIVE/)
})

test("a release installs without a compiler, the registry or warnings, and the README's tour works", async (t) => {
  const release = await requireRelease(t, owner)
  if (release === undefined || !hasTools(t, 'pkcs11-tool', 'openssl')) return
  const text = await tourOnLinux(t, await pathWith(t, 'pkcs11-tool', 'openssl'), release.tarball)
  t.notRegex(text, /npm warn/)
  finding(t, `a release of ${release.bytes} bytes is ${/installed in .*/.exec(text)?.[0]}`)
})

test('the archive for Linux passes the tour in a Debian without Node or a compiler', async (t) => {
  const release = await requireRelease(t, owner)
  const debian = optionalTool(t, 'root') && requireTool(t, 'trixie')
  if (release === undefined || debian === undefined) return
  const folder = await makeFolder(t)
  await cp(dirname(release.archive), folder, { recursive: true })
  await cp(TOUR, join(folder, 'tour.mjs'))
  const [, commands = 'false'] =
    /^## Without Node$.*?^```sh\n(.*?)^```/ms.exec(read('docs/start/installation.md')) ?? []
  const script = `cd /mnt
    for name in node npm cc; do if command -v $name; then exit 1; fi; done
    (${commands.replaceAll('x64', process.arch)}
      hsmlab install-client --prefix client --with-node && hsmlab run -- client/bin/cloudhsm-cli user list)
    (cd hsmlab-*/ && ls pyproject.toml packages/testing/pytest/*/plugin.py packages/jce-provider/dist/hsmlab-junit.jar)
    hsmlab-*/runtime/bin/node tour.mjs ${basename(release.archive)}`
  const env = { PATH: '/usr/sbin:/usr/bin', HOME: '/mnt', TMPDIR: '/mnt' }
  const { status, text } = await run(...inTrixie(debian, folder, ['sh', '-ec', script]), { env, millisMax: 900_000 })
  t.is(status, 0, text)
  t.notRegex(text, /built without/)
  t.regex(text, PASSED)
})

test("building a release fails with the compiler's name if a compiler is missing", async (t) => {
  if (requireTool(t, 'cloudhsm-jce.jar') === undefined) return
  const copy = await makeFolder(t)
  const take = (path: string): Promise<void> =>
    cp(join(root, path), join(copy, path), { recursive: true, filter: (from) => !from.endsWith('/dist') })
  for (const path of ['package.json', 'scripts', 'packages/pkcs11-module', 'packages/jce-provider']) await take(path)
  await mkdir(join(copy, 'node_modules/typescript'), { recursive: true })
  const env = { PATH: await pathWith(t) }
  const release = (): Promise<CommandResult> => run(NODE, ['scripts/release/release.mjs'], { cwd: copy, env })

  const withoutJdk = await release()
  t.regex(withoutJdk.stderr, /there is no release, because javac is missing/)
  await take('packages/jce-provider/dist/cloudhsm-jce.jar')
  await take('packages/jce-provider/dist/cloudhsm-jce.built-from')
  const withoutC = await release()
  t.regex(withoutC.stderr, /for darwin-arm64 is not built: .*zig/)
  t.regex(withoutC.stderr, /for win32-x64 is not built: .*mingw/)
  t.deepEqual([withoutJdk.status, withoutC.status], [1, 1])
  t.deepEqual(readdirSync(join(copy, 'dist/release')), [])
})
