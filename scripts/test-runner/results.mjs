// @ts-check
/** @import { Result, Settings, TestFile } from './types.d.ts' */
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { ownerOf, root, sourcesIn, stateOf } from '../build/sources.mjs'
import { OUTPUT } from './long-parts.mjs'

/** Stores the last result of each file for `--resume`, with the state of the sources at the start of its run. */

const INPUTS = readdirSync(root, { withFileTypes: true }).flatMap((entry) => {
  if (entry.isFile()) return /\.(md|m?js|json|yml|toml)$|Dockerfile/.test(entry.name) ? [entry.name] : []
  return /^(packages|services|test|scripts|chaos|docs|examples)$/.test(entry.name) ? sourcesIn(entry.name) : []
})
const WHOLE_STATE = stateOf(INPUTS)

/** The files at the top of test/ check the whole repository. @type {Map<string, string>} */
const states = new Map([['test', WHOLE_STATE]])

/** @param {string} owner */
const stateOfOwner = (owner) => {
  if (!states.has(owner)) states.set(owner, stateOf(INPUTS.filter((path) => path.startsWith(`${owner}/`))))
  return states.get(owner)
}

/** @param {TestFile} file */
const pathOf = ({ id }) => join(root, OUTPUT, `${id}.json`)

/** Without a result, the file is stored as unfinished. @type {(file: TestFile, settings: Settings, result?: Result) => void} */
export const storeResult = (file, { seed, match, 'no-build': isUnbuilt }, result) => {
  const [draft, state] = [`${pathOf(file)}.${process.pid}`, stateOfOwner(ownerOf(file.source))]
  mkdirSync(dirname(draft), { recursive: true })
  writeFileSync(
    draft,
    JSON.stringify({ result, seed, isUnbuilt, titles: file.cases ?? match, state, wholeState: WHOLE_STATE }),
  )
  renameSync(draft, pathOf(file))
}

/** @type {(file: TestFile) => { result?: Result, seed?: number, isUnbuilt?: true, titles?: string[], state?: string, wholeState?: string }} */
export const storedFor = (file) => JSON.parse((existsSync(pathOf(file)) && readFileSync(pathOf(file), 'utf8')) || '{}')

/**
 * The stored result, if the same tests have all passed with this seed, and their package or subject is unchanged. `isOutdated` means that
 * another part of the repository has changed since.
 * @type {(file: TestFile, settings: Settings) => (Result & { isOutdated: boolean }) | undefined}
 */
export const earlierPassOf = (file, settings) => {
  const { result, seed, isUnbuilt, titles, state, wholeState } = storedFor(file)
  // A run with --no-build may have tested older programs.
  if (isUnbuilt && !settings['no-build']) return undefined
  const isSameRun = seed === settings.seed && ['', String(file.cases ?? settings.match)].includes(String(titles))
  const hasPassed = result?.failed === 0 && result.leftOut.length === 0 && state === stateOfOwner(ownerOf(file.source))
  return isSameRun && hasPassed ? { ...result, isOutdated: wholeState !== WHOLE_STATE } : undefined
}
