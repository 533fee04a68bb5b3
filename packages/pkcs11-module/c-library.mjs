import { spawn } from 'node:child_process'
import { createHash, randomUUID } from 'node:crypto'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { basename, dirname, join, posix } from 'node:path'
import { fileURLToPath } from 'node:url'

/**
 * Builds the libraries of a package from its native/ when they were built from something else: dist/<file> for this machine.
 * It compiles nothing where the package came with a ready-made library that loads here. A library that cannot be built is
 * reported, and is no failure: hsmlab runs without it.
 *   --ready-made [TARGET...]  instead the libraries that the package ships: dist/ready-made/<target>/<file>. Without a target:
 *                             on Linux those for Linux that there is a compiler for. A target that is named, or `all`, must build.
 *   --check                   builds nothing, and fails on any warning of a compiler. Without one it fails only in CI.
 *   -DNAME[=VALUE]            goes to the compiler.
 * Each library contains the digest of what it was built from.
 */

/** The compilers' working directory. Source paths are relative to it, so the digest is the same on all machines. */
const PACKAGES = fileURLToPath(new URL('..', import.meta.url))
const PORTABLE = 'pkcs11-module/native/portable'
const ALWAYS = ['pkcs11-module/c-library.mjs', `${PORTABLE}/portable.h`, `${PORTABLE}/built-from.c`]

/** Sources and headers in one folder, such as `pkcs11-module/native`. */
export const sourcesIn = (folder) =>
  readdirSync(join(PACKAGES, folder))
    .filter((name) => /\.[ch]$/.test(name))
    .toSorted()
    .map((name) => posix.join(folder, name))

const COMMON = ['-std=c11', '-O2', '-Wall', '-Wextra', '-Wshadow']
const UNIX = [...COMMON, '-fPIC', '-fvisibility=hidden', '-pthread']
const MINGW = 'x86_64-w64-mingw32-gcc'
const WINDOWS_LINKING = ['-static', '-Wl,--dynamicbase,--high-entropy-va,--nxcompat,--no-insert-timestamp']

/** `compilers`: the candidates on a machine with that system. `machine`: the expected output of -dumpmachine. */
const SYSTEMS = {
  linux: {
    fileOf: (name) => `lib${name}.so`,
    compilers: [['cc']],
    machine: /linux/,
    cure: 'Debian: apt-get install gcc libc6-dev',
    sharesObjects: true,
    // These checks need support from libc, so a portable library lacks them.
    options: [...UNIX, '-D_FORTIFY_SOURCE=2', '-fstack-protector-strong'],
    linking: () => ['-shared', '-Wl,-z,relro,-z,now', '-Wl,-z,defs'],
    libraries: ['-ldl'],
  },
  darwin: {
    fileOf: (name) => `lib${name}.dylib`,
    compilers: [['cc']],
    machine: /darwin|macos/,
    cure: 'type: xcode-select --install',
    // cc exists even without the developer tools, and then opens a dialog.
    precondition: ['xcode-select', '--print-path'],
    options: [...UNIX, '-fstack-protector-strong'],
    linking: (file) => ['-dynamiclib', `-Wl,-install_name,@rpath/${file}`, '-Wl,-headerpad_max_install_names'],
    libraries: [],
  },
  win32: {
    fileOf: (name) => `${name}.dll`,
    compilers: [[MINGW], ['gcc']],
    machine: /64.*(mingw|windows-gnu)/,
    cure: 'put a 64-bit gcc of mingw-w64 on the PATH, or install a release of hsmlab, which has the DLL',
    options: [...COMMON, '-D_WIN32_WINNT=0x0A00', '-D__USE_MINGW_ANSI_STDIO=1'],
    linking: () => ['-shared', ...WINDOWS_LINKING],
    program: { fileOf: (name) => `${name}.exe`, linking: () => ['-municode', ...WINDOWS_LINKING] },
    libraries: ['-ladvapi32', '-lbcrypt', '-lcrypt32', '-lsecur32', '-lws2_32'],
  },
}

