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
 * Builds dist/cloudhsm-jce.jar from java/ if the sources have changed. Without a JDK the build is skipped silently: only Java programs need
 * the jar, and the npm package contains a prebuilt one.
 *
 *   --check  fails when there is a JDK that cannot build it
 */

const home = dirname(fileURLToPath(import.meta.url))
const dist = join(home, 'dist')
const jar = join(dist, 'cloudhsm-jce.jar')
const record = join(dist, 'cloudhsm-jce.built-from')

/** The timestamp of all jar entries, so that the build is reproducible. */
const DATE = '2026-01-01T00:00:00Z'

/** The paths are relative to `home`, because Windows limits the length of a command line. */
const sources = readdirSync(join(home, 'java'), { recursive: true })
  .filter((path) => path.endsWith('.java'))
  .map((path) => join('java', path))
  .toSorted()

const digest = () => {
  const hash = createHash('sha256').update(readFileSync(fileURLToPath(import.meta.url)))
  for (const source of sources) hash.update(readFileSync(join(home, source)))
  return hash.digest('hex')
}

/** Runs a JDK tool. Returns the error text, `undefined` on success, or `''` if there is no JDK. */
const run = (command, ...words) => {
  const { error, status, stderr } = spawnSync(command, words, { cwd: home, encoding: 'utf8' })
  if (error !== undefined) return ''
  return status === 0 ? undefined : stderr
}

const build = (built) => {
  // macOS has a javac stub that only prints where to get a JDK.
  if (run('javac', '-version') !== undefined) return ''
  console.error('hsmlab: compiling cloudhsm-jce.jar')
  mkdirSync(dist, { recursive: true })
  const folder = mkdtempSync(join(dist, 'classes-'))
  const made = `${folder}.jar`
  const why =
    run('javac', '--release', '17', '-encoding', 'UTF-8', '-d', folder, ...sources) ??
    run('jar', '--create', '--file', made, `--date=${DATE}`, '-C', folder, '.')
  rmSync(folder, { recursive: true, force: true })
  if (why !== undefined) return why
  renameSync(made, jar)
  writeFileSync(record, built)
  return undefined
}

const wanted = digest()
if (!existsSync(jar) || !existsSync(record) || readFileSync(record, 'utf8') !== wanted) {
  const why = build(wanted)
  // Removes a stale jar that was built from other sources.
  if (why !== undefined) rmSync(jar, { force: true })
  if (why !== undefined && why !== '') {
    console.error(`cloudhsm-jce.jar is not built: ${why}`)
    if (process.argv.includes('--check')) process.exitCode = 1
  }
}
