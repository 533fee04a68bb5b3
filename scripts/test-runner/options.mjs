// @ts-check
/** @import { TestFile } from './types.d.ts' */
import { execFileSync } from 'node:child_process'
import { relative, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { ownerOf, root } from '../build/sources.mjs'
import { isNamed, LONG_PARTS, OUTPUT } from './long-parts.mjs'
import { jobsFor, TEST_FILES } from './test-files.mjs'
import { CASES_IN_CI, LONG_IN_CI } from './test-tiers.mjs'

/** Reads the runner's arguments, and selects the files. */

const HELP = `Usage: npm test -- [NAME ...] [OPTIONS]

Builds, runs tests, and stores each file's output, result and time in ${OUTPUT}.

  NAME                a file, a folder (test/kms), a long part (terraform-s3), or the long parts of a subject (terraform/)
  --except NAME       leave these out; may be repeated
  --tier TIERS        quick, rest, all (these two) or long, separated by commas (default: all with a NAME, else quick)
  --ci                of the long parts, only those that CI runs, with the fixed seed
  --resume            only the files that failed, did not run, or whose package or subject has changed since they passed
  --changed           only the packages that differ from the branch main or from TURBO_SCM_BASE, and their dependents
  --shard I/N         only share I of N, such as 1/3
  --match TITLE       only the tests with this title, in which * matches any text; may be repeated
  --list              print the selected files instead of running them
  --inspect           wait for a debugger on 127.0.0.1:9229, without time limits; needs one test file
  --jobs N            run N processes at a time (default 4)
  --timeout-factor N  stop a long part after N times its usual time (default 4)
  --record            store the times of the passed long parts as their usual times
  --no-build          use the programs and libraries of the last build

HSMLAB_SEED is the seed of generated tests. test/README.md lists the variables of the long parts.
Exits with 1 if a test failed or none ran, and with 2 if the arguments are wrong.`

/** @type {(code: number, message: string) => never} */
export const exit = (code, message) => {
  console[code === 0 ? 'log' : 'error'](message)
  process.exit(code)
}

const parse = () => {
  const [flag, text] = /** @type {const} */ ([{ type: 'boolean' }, { type: 'string' }])
  const list = /** @type {const} */ ({ ...text, multiple: true })
  const selection = { except: list, tier: text, ci: flag, resume: flag, changed: flag, shard: text, match: list }
  const others = { list: flag, inspect: flag, jobs: text, 'timeout-factor': text, record: flag, 'no-build': flag }
  try {
    return parseArgs({ options: { ...selection, ...others, help: { ...flag, short: 'h' } }, allowPositionals: true })
  } catch (error) {
    return exit(2, `${/** @type {Error} */ (error).message.split('. ')[0]}. See: npm test -- --help`)
  }
}

export const ALL_FILES = [...TEST_FILES, ...LONG_PARTS]

/** A path starts at the package of `npm test -w`, at the folder where npm was started, or at the root. @param {string} name */
const filesOf = (name) => {
  const atPaths = [process.cwd(), process.env.INIT_CWD ?? root, root].map((from) => {
    const path = relative(root, resolve(from, name)).replaceAll('\\', '/')
    return ALL_FILES.filter(({ source }) => `${source}/`.startsWith(`${path}/`))
  })
  const files = [LONG_PARTS.filter((part) => isNamed(part, name)), ...atPaths].find(({ length }) => length > 0)
  return files ?? exit(2, `There is no test at "${name}". List the tests with: npm test -- --tier all,long --list`)
}

/** @returns {string[]} */
const affectedPackages = () => {
  const args = ['node_modules/turbo/bin/turbo', 'ls', '--affected', '--output=json']
  const env = { ...process.env, TURBO_TELEMETRY_DISABLED: '1' }
  const { packages } = JSON.parse(execFileSync(process.execPath, args, { cwd: root, env, encoding: 'utf8' }))
  return packages.items.map((/** @type {{ path: string }} */ { path }) => path)
}

/** Exits with 2 if an argument is wrong. `named` has the files of the NAMEs in all tiers. */
export const readOptions = () => {
  const { values, positionals } = parse()
  const { except = [], match = [], shard = '1/1', jobs = '4', 'timeout-factor': factor = '4', ci } = values
  if (values.help) exit(0, HELP)
  // `npm test -w` runs this script in the folder of a package.
  const named = (positionals.length === 0 && process.cwd() !== root ? ['.'] : positionals).map(filesOf)
  const tiers = (values.tier ?? (named.length > 0 ? 'all' : 'quick')).replace('all', 'quick,rest')
  const [, share = NaN, shares = NaN] = (/^([1-9]\d*)\/([1-9]\d*)$/.exec(shard) ?? []).map(Number)
  if (!/^((quick|rest|long)(,|$))+$/.test(tiers))
    exit(2, `--tier takes quick, rest, all or long, not "${values.tier}".`)
  if (!(share <= shares)) exit(2, `--shard takes a share such as 1/3, not "${shard}".`)
  if (!/^[1-9]\d*$/.test(jobs)) exit(2, `--jobs takes a whole number above 0, not "${jobs}".`)
  if (!(Number(factor) > 0)) exit(2, `--timeout-factor takes a number above 0, not "${factor}".`)
  if (values.record && (ci || match.length > 0)) exit(2, '--record needs whole parts. Remove --ci and --match.')

  /** A NAME that has only long parts needs no --tier. @param {TestFile[]} files */
  const inTiers = (files) =>
    !values.tier && files.every(({ tier }) => tier === 'long')
      ? files
      : files.filter(({ tier }) => tiers.includes(tier))
  // `npm run docs:pictures` runs that part by name. It takes screenshots, and is no test.
  const wanted = (named.length > 0 ? named : [ALL_FILES.filter(({ id }) => id !== 'console/pictures')]).flatMap(inTiers)
  const [excluded, packages] = [except.flatMap(filesOf), values.changed ? affectedPackages() : undefined]
  const ofCi = ci ? [...TEST_FILES, ...[...LONG_IN_CI, ...Object.keys(CASES_IN_CI)].flatMap(filesOf)] : ALL_FILES
  const selected = ALL_FILES.filter((file) => wanted.includes(file) && ofCi.includes(file) && !excluded.includes(file))
    .filter(({ source, args }) => (packages?.includes(ownerOf(source)) ?? true) && !(args && match.length > 0))
    .map((file) => (ci && match.length === 0 ? { ...file, cases: CASES_IN_CI[file.id] } : file))
  const ofShard = jobsFor(selected).flatMap(({ files }, index) => (index % shares === share - 1 ? files : []))
  const files = selected.filter((file) => ofShard.includes(file))
  if (files.length === 0) exit(values.changed ? 0 : 2, 'The arguments select no test file.')
  if (values.inspect && (files.length > 1 || files[0]?.args)) exit(2, '--inspect needs exactly one test file.')
  return { ...values, files, named: named.flat(), match, jobs: Number(jobs), timeoutFactor: Number(factor) }
}
