import { delimiter, join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'

/** What scripts/test-runner/test.mjs and scripts/test-runner/test-long.mjs need to start ava and to count its results. */

export const AVA = 'node_modules/ava/entrypoints/cli.mjs'

/** Node reads extra certificates at each start, in 0.15 s, and tests start it thousands of times. Only npm needs them. */
export const testEnvironment = () => {
  const { NODE_EXTRA_CA_CERTS: HSMLAB_REGISTRY_CA_CERTS, ...inherited } = process.env
  const PATH = [join(import.meta.dirname, 'bin'), inherited.PATH].join(delimiter)
  return { ...inherited, HSMLAB_REGISTRY_CA_CERTS, PATH, AWS_EC2_METADATA_DISABLED: 'true' }
}

/**
 * Parses ava's output. A test that cannot run here logs `left out: REASON` (`leaveOut` of @hsmlab/ports/programs), and ava counts it as
 * passed. The result lists such a test only under `leftOut`, with its first reason.
 */
export const readAvaOutput = (output) => {
  const result = { passed: 0, failed: 0, leftOut: [] }
  // ava repeats the failures below this line. Its symbols depend on whether the terminal supports Unicode.
  const [list] = stripVTControlCharacters(output).split(/^ {2}─$/m)
  for (const [, mark, logs] of list.matchAll(/^ {2}([✔√✘×]) .*\n((?:(?: {4}[ℹi] | {6}).*\n)*)/gm)) {
    const reason = /^ {4}[ℹi] left out: (.*)$/m.exec(logs)?.[1]
    if ('✘×'.includes(mark)) result.failed += 1
    else if (reason === undefined) result.passed += 1
    else result.leftOut.push(reason)
  }
  return result
}

/** One indented line for each reason, with the number of its tests. */
export const reasonLines = (reasons) =>
  [...new Set(reasons)].map((reason) => `    ${reasons.filter((each) => each === reason).length} × ${reason}`)
