import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

/**
 * Builds dist/cloudhsm-jce.jar from java/, and dist/hsmlab-junit.jar from junit/, if their sources have changed. Without a JDK the build is
 * skipped silently: only Java programs need the jars, and the npm package contains prebuilt ones.
 *
 *   --check  fails when there is a JDK that cannot build them, or that warns about the extension. Without one it fails only in CI.
 */

const home = dirname(fileURLToPath(import.meta.url))
const dist = join(home, 'dist')
const isCheck = process.argv.includes('--check')

/** The timestamp of all jar entries, so that the build is reproducible. */
const DATE = '2026-01-01T00:00:00Z'
/** In a run of seconds, the JVM's optimizing compiler costs more than it saves. */
const SHORT_RUN = ['-J-XX:TieredStopAtLevel=1']
const JSON_SOURCE = 'java/hsmlab/client/Json.java'

/** The paths are relative to `home`, because Windows limits the length of a command line. */
const sourcesIn = (folder) =>
  readdirSync(join(home, folder), { recursive: true })
    .filter((path) => path.endsWith('.java'))
    .map((path) => join(folder, path))
    .toSorted()

/** The extension works without the provider, so it gets its own copy of the JSON parser. */
const copyJson = (folder) => {
  const copy = join(folder, 'Json.java')
  writeFileSync(copy, readFileSync(join(home, JSON_SOURCE), 'utf8').replace('hsmlab.client', 'hsmlab.junit'))
  return copy
}

/** `compiled` returns the arguments for javac, and may write sources into a temporary folder. */
const JARS = [
  { name: 'cloudhsm-jce', sources: sourcesIn('java'), compiled: () => sourcesIn('java') },
  {
    name: 'hsmlab-junit',
    sources: [...sourcesIn('junit'), JSON_SOURCE],
    resources: ['-C', 'junit', 'META-INF/services'],
    // The stubs declare the few types of JUnit that the extension uses, so that the build needs no JUnit. They stay out of the jar.
    compiled: (folder) => [
      ...(isCheck ? ['-Xlint:all', '-Werror'] : []),
      '-sourcepath',
      'junit/stubs',
      '-implicit:none',
      '-proc:none',
      copyJson(folder),
      ...sourcesIn('junit/hsmlab'),
    ],
  },
]

const digest = (sources) => {
  const hash = createHash('sha256').update(readFileSync(fileURLToPath(import.meta.url)))
  for (const source of sources) hash.update(readFileSync(join(home, source)))
  return hash.digest('hex')
}

/** Runs a JDK tool. Returns the error text, `undefined` on success, or `''` if there is no JDK. */
const run = (command, ...words) => {
  const { error, status, stderr } = spawnSync(command, [...SHORT_RUN, ...words], { cwd: home, encoding: 'utf8' })
  if (error !== undefined) return ''
  return status === 0 ? undefined : stderr
}

const build = ({ name, compiled, resources = [] }, jar) => {
  // macOS has a javac stub that only prints where to get a JDK.
  if (run('javac', '-version') !== undefined) return ''
  console.error(`hsmlab: compiling ${name}.jar`)
  mkdirSync(dist, { recursive: true })
  const folder = mkdtempSync(join(dist, 'classes-'))
  const [classes, made] = [join(folder, 'classes'), join(folder, 'made.jar')]
  const why =
    run('javac', '--release', '17', '-encoding', 'UTF-8', '-d', classes, ...compiled(folder)) ??
    run('jar', '--create', '--file', made, `--date=${DATE}`, '-C', classes, '.', ...resources)
  if (why === undefined) renameSync(made, jar)
  rmSync(folder, { recursive: true, force: true })
  return why
}

for (const each of JARS) {
  const [jar, record] = [join(dist, `${each.name}.jar`), join(dist, `${each.name}.built-from`)]
  const wanted = digest(each.sources)
  const isFresh = existsSync(jar) && existsSync(record) && readFileSync(record, 'utf8') === wanted
  const isLinted = isCheck && each.name === 'hsmlab-junit'
  if (isFresh && !isLinted) continue
  const why = build(each, jar)
  if (why === undefined) writeFileSync(record, wanted)
  // Removes a stale jar that was built from other sources.
  else if (!isFresh) rmSync(jar, { force: true })
  if (why !== undefined && why !== '') {
    console.error(`${each.name}.jar is not built: ${why}`)
    if (isCheck) process.exitCode = 1
  }
  if (why === '' && isCheck) {
    console.error(
      `hsmlab: the sources of ${each.name}.jar are not checked: there is no JDK (Debian: apt-get install openjdk-17-jdk-headless)`,
    )
    if (process.env.CI) process.exitCode = 1
  }
}
