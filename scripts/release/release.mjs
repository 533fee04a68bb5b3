import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { root } from '../build/sources.mjs'
import { addRuntime } from './linux-archive.mjs'

/** internals/decisions/0033-a-release-runs-no-script.md explains why a release differs from the output of `npm pack`. */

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

const LOCAL_HELP = `Usage: npm run tarball -- [--out DIR] [--json]

Makes hsmlab-VERSION.tgz, which npm and pnpm install without a script or the registry. It needs only Node, and installs the
clone's packages first if necessary. The PKCS#11 module needs a C compiler, and the jars a JDK 17 or newer. Without them, the
tarball lacks these parts, and a warning names them. For the libraries of all systems, see: npm run release -- --help

  --out DIR  where to write the tarball (default dist)
  --json     print its path, its size, its systems and the missing parts as JSON`

/** `npm run tarball` packs the parts that this machine can build, while a release must have all of them. */
const isLocal = process.argv.includes('--local')
const NAME = isLocal ? 'tarball' : 'release'
const HERE = `${process.platform}-${process.arch}`
const C_PACKAGES = ['pkcs11-module', 'platform/adapter-postgres']
const JAR = 'packages/jce-provider/dist/cloudhsm-jce.jar'
const MANUAL = ['README.md', 'CHANGELOG.md', 'SECURITY.md', 'docs', 'examples']
/** Files that are needed only to compile the libraries at installation. `install-client` and `bench` need the other C files. */
const FOR_COMPILING =
  /^(scripts\/|packages\/(pkcs11-module|platform\/adapter-postgres)\/(\w[\w-]*\.mjs$|native\/(?!include\/)))/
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
  console.error(`${NAME}: ${why}`)
  process.exit(code)
}

const readArguments = () => {
  const options = {
    out: { type: 'string' },
    json: { type: 'boolean' },
    local: { type: 'boolean' },
    help: { type: 'boolean', short: 'h' },
  }
  try {
    return parseArgs({ options }).values
  } catch (error) {
    return fail(`${error.message.split('. ')[0]}. See: npm run ${NAME} -- --help`, 2)
  }
}

/** Returns the standard output of a command. The command prints its own errors. */
const run = (command, words, cwd = root) => {
  const { error, status, stdout } = spawnSync(command, words, { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 2] })
  if (status === 0) return stdout
  process.stderr.write(stdout ?? '')
  return fail(
    `there is no ${NAME}, because this failed: ${[command, ...words].join(' ')}. ${error?.message ?? 'See above.'}`,
  )
}

/**
 * On Windows, `npm` is a batch file, which Node does not start.
 * @type {(args: string[], cwd?: string) => string}
 */
const npm = (args, cwd) => {
  const { npm_execpath: script = '' } = process.env
  return basename(script) === 'npm-cli.js' ? run(process.execPath, [script, ...args], cwd) : run('npm', args, cwd)
}

/** @type {(path: string) => number} */
const modifiedMillis = (path) => statSync(join(root, path), { throwIfNoEntry: false })?.mtimeMs ?? 0

/** The options of npm overrule the user's settings, such as NODE_ENV=production. No package needs its install script. */
const installPackages = () => {
  const isCurrent = modifiedMillis('node_modules/.package-lock.json') >= modifiedMillis('package-lock.json')
  if (isCurrent && existsSync(join(root, 'node_modules/esbuild'))) return
  console.error("hsmlab: installing the clone's packages")
  npm(['ci', '--ignore-scripts', '--include=dev', '--include=optional', '--loglevel', 'error'])
}

const buildForAllSystems = () => {
  if (!existsSync(join(root, 'node_modules/typescript')))
    fail('the compiler for TypeScript is not installed. Type: npm ci')
  run(process.execPath, ['packages/jce-provider/build.mjs', '--check'])
  if (!existsSync(join(root, JAR))) {
    fail(
      'there is no release, because javac is missing. Install a JDK 17 or newer (Debian: apt-get install default-jdk-headless).',
    )
  }
  for (const name of C_PACKAGES) {
    run(process.execPath, [`packages/${name}/build.mjs`, '--ready-made', 'all'])
  }
}

/** npm 12 prints an object, and earlier versions an array. */
const pack = (folder, ...words) =>
  Object.values(JSON.parse(npm(['pack', '--json', '--loglevel', 'error', ...words], folder)))[0]