const anyLinux = (compiler, cure, ...options) => ({
  compilers: [[compiler]],
  cure: `Debian: apt-get install ${cure}`,
  options: [...UNIX, '-U_FORTIFY_SOURCE', '-include', `${PORTABLE}/portable.h`, ...options],
  // Before glibc 2.34 these libraries held functions that are now in libc. musl resolves both names to its libc.
  libraries: ['-Wl,--no-as-needed', '-l:libpthread.so.0', '-l:libdl.so.2'],
})

/** macOS 11 is the first for Apple's own processors. */
const anyMac = (processor) => ({
  compilers: [['zig', 'cc', '-target', `${processor}-macos.11.0`]],
  cure: 'put zig on the PATH',
  precondition: undefined,
})

/** How the libraries for other machines differ from those of their system. */
const TARGETS = {
  'linux-x64': anyLinux('x86_64-linux-gnu-gcc', 'gcc-x86-64-linux-gnu', '-fstack-protector-strong'),
  // On arm64, the stack protector and the run-time selection of atomic instructions both depend on glibc.
  'linux-arm64': anyLinux(
    'aarch64-linux-gnu-gcc',
    'gcc-aarch64-linux-gnu',
    '-fno-stack-protector',
    '-mno-outline-atomics',
  ),
  'darwin-x64': anyMac('x86_64'),
  'darwin-arm64': anyMac('aarch64'),
  'win32-x64': { compilers: [[MINGW]], cure: 'Debian: apt-get install gcc-mingw-w64-x86-64-win32' },
}

const HERE = `${process.platform}-${process.arch}`
const words = process.argv.slice(2)
const say = (text) => console.error(`hsmlab: ${text}`)
const systemOf = (target) => target.split('-')[0]

const planOf = ({ home, name, files, definitions = [], warnings = [], isProgram }, system, folder, changes) => {
  const plan = { ...SYSTEMS[system], ...(isProgram && SYSTEMS[system].program), ...changes }
  const file = plan.fileOf(name)
  return {
    ...plan,
    path: join(PACKAGES, home, 'dist', folder, file),
    files: [...files[system], ...ALWAYS],
    home,
    definitions,
    options: [...plan.options, ...warnings, ...words.filter((word) => word.startsWith('-D'))],
    linking: [...plan.linking(file), ...(plan.isShipped ? ['-s'] : []), ...plan.libraries],
  }
}

const own = (library) => {
  const chosen = process.env.CC ? { compilers: [[process.env.CC]], machine: /./, precondition: undefined } : {}
  return planOf(library, process.platform, '', chosen)
}

const readyMade = (library, target) => {
  const isOwnLinux = target === HERE && process.platform === 'linux'
  const compilers = [...TARGETS[target].compilers, ...(isOwnLinux ? [['cc']] : [])]
  const changes = { ...TARGETS[target], compilers, target, isShipped: true }
  return planOf(library, systemOf(target), `ready-made/${target}`, changes)
}

const hasSystem = (system) => (library) => system in library.files

const digestOf = ({ files, options, definitions, linking }) => {
  const hash = createHash('sha256').update([...options, ...definitions, ...linking].join(' '))
  for (const file of files) hash.update(readFileSync(join(PACKAGES, file)))
  return hash.digest('hex')
}

const isFresh = (plan) => existsSync(plan.path) && readFileSync(plan.path).includes(digestOf(plan))

/** Duplicates `loads` of adapter-node, which is not compiled yet when this script runs. */
const loads = ({ path }) => {
  try {
    process.dlopen({ exports: {} }, path)
    return true
  } catch (error) {
    return error.message.startsWith('Module did not self-register')
  }
}

const run = ([program, ...rest]) =>
  new Promise((resolve) => {
    const child = spawn(program, rest, { cwd: PACKAGES, stdio: ['ignore', 'pipe', 'pipe'], windowsHide: true })
    let output = ''
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk))
    child.on('error', () => resolve({ isDone: false, output }))
    child.on('close', (status) => resolve({ isDone: status === 0, output }))
  })

