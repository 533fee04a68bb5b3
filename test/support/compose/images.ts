import { once } from 'node:events'
import {
  chmodSync,
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { spawn, spawnSync } from '@hsmlab/ports/programs'
import { filesUnder, root, services } from '../repository.ts'
import { findTool } from '../tools.ts'
import type { Docker } from './dockerd.ts'

/**
 * Locally built replacements for the official images. Each has this system's program with its libraries, and busybox for the commands that
 * Dockerfiles and health checks call.
 */

export const NODE_IMAGE = 'hsmlab-test/node'
export const NATS_IMAGE = 'hsmlab-test/nats'
export const HSMLAB_IMAGE = 'hsmlab-test/hsmlab'
export const APPLICATION_IMAGE = 'hsmlab-test/application'
/** The Debian base image for client programs. */
export const DEBIAN_IMAGE = 'hsmlab-test/debian'

/** ldd(1): `libc.so.6 => /lib/x86_64-linux-gnu/libc.so.6 (0x…)`, or a path alone. */
const librariesOf = ({ tool }: Docker, program: string): ReadonlyArray<string> =>
  [...spawnSync(tool('ldd'), [program]).stdout.matchAll(/(\/\S+) \(0x/g)].map(([, path = '']) => path)

const APPLETS = ['sh', 'cp', 'rm', 'mkdir', 'ln', 'wget', 'grep', 'ls', 'cat', 'id', 'chmod', 'tar']

/** Creates a root file system that contains one program of this system. */
const rootWith = (docker: Docker, program: string, name: string, busybox: string): string => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-image-'))
  for (const each of ['bin', 'etc', 'tmp', 'data', 'run']) mkdirSync(join(folder, each))
  copyFileSync(busybox, join(folder, 'bin/busybox'))
  for (const applet of APPLETS) symlinkSync('busybox', join(folder, 'bin', applet))
  mkdirSync(join(folder, 'usr/bin'), { recursive: true })
  symlinkSync('/bin/busybox', join(folder, 'usr/bin/env')) // Needed by the shebang lines of scripts.
  for (const library of librariesOf(docker, program)) {
    mkdirSync(dirname(join(folder, library)), { recursive: true })
    copyFileSync(library, join(folder, library))
  }
  copyFileSync(program, join(folder, 'bin', name))
  return folder
}

/** Creates an image from the files that these `tar -c` arguments select. */
export const importFiles = async (
  { env, tool }: Docker,
  files: ReadonlyArray<string>,
  image: string,
  ...changes: ReadonlyArray<string>
): Promise<void> => {
  const tar = spawn(tool('tar'), ['-c', ...files], { stdio: ['ignore', 'pipe', 'ignore'] })
  const options = changes.flatMap((change) => ['--change', change])
  const docker = spawn(tool('docker'), ['import', ...options, '-', image], {
    env,
    stdio: [tar.stdout, 'ignore', 'inherit'],
  })
  const [status] = (await once(docker, 'exit')) as [number | null]
  if (status !== 0) throw new Error(`${image} could not be imported`)
}

/** Creates an image from the contents of `folder`. */
export const importFolder = (
  docker: Docker,
  folder: string,
  image: string,
  ...changes: ReadonlyArray<string>
): Promise<void> => importFiles(docker, ['-C', folder, '.'], image, ...changes)

const importRoot = async (docker: Docker, folder: string, image: string, ...changes: ReadonlyArray<string>) => {
  await importFolder(docker, folder, image, 'ENV PATH=/bin', ...changes)
  rmSync(folder, { recursive: true, force: true })
}

type Lock = Readonly<{
  packages: Readonly<Record<string, Readonly<{ dependencies?: Readonly<Record<string, string>> }>>>
}>

/** The packages that the bundles load at run time (scripts/build/bundle.mjs), and their dependencies. */
const runtimePackages = (): ReadonlySet<string> => {
  const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')) as Lock
  const found = new Set<string>()
  const visit = (name: string): void => {
    if (found.has(name) || !existsSync(join(root, 'node_modules', name))) return
    found.add(name)
    for (const each of Object.keys(packages[`node_modules/${name}`]?.dependencies ?? {})) visit(each)
  }
  visit('classic-level')
  return found
}

/** Sets the file modes of a clone created with umask 027. The image runs as a user who does not own the files. */
export const withStrictModes = (folder: string): string => {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    chmodSync(join(folder, name), statSync(join(folder, name)).mode & 0o750)
  }
  return folder
}

/** A prebuilt build context, so that the build needs no registry. */
export const builtContext = (): string => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-context-'))
  const take = (path: string): void => {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    cpSync(join(root, path), join(folder, path), { recursive: true })
  }
  for (const path of [
    'package.json',
    'LICENSE',
    'NOTICE',
    'Dockerfile',
    'docker-compose.yml',
    'compose',
    'scripts',
    'chaos',
  ])
    take(path)
  for (const path of ['README.md', 'CHANGELOG.md', 'SECURITY.md', 'docs']) take(path)
  // .dockerignore leaves this example out.
  for (const path of filesUnder('examples')) if (!path.startsWith('examples/compose/')) take(path)
  for (const path of ['package.json', 'bin', 'dist/bundle']) take(join('packages/cli', path))
  take('packages/pkcs11-module/native/include')
  const dist = 'packages/pkcs11-module/dist'
  for (const name of readdirSync(join(root, dist))) if (name.endsWith('.so')) take(join(dist, name))
  for (const name of ['cloudhsm-jce', 'hsmlab-junit']) {
    const jar = `packages/jce-provider/dist/${name}.jar`
    if (existsSync(join(root, jar))) take(jar)
  }
  for (const service of services) take(join(service, 'dist/bundle'))
  for (const name of runtimePackages()) take(join('node_modules', name))
  return withStrictModes(folder)
}

/** The official image has Node's licence in its prefix. */
export const copyNodeLicence = (prefix: string): void => {
  const node = findTool('oldest node')
  if (node === undefined) throw new Error("Node's licence is missing. Run scripts/install-test-tools")
  copyFileSync(join(node, '../../LICENSE'), join(prefix, 'LICENSE'))
}

export const makeNodeImage = (docker: Docker, busybox: string): Promise<void> => {
  const folder = rootWith(docker, process.execPath, 'node', busybox)
  copyNodeLicence(folder)
  return importRoot(docker, folder, NODE_IMAGE)
}

export const makeNatsImage = (docker: Docker, nats: string, busybox: string): Promise<void> =>
  importRoot(docker, rootWith(docker, nats, 'nats-server', busybox), NATS_IMAGE, 'ENTRYPOINT ["/bin/nats-server"]')

/** Builds the hsmlab image from its Dockerfile. */
export const makeHsmlabImage = async (docker: Docker, busybox: string): Promise<void> => {
  await makeNodeImage(docker, busybox)
  const context = builtContext()
  const build = ['build', '--network', 'none', '--tag', HSMLAB_IMAGE, '--build-arg', `NODE_IMAGE=${NODE_IMAGE}`]
  await docker.docker(...build, context)
  rmSync(context, { recursive: true, force: true })
}
