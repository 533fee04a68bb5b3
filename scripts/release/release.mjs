import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { root } from '../build/sources.mjs'
import { addRuntime } from './linux-archive.mjs'

/** docs/decisions/0033-a-release-runs-no-script.md explains why a release differs from the output of `npm pack`. */

const HELP = `Usage: npm run release -- [--out DIR] [--json]

Makes hsmlab-VERSION.tgz and its SHA-256 checksum. npm installs that tarball on Linux, macOS and Windows without a compiler, a
script or the registry. It has the PKCS#11 module for each system, the JCE provider and the manual.

Also makes hsmlab-VERSION-linux-ARCH.tar.gz and its checksum, for machines without Node. That archive has the same files, and
the Node that runs this command.

  --out DIR  where to write the files (default dist/release)
  --json     print their paths, the checksum and the size as JSON

It runs in a git checkout on Linux, after npm ci. It needs zig for macOS, a JDK 17 or newer, and three compilers. Debian on x64:
  apt-get install gcc libc6-dev gcc-aarch64-linux-gnu libc6-dev-arm64-cross gcc-mingw-w64-x86-64-win32 default-jdk-headless

Exits with 1 if a part cannot be built, and writes no tarball then. Exits with 2 if the arguments are wrong.`

const JAR = 'packages/jce-provider/dist/cloudhsm-jce.jar'
const MANUAL = ['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'SECURITY.md', 'docs', 'examples']
/** Files that are needed only to compile the libraries at installation. `install-client` and `bench` need the other C files. */
const FOR_COMPILING = /^(scripts\/|packages\/(pkcs11-module|adapter-postgres)\/(\w[\w-]*\.mjs$|native\/(?!include\/)))/
/** The fields of package.json that a release keeps. */
const KEPT = [
  'name',
  'version',
  'private',
  'description',
  'license',
  'type',
  'engines',
  'bin',
  'exports',
  'typesVersions',
  'dependencies',
]

/** The files that are loaded at run time, and the licences of the code in the binaries. The rest of classic-level is bundled. */
const LOADED = {
  'classic-level': [
    'binding.js',
    ...['linux-x64', 'linux-arm64', 'darwin-x64+arm64', 'win32-x64'].map((system) => `prebuilds/${system}`),
    'LICENSE',
    'deps/leveldb/leveldb-1.20/LICENSE',
    'deps/snappy/snappy/COPYING',
  ],
  'node-gyp-build': ['index.js', 'node-gyp-build.js', 'LICENSE'],
}

const fail = (why, code = 1) => {
  console.error(`release: ${why}`)
  process.exit(code)
}

const readArguments = () => {
  const options = { out: { type: 'string' }, json: { type: 'boolean' }, help: { type: 'boolean', short: 'h' } }
  try {
    return parseArgs({ options }).values
  } catch (error) {
    return fail(`${error.message.split('. ')[0]}. See: npm run release -- --help`, 2)
  }
}

/** Returns the standard output of a command. The command prints its own errors. */
const run = (command, words, cwd = root) => {
  const { error, status, stdout } = spawnSync(command, words, { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 2] })
  if (status === 0) return stdout
  process.stderr.write(stdout ?? '')
  return fail(
    `there is no release, because this failed: ${[command, ...words].join(' ')}. ${error?.message ?? 'See above.'}`,
  )
}

const build = () => {
  if (!existsSync(join(root, 'node_modules/typescript')))
    fail('the compiler for TypeScript is not installed. Type: npm ci')
  run(process.execPath, ['packages/jce-provider/build.mjs', '--check'])
  if (!existsSync(join(root, JAR))) {
    fail(
      'there is no release, because javac is missing. Install a JDK 17 or newer (Debian: apt-get install default-jdk-headless).',
    )
  }
  for (const name of ['pkcs11-module', 'adapter-postgres']) {
    run(process.execPath, [`packages/${name}/build.mjs`, '--ready-made', 'all'])
  }
  run(process.execPath, ['scripts/build/build.mjs', '--pack'])
}

const pack = (folder, ...words) =>
  JSON.parse(run('npm', ['pack', '--json', '--loglevel', 'error', ...words], folder))[0]
