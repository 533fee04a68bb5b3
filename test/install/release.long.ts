import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs'
import { copyFile, cp, mkdir, symlink, writeFile } from 'node:fs/promises'
import { basename, delimiter, dirname, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { NODE, NPM } from '@hsmlab/ports/programs'
import { closeWine } from '@hsmlab/ports/wine'
import { finding } from '../support/findings.ts'
import { root } from '../support/repository.ts'
import { type CommandResult, run } from '../support/run.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { findTool, hasTools, optionalTool, requireTool, type ToolName, toolOf } from '../support/tools.ts'
import { onWindows } from '../support/windows.ts'
import { installGlobally, installInProject, makeFolder } from './installed.ts'

/** Installs the output of `npm run release` on each system that can run or be emulated on this machine. */

/** Includes 0.9 MB for the pictures of the manual. */
const BYTES_MAX = 5_600_000
const TOUR = join(root, 'scripts/release/tour.mjs')
const PASSED = /^tour: all steps have passed$/m

type Release = Readonly<{ tarball: string; checksumFile: string; bytes: number }>

const owner = sharedOwner(test)
test.after.always(closeWine)

let made: Promise<Release> | undefined

const make = async (zig: string): Promise<Release> => {
  const env = { ...process.env, PATH: [process.env['PATH'], dirname(zig)].join(delimiter) }
  const args = ['run', '--silent', 'release', '--', '--json', '--out', await makeFolder(owner)]
  const { status, stdout, text } = await run(NPM, args, { cwd: root, env, millisMax: 1_800_000 })
  if (status !== 0) throw new Error(text)
  return JSON.parse(stdout.toString()) as Release
}

const requireRelease = async (t: ExecutionContext): Promise<Release | undefined> => {
  const zig = optionalTool(t, 'zig')
  if (zig === undefined || !hasTools(t, 'cc', 'x86_64-w64-mingw32-gcc', 'javac', 'git')) return undefined
  return (made ??= make(zig))
}

/** The folder in which npm is installed. */
const npmFolder = (): string => dirname(dirname(realpathSync(findTool('npm') ?? '')))

/** Returns a PATH with Node, npm, a shell and these tools, but no compiler. */
const pathWith = async (t: ExecutionContext, ...tools: ReadonlyArray<ToolName>): Promise<string> => {
  const folder = await makeFolder(t)
  for (const path of [process.execPath, '/bin/sh', ...['npm' as const, ...tools].map((name) => findTool(name) ?? '')]) {
    await symlink(path, join(folder, basename(path)))
  }
  return folder
}

test('a release has its checksum, the libraries for all systems, and a manual whose links work', async (t) => {
  const release = await requireRelease(t)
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
  t.true(links.includes('docs/start/install.md'))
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

test('a release can be installed globally', async (t) => {
  const release = await requireRelease(t)
  if (release === undefined) return
  const { done } = await installGlobally(t, release.tarball)
  t.regex((await done('hsmlab', 'run', '--', 'hsmlab', 'status')).text, /ACTIVE/)
})

const tourOnLinux = async (t: ExecutionContext, PATH: string, ...args: ReadonlyArray<string>): Promise<string> => {
  // The new home folder has no npm cache.
  const env = { PATH, HOME: await makeFolder(t) }
  const { status, text } = await run(NODE, [TOUR, ...args], { env, millisMax: 900_000 })
  t.is(status, 0, text)
  t.regex(text, PASSED)
  return text
}

test("a release installs without a compiler, the registry or warnings, and the README's tour works", async (t) => {
  const release = await requireRelease(t)
  if (release === undefined || !hasTools(t, 'pkcs11-tool', 'openssl')) return
  const text = await tourOnLinux(t, await pathWith(t, 'pkcs11-tool', 'openssl'), release.tarball)
  t.notRegex(text, /npm warn/)
  finding(t, `a release of ${release.bytes} bytes is ${/installed in .*/.exec(text)?.[0]}`)
})

test('the tour works in PowerShell', async (t) => {
  const release = await requireRelease(t)
  const pwsh = optionalTool(t, 'pwsh')
  if (release === undefined || pwsh === undefined || !hasTools(t, 'pkcs11-tool', 'openssl')) return
  const path = [await pathWith(t), dirname(pwsh), process.env['PATH']].join(delimiter)
  await tourOnLinux(t, path, release.tarball, '--shell', 'pwsh')
})

test("npm for Windows installs a release, and the tour works in cmd with npm's batch files", async (t) => {
  const release = await requireRelease(t)
  const jdk = optionalTool(t, 'JDK for Windows')
  const windows = await onWindows(t)
  if (release === undefined || jdk === undefined || windows === undefined) return
  const { wine } = windows
  // Uses the layout of Node's Windows installer.
  const node = join(wine.driveC, 'Program Files/nodejs')
  await cp(npmFolder(), join(node, 'node_modules/npm'), { recursive: true })
  await copyFile(join(npmFolder(), 'bin/npm.cmd'), join(node, 'npm.cmd'))
  await copyFile(toolOf(t, 'Node for Windows'), join(node, 'node.exe'))
  // npm's batch files jump to a missing label to suppress the Ctrl-C prompt. Wine 8's cmd exits at that jump.
  const shims = join(node, 'node_modules/npm/node_modules/cmd-shim/lib/index.js')
  await writeFile(shims, readFileSync(shims, 'utf8').replace(/endLocal & goto .* %COMSPEC% & /, ''))
  const env = { WINEPATH: [node, jdk].map(wine.path).join(';') }
  const args = [wine.path(TOUR), wine.path(release.tarball), '--signer', 'keytool']
  const { status, text } = await wine.start(join(node, 'node.exe'), args, { env }).ended
  t.is(status, 0, text)
  t.regex(text, PASSED)
  finding(t, `under Wine a release is ${/installed in .*/.exec(text)?.[0]}`)
})

test("building a release fails with the compiler's name if a compiler is missing", async (t) => {
  if (requireTool(t, 'cloudhsm-jce.jar') === undefined) return
  const copy = await makeFolder(t)
  const take = (path: string): Promise<void> =>
    cp(join(root, path), join(copy, path), { recursive: true, filter: (from) => !from.endsWith('/dist') })
  for (const path of ['scripts', 'packages/pkcs11-module', 'packages/jce-provider']) await take(path)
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