const findCompiler = async ({ compilers, machine, precondition }) => {
  if (precondition !== undefined && !(await run(precondition)).isDone) return undefined
  for (const compiler of compilers) {
    const { isDone, output } = await run([...compiler, '-dumpmachine'])
    if (isDone && machine.test(output)) return compiler
  }
  return undefined
}

/** Like `map`, with one job per processor. */
const sideBySide = async (items, work) => {
  const [waiting, results] = [items.entries(), []]
  const worker = async () => {
    for (const [index, item] of waiting) results[index] = await work(item)
  }
  await Promise.all(Array.from({ length: availableParallelism() }, worker))
  return results
}

const titleOf = ({ path, target }) => `${basename(path)}${target === undefined ? '' : ` for ${target}`}`
const noCompiler = ({ cure }) => `there is no C compiler (${cure})`

const sourcesOf = ({ files }) => files.filter((file) => file.endsWith('.c'))
const optionsOf = (plan) => [...plan.options, ...plan.definitions, `-DBUILT_FROM="${digestOf(plan)}"`]

/** Only these sources depend on the `definitions` and the digest of a library. */
const isSpecific = (source) => /component\.h"|BUILT_FROM/.test(readFileSync(join(PACKAGES, source), 'utf8'))

const objects = new Map()
let objectFolder
const temporary = (name) => join((objectFolder ??= mkdtempSync(join(tmpdir(), 'hsmlab-objects-'))), name)

/** Compiles a source once for all libraries. If the compiler prints anything, resolves to the source, so that the caller reports it. */
const objectOf = (compiler, { options, sharesObjects }, source) => {
  if (!sharesObjects || isSpecific(source)) return source
  const command = [...compiler, ...options, '-c', source]
  const key = command.join(' ')
  if (!objects.has(key)) {
    const path = temporary(`${objects.size}.o`)
    const inputOf = ({ isDone, output }) => (isDone && output === '' ? path : source)
    objects.set(key, run([...command, '-o', path]).then(inputOf))
  }
  return objects.get(key)
}

/** Returns the reason if the build failed, otherwise `undefined`. */
const compile = async (plan) => {
  const compiler = await findCompiler(plan)
  if (compiler === undefined) return noCompiler(plan)
  say(`compiling ${titleOf(plan)}`)
  // A DLL and a macOS code signature embed the file name. The folder is outside ready-made, which npm may be packing.
  const made = join(PACKAGES, plan.home, 'dist', randomUUID(), basename(plan.path))
  try {
    for (const path of [made, plan.path]) mkdirSync(dirname(path), { recursive: true })
    const inputs = await sideBySide(sourcesOf(plan), (source) => objectOf(compiler, plan, source))
    const { isDone, output } = await run([...compiler, ...optionsOf(plan), ...inputs, '-o', made, ...plan.linking])
    if (!isDone) return output.split('\n').find((line) => /error|undefined/.test(line)) ?? 'the C compiler failed'
    if (output !== '') console.error(output)
    renameSync(made, plan.path)
    return undefined
  } catch (error) {
    return error.message
  } finally {
    rmSync(dirname(made), { recursive: true, force: true })
  }
}

const buildOwn = async (library) => {
  const targets = Object.keys(TARGETS).filter((target) => systemOf(target) in library.files)
  const shipped = targets.map((target) => readyMade(library, target))
  const plan = own(library)
  const isShipped = (each) => each.target === HERE && isFresh(each) && (library.isProgram || loads(each))
  if (!existsSync(plan.path) && shipped.some(isShipped)) return
  // `hsmlab install-client` copies the library into other images, so it is portable if this machine can build it that way.
  const { options, libraries } = (process.platform === 'linux' && !process.env.CC && TARGETS[HERE]) || {}
  const portable = options === undefined ? undefined : planOf(library, 'linux', '', { options, libraries })
  const isBuilt =
    isFresh(plan) || (portable !== undefined && (isFresh(portable) || (await compile(portable)) === undefined))
  const why = isBuilt ? undefined : await compile(plan)
  if (why !== undefined) return say(`${titleOf(plan)} is not compiled:\n  ${why}`)
  // Remove ready-made libraries that were built from older sources. The locally compiled library replaces them.
  for (const each of shipped) if (!isFresh(each)) rmSync(each.path, { force: true })
}