const readManifest = (folder) => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
const writeManifest = (folder, manifest) =>
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(manifest, undefined, 2)}\n`)

const copyProgram = (stage) => {
  const packed = pack(root, '--dry-run', '--ignore-scripts').files.map(({ path }) => path)
  const paths = packed.filter((path) => !MANUAL.includes(path.split('/')[0]))
  for (const path of paths) if (!FOR_COMPILING.test(path)) cpSync(join(root, path), join(stage, path))
  const manifest = readManifest(root)
  const kept = Object.fromEntries(KEPT.map((name) => [name, manifest[name]]))
  writeManifest(stage, { ...kept, bundleDependencies: Object.keys(manifest.dependencies) })
  return paths
}

const copyDependencies = (stage) => {
  for (const [name, paths] of Object.entries(LOADED)) {
    const [from, to] = [root, stage].map((folder) => join(folder, 'node_modules', name))
    for (const path of paths) cpSync(join(from, path), join(to, path), { recursive: true })
    const { version, license, dependencies = {} } = readManifest(from)
    const loaded = Object.entries(dependencies).filter(([each]) => each in LOADED)
    writeManifest(to, { name, version, license, dependencies: Object.fromEntries(loaded) })
  }
}

/** Copies only files that git tracks, because running an example leaves state and secrets in its folder. */
const copyManual = (stage) => {
  const paths = run('git', ['ls-files', '-z', '--', ...MANUAL])
    .split('\0')
    .slice(0, -1)
  for (const path of paths) cpSync(join(root, path), join(stage, path))
  return paths
}

/** Replaces links to sources and tests, which the release lacks, with the file's name. */
const fixLinks = (stage, page) => {
  const fixed = (whole, text, link) => {
    if (link === undefined || /^(https?:|#)/.test(link)) return whole
    const path = join(dirname(page), link.split('#')[0])
    if (existsSync(join(stage, path)) && !path.startsWith('packages/')) return whole
    return text === `\`${path}\`` ? `${text} in the repository` : `${text} (\`${path}\` in the repository)`
  }
  const text = readFileSync(join(stage, page), 'utf8')
  writeFileSync(join(stage, page), text.replaceAll(/^```.*?^```$|\[([^[\]]+)\]\(([^)\s]+)\)/gms, fixed))
}

const writeChecksum = (path) => {
  const sha256 = createHash('sha256').update(readFileSync(path)).digest('hex')
  writeFileSync(`${path}.sha256`, `${sha256}  ${basename(path)}\n`)
  return sha256
}

const packArchive = (stage, out, runtime) => {
  const name = `hsmlab-${readManifest(stage).version}`
  const archive = join(out, `${name}-linux-${process.arch}.tar.gz`)
  addRuntime(stage, runtime)
  run(
    'tar',
    ['-czf', archive, '--owner=0', '--group=0', '--mode=u=rwX,go=rX', `--transform=s,^\\.,${name},`, '.'],
    stage,
  )
  writeChecksum(archive)
  return archive
}

const release = async (out) => {
  mkdirSync(out, { recursive: true })
  build()
  const runtime = (await import('@hsmlab/adapter-node/local')).nodeRuntime()
  if (runtime._tag === 'Left') fail(`there is no release: ${runtime.left}.`)
  console.error('hsmlab: packing')
  const stage = mkdtempSync(join(tmpdir(), 'hsmlab-release-'))
  process.on('exit', () => rmSync(stage, { recursive: true, force: true }))
  const paths = new Set([...copyProgram(stage), ...copyManual(stage)])
  copyDependencies(stage)
  for (const path of paths) if (path.endsWith('.md') && !FOR_COMPILING.test(path)) fixLinks(stage, path)
  const { filename, size } = pack(stage, '--pack-destination', out)
  const tarball = join(out, filename)
  const sha256 = writeChecksum(tarball)
  return {
    tarball,
    checksumFile: `${tarball}.sha256`,
    sha256,
    bytes: size,
    archive: packArchive(stage, out, runtime.right),
  }
}

const { out, json, help } = readArguments()
if (help) {
  console.log(HELP)
} else if (process.platform !== 'linux') {
  fail(
    'a release is made on Linux, which has the compilers for all systems. Use a container, WSL 2, or the workflow "release".',
  )
} else {
  try {
    // npm runs its scripts in the root, whichever folder it was started in.
    const made = await release(
      out === undefined ? join(root, 'dist/release') : resolve(process.env.INIT_CWD ?? '', out),
    )
    const text = `Made ${made.tarball} (${(made.bytes / 1e6).toFixed(1)} MB), ${made.archive}, and their checksums
Try each with: node scripts/release/tour.mjs FILE`
    console.log(json ? JSON.stringify(made, undefined, 2) : text)
  } catch (error) {
    if (error.syscall === undefined) throw error
    fail(`there is no release: ${error.message}`)
  }
}
