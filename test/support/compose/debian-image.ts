import { existsSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { temporaryFolder } from '../ci/machine.ts'
import { run } from '../run.ts'
import { toolOf } from '../tools.ts'
import type { Docker } from './dockerd.ts'
import { importFiles } from './images.ts'

/** The packages that Dockerfiles expect in a slim Debian. */
const BASE = ['dash', 'bash', 'coreutils', 'findutils', 'grep', 'sed', 'libc-bin', 'libstdc++6', 'tzdata']
const NEEDED = /^\/(usr\/|etc\/java-)/
const UNNEEDED = /^\/usr\/share\/(doc|man|locale|info)\//
const LINKS = { bin: 'usr/bin', sbin: 'usr/sbin', lib: 'usr/lib', lib64: 'usr/lib64', 'usr/bin/cc': 'gcc' }

const dpkgQuery = async (t: ExecutionContext, ...args: ReadonlyArray<string>): Promise<ReadonlyArray<string>> =>
  (await run(toolOf(t, 'dpkg-query'), args)).stdout.toString().split('\n')

/** The installed packages in `wanted`, and their transitive dependencies. */
const withDependencies = async (t: ExecutionContext, wanted: ReadonlyArray<string>): Promise<ReadonlyArray<string>> => {
  const lines = await dpkgQuery(t, '--show', '--showformat', '${Package}, ${Pre-Depends}, ${Depends}\n')
  const installed = new Map(
    lines
      .map((line) => line.split(',').map((each) => /[\w.+-]+/.exec(each)?.[0] ?? ''))
      .map(([name = '', ...needs]) => [name, needs]),
  )
  const found = new Set(wanted)
  for (const name of found) for (const each of installed.get(name) ?? []) found.add(each)
  return [...found].filter((name) => name !== '' && installed.has(name))
}

export type DebianImage = Readonly<{
  image: string
  packages: ReadonlyArray<string>
  /** A folder whose files are added to the image. A few more files are written into it. */
  overlay?: string
  variables?: Readonly<Record<string, string>>
}>

/** Builds an image from this machine's Debian packages instead of pulling the official one, because the tests' Docker has no network. */
export const makeDebianImage = async (
  t: ExecutionContext,
  docker: Docker,
  { image, packages, overlay, variables = {} }: DebianImage,
): Promise<void> => {
  const folder = await temporaryFolder(t)
  const own = overlay ?? join(folder, 'root')
  for (const each of ['etc', 'tmp', 'usr/bin']) mkdirSync(join(own, each), { recursive: true })
  for (const [path, target] of Object.entries(LINKS)) symlinkSync(target, join(own, path))
  writeFileSync(join(own, 'etc/passwd'), 'root:x:0:0::/root:/bin/sh\nnode:x:1000:1000::/tmp:/bin/sh\n')
  const listed = await dpkgQuery(t, '--listfiles', ...(await withDependencies(t, [...BASE, ...packages])))
  const paths = listed
    .filter((path) => path.startsWith('/') && existsSync(path))
    .map((path) => join(realpathSync(dirname(path)), basename(path)))
    .filter((path) => NEEDED.test(path) && !UNNEEDED.test(path) && !existsSync(join(own, path)))
  writeFileSync(join(folder, 'list'), [...new Set(paths)].map((path) => `${path.slice(1)}\n`).join(''))
  const files = ['-C', own, '.', '--no-recursion', '-C', '/', '-T', join(folder, 'list')]
  const changes = Object.entries({
    PATH: '/usr/local/bin:/usr/bin:/usr/lib/jvm/java-17-openjdk-amd64/bin:/usr/lib/jvm/java-17-openjdk-arm64/bin',
    ...variables,
  }).map(([name, value]) => `ENV ${name}=${value}`)
  await importFiles(docker, files, image, ...changes)
}