const buildReadyMade = async (libraries) => {
  const all = Object.keys(TARGETS)
  const named = words.filter((word) => !word.startsWith('-')).flatMap((word) => (word === 'all' ? all : [word]))
  const unknown = named.find((target) => !all.includes(target))
  if (unknown !== undefined) {
    process.exitCode = 2
    return say(`there is no target ${unknown}. Name all, or some of: ${all.join(' ')}`)
  }
  const usual = process.platform === 'linux' ? all.filter((target) => systemOf(target) === 'linux') : []
  const plans = [...new Set(named.length > 0 ? named : usual)].flatMap((target) =>
    libraries.filter(hasSystem(systemOf(target))).map((library) => readyMade(library, target)),
  )
  // Every file in this folder is shipped.
  const folder = join(PACKAGES, libraries[0].home, 'dist/ready-made')
  for (const name of existsSync(folder) ? readdirSync(folder) : []) {
    if (!all.includes(name)) rmSync(join(folder, name), { recursive: true })
  }
  await sideBySide(plans, async (plan) => {
    const why = isFresh(plan) ? undefined : await compile(plan)
    if (why === undefined) return
    rmSync(plan.path, { force: true })
    say(`${titleOf(plan)} is not built: ${why}`)
    if (named.length > 0) process.exitCode = 1
  })
}

/** The libraries are compiled and linked, because only that shows the size of a frame. The sources for macOS are only read. */
const checksOf = (library) => {
  const read = (plan, ...options) => ({ ...plan, output: [...options, '-fsyntax-only'] })
  const built = (plan) => ({ ...plan, output: ['-o', temporary(randomUUID()), ...plan.linking] })
  const forWindows = 'win32' in library.files ? [built(readyMade(library, 'win32-x64'))] : []
  if (!(process.platform in library.files)) return forWindows
  const plan = own(library)
  return [
    built(plan),
    ...('darwin' in library.files && process.platform === 'linux' ? [read(plan, '-DPOSIX_ONLY')] : []),
    ...forWindows,
  ]
}

const check = async (plan) => {
  const compiler = await findCompiler(plan)
  if (compiler === undefined) {
    if (process.env.CI) process.exitCode = 1
    return say(`the sources of ${titleOf(plan)} are not checked: ${noCompiler(plan)}`)
  }
  const { isDone, output } = await run([...compiler, '-Werror', ...optionsOf(plan), ...sourcesOf(plan), ...plan.output])
  process.stderr.write(output)
  if (!isDone) process.exitCode = 1
}

/**
 * `libraries`: each has the folder `home` of its package, a `name`, `definitions` and further `warnings` for the compiler, and its
 * `files` for each system that it is for, by `process.platform`. `isProgram` builds a program for Windows instead.
 */
export const buildLibraries = async (libraries) => {
  const ofHere = libraries.filter(hasSystem(process.platform))
  if (words.includes('--ready-made')) await buildReadyMade(libraries)
  else if (words.includes('--check')) await sideBySide(libraries.flatMap(checksOf), check)
  else if (process.platform in SYSTEMS) await sideBySide(ofHere, buildOwn)
  else say(`the C libraries of ${libraries[0].home} are not compiled: they are not written for ${process.platform}`)
  if (objectFolder !== undefined) rmSync(objectFolder, { recursive: true })
  // An installation builds several packages in one process.
  objectFolder = undefined
  objects.clear()
}