const readManifest = (folder) => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
const writeManifest = (folder, manifest) =>
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(manifest, undefined, 2)}\n`)

/** @type {(path: string) => boolean} */
const isManual = (path) => MANUAL.includes(path.split('/')[0])

const copyProgram = (stage, packed) => {
  const paths = packed.filter((path) => !isManual(path))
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

/**
 * Only Linux with glibc builds portable libraries for itself. Other systems pack those that they have compiled for the clone.
 * @type {(stage: string) => void}
 */
const copyOwnLibraries = (stage) => {
  for (const dist of C_PACKAGES.map((name) => `packages/${name}/dist`)) {
    for (const name of globSync('*.{so,dylib,dll,exe}', { cwd: join(root, dist) }))
      cpSync(join(root, dist, name), join(stage, dist, 'ready-made', HERE, name), { force: false })
  }
}

/**
 * Copies only files that git tracks, because running an example leaves state and secrets in its folder. Without git, it copies only the
 * pages and the templates of `hsmlab init`.
 */
const copyManual = (stage, packed) => {
  const { stdout } = spawnSync('git', ['ls-files', '-z', '--', ...MANUAL], { cwd: root, encoding: 'utf8' })
  if (!stdout && !isLocal) fail('there is no release, because git lists no files here. Install git, and use a clone.')
  const paths = stdout
    ? stdout.split('\0').slice(0, -1)
    : packed.filter((path) => isManual(path) && !/^examples\/(?!init\/)/.test(path))
  for (const path of paths) cpSync(join(root, path), join(stage, path))
  return paths
}

/** Replaces links to sources and tests, which the release lacks, with the file's name. */
const fixLinks = (stage, page) => {
  const fixed = (whole, text, link) => {
    if (link === undefined || /^(https?:|#)/.test(link)) return whole
    const path = join(dirname(page), link.split('#')[0])
    if (existsSync(join(stage, path)) && !/^(packages|services)\//.test(path)) return whole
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

/**
 * Builds hsmlab, and packs it from a temporary folder, the `stage`.
 * @type {(out: string) => { stage: string, tarball: string, bytes: number }}
 */
const packTarball = (out) => {
  run(process.execPath, ['scripts/build/build.mjs', '--pack'])
  console.error('hsmlab: packing')
  const stage = mkdtempSync(join(tmpdir(), 'hsmlab-release-'))
  process.on('exit', () => rmSync(stage, { recursive: true, force: true }))
  const packed = pack(root, '--dry-run', '--ignore-scripts').files.map(({ path }) => path)
  const paths = new Set([...copyProgram(stage, packed), ...copyManual(stage, packed)])
  copyDependencies(stage)
  if (isLocal) copyOwnLibraries(stage)
  for (const path of paths) if (path.endsWith('.md') && !FOR_COMPILING.test(path)) fixLinks(stage, path)
  const { filename, size } = pack(stage, '--pack-destination', out)
  return { stage, tarball: join(out, filename), bytes: size }
}

/** @type {(out: string) => Promise<{ result: object, text: string }>} */
const release = async (out) => {
  buildForAllSystems()
  const { stage, tarball, bytes } = packTarball(out)
  const runtime = (await import('@hsmlab/adapter-node/local')).nodeRuntime()
  if (runtime._tag === 'Left') {
    rmSync(tarball)
    fail(`there is no release: ${runtime.left}.`)
  }
  const archive = packArchive(stage, out, runtime.right)
  return {
    result: { tarball, checksumFile: `${tarball}.sha256`, sha256: writeChecksum(tarball), bytes, archive },
    text: `Made ${tarball} (${(bytes / 1e6).toFixed(1)} MB), ${archive}, and their checksums
Try each with: node scripts/release/tour.mjs FILE`,
  }
}

/** @type {(out: string) => { result: object, text: string }} */
const localTarball = (out) => {
  installPackages()
  const { stage, tarball, bytes } = packTarball(out)
  const libraries = 'packages/pkcs11-module/dist/ready-made'
  const systems = existsSync(join(stage, libraries)) ? readdirSync(join(stage, libraries)) : []
  const missing = [
    [`${libraries}/${HERE}`, 'the PKCS#11 module and the other C libraries, which need a C compiler'],
    [JAR, 'the JCE provider and the JUnit extension, which need a JDK 17 or newer'],
    ['examples/signers', 'the examples, which need git and a clone'],
  ].flatMap(([path, part]) => (existsSync(join(stage, path)) ? [] : [part]))
  for (const part of missing) console.error(`warning: The tarball lacks ${part}.`)
  return {
    result: { tarball, bytes, systems, missing },
    text: `Made ${tarball}${systems.length > 0 ? `, with the PKCS#11 module for ${systems.join(', ')}` : ''}
Copy it into your project, and type there: npm install --save-dev ./${basename(tarball)}`,
  }
}

const { out, json, help } = readArguments()
if (help) {
  console.log(isLocal ? LOCAL_HELP : HELP)
} else if (process.platform !== 'linux' && !isLocal) {
  fail(
    'a release is made on Linux, which has the compilers for all systems. For this system alone, type: npm run tarball',
  )
} else {
  try {
    // npm runs its scripts in the root, whichever folder it was started in.
    const folder = resolve(process.env.INIT_CWD ?? '', out ?? join(root, isLocal ? 'dist' : 'dist/release'))
    mkdirSync(folder, { recursive: true })
    const { result, text } = isLocal ? localTarball(folder) : await release(folder)
    console.log(json ? JSON.stringify(result, undefined, 2) : text)
  } catch (error) {
    if (error.syscall === undefined) throw error
    fail(`there is no ${NAME}: ${error.message}`)
  }
}
