import { spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { bundle } from '../build/bundle.mjs'
import { sourceCoverage } from './source-coverage.mjs'
import { root, sources } from '../build/sources.mjs'

/**
 * `npm run coverage`, after the build: runs the tests of `npm run test:all` with V8's coverage, which child processes inherit. Prints
 * the line coverage of each package, and has c8 write coverage/index.html. Arguments go to scripts/test-runner/test.mjs.
 */

const OUT = join(root, 'coverage')
const [RAW, MAPPED] = [join(OUT, 'raw'), join(OUT, 'mapped')]

const node = (args, variables = {}) =>
  spawnSync(process.execPath, args, { cwd: root, env: { ...process.env, ...variables }, stdio: 'inherit' }).status ?? 1

/** Returns the exit code of the tests. */
const measure = async () => {
  await bundle({ sourceMaps: true })
  try {
    // Cached code has no counters for its blocks.
    const variables = { NODE_V8_COVERAGE: RAW, NODE_DISABLE_COMPILE_CACHE: '1' }
    const status = node(
      ['scripts/test-runner/test.mjs', '--tier', 'all', '--no-build', ...process.argv.slice(2)],
      variables,
    )
    writeFileSync(join(MAPPED, 'coverage.json'), JSON.stringify(sourceCoverage(root, RAW, sources())))
    return status
  } finally {
    rmSync(RAW, { recursive: true, force: true })
    await bundle()
  }
}

const printPackages = () => {
  const { total, ...files } = JSON.parse(readFileSync(join(OUT, 'coverage-summary.json'), 'utf8'))
  const packages = new Map()
  for (const [path, { lines }] of Object.entries(files)) {
    const [name] = relative(root, path).split('/src/')
    const sum = packages.get(name) ?? { covered: 0, total: 0 }
    packages.set(name, { covered: sum.covered + lines.covered, total: sum.total + lines.total })
  }
  console.log('\ncovered   lines  missed')
  for (const [name, lines] of [...packages, ['all', total.lines]]) {
    const percent = `${((100 * lines.covered) / lines.total).toFixed(1)} %`
    const columns = [percent, lines.total, lines.total - lines.covered].map((cell) => String(cell).padStart(7))
    console.log(`${columns.join(' ')}  ${name}`)
  }
}

rmSync(OUT, { recursive: true, force: true })
mkdirSync(MAPPED, { recursive: true })
process.exitCode = await measure()
const report = ['report', '--temp-directory', MAPPED, '--reports-dir', OUT, '-r', 'html', '-r', 'json-summary']
if (node(['node_modules/c8/bin/c8.js', ...report, '--exclude', 'node_modules']) !== 0) process.exit(1)
printPackages()
if (process.exitCode !== 0) console.log('Some tests failed, so these figures are incomplete.')
