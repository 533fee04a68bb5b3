import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { stripTypeScriptTypes } from 'node:module'
import { dirname, join, relative, resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { decodedMappings, TraceMap } from '@jridgewell/trace-mapping'

/**
 * Merges V8's coverage of bundles with that of the sources which tests import, for c8. c8 cannot do this itself: a source file is in many bundles, and
 * c8 counts the functions that one bundle omits as covered.
 */

const SOURCE = /\/src\/.*\.tsx?$/
const BUNDLES = 'packages/cli/dist/bundle'

const filesUnder = (folder) => readdirSync(folder, { recursive: true }).map((path) => join(folder, path))

/** For each of our sources, and each bundle with a source map: 1 at the offset of each character that any process executed. */
const executedOffsets = (root, rawFolder) => {
  const scripts = new Map()
  const prefix = `${pathToFileURL(root).href}/`
  for (const file of filesUnder(rawFolder)) {
    const text = readFileSync(file, 'utf8')
    // A process that was killed while it wrote leaves an incomplete file.
    if (!text.trimEnd().endsWith('}')) continue
    for (const { url, functions } of JSON.parse(text).result) {
      if (!url.startsWith(prefix) || url.includes('/node_modules/')) continue
      const path = fileURLToPath(url)
      if (!scripts.has(path)) {
        const isMapped = SOURCE.test(path) || existsSync(`${path}.map`)
        scripts.set(path, isMapped ? new Uint8Array(readFileSync(path, 'utf8').length) : undefined)
      }
      const total = scripts.get(path)
      if (total === undefined) continue
      const executed = new Uint8Array(total.length)
      // V8 lists outer ranges before the ranges inside them.
      for (const { count, startOffset, endOffset } of functions.flatMap(({ ranges }) => ranges)) {
        executed.fill(Math.min(count, 1), startOffset, endOffset)
      }
      for (let offset = 0; offset < total.length; offset += 1) total[offset] |= executed[offset]
    }
  }
  return scripts
}

/** The offset at which each line starts, and one past the end of the text. */
const lineStarts = (text) => [0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1), text.length + 1]

/** As Node runs it: with spaces in place of the types. */
const codeOf = (path) => stripTypeScriptTypes(readFileSync(path, 'utf8'))

/** For each source file, a sparse array by line: whether code of that line was executed. Lines without code have no entry. */
const executedLines = (root, scripts) => {
  const bundles = filesUnder(join(root, BUNDLES)).filter((path) => path.endsWith('.js'))
  const sources = new Map()
  for (const [path, executed] of scripts) {
    if (!SOURCE.test(path)) continue
    const code = codeOf(path)
    const [starts, lines] = [lineStarts(code), sources.getOrInsert(relative(root, path), [])]
    for (const [line, text] of code.split('\n').entries()) {
      if (/^\s*[^\s/*]/.test(text)) lines[line] = executed[starts[line] + text.search(/\S/)] === 1
    }
  }
  for (const path of new Set([...scripts.keys(), ...bundles])) {
    if (!existsSync(`${path}.map`)) continue
    const map = new TraceMap(readFileSync(`${path}.map`, 'utf8'))
    const linesBySource = map.sources.map((name) => {
      const source = relative(root, resolve(dirname(path), name))
      if (SOURCE.test(source) && !source.includes('node_modules/') && !sources.has(source)) sources.set(source, [])
      return sources.get(source)
    })
    if (linesBySource.every((lines) => lines === undefined)) continue
    const starts = lineStarts(readFileSync(path, 'utf8'))
    const executed = scripts.get(path) ?? []
    for (const [row, segments] of decodedMappings(map).entries()) {
      for (const [column, source, line] of segments) {
        const lines = linesBySource[source]
        if (lines !== undefined) lines[line] ||= executed[starts[row] + column] === 1
      }
    }
  }
  return sources
}

/** One range for each run of lines that were not executed. As in c8, it includes the comments and blank lines inside it. */
const missedRanges = (lines, starts) => {
  const ranges = []
  let open
  lines.forEach((isExecuted, line) => {
    if (isExecuted) return void (open = undefined)
    if (open === undefined) ranges.push((open = { startOffset: starts[line], count: 0 }))
    open.endOffset = starts[line + 1] - 1
  })
  return ranges
}

/** A source that is in no bundle has only types and re-exports, or runs only in a browser. */
const hasCode = (root, source) => source.endsWith('.tsx') || /=>|\bfunction\b/.test(codeOf(join(root, source)))

/** Reads the files that NODE_V8_COVERAGE wrote to `rawFolder`. Returns coverage in the same format, with the sources as its scripts. */
export const sourceCoverage = (root, rawFolder, sources) => {
  const linesOf = executedLines(root, executedOffsets(root, rawFolder))
  const result = sources
    .filter((source) => SOURCE.test(source) && (linesOf.has(source) || hasCode(root, source)))
    .map((source) => {
      const text = readFileSync(join(root, source), 'utf8')
      const whole = { startOffset: 0, endOffset: text.length, count: linesOf.has(source) ? 1 : 0 }
      const ranges = [whole, ...missedRanges(linesOf.get(source) ?? [], lineStarts(text))]
      const url = pathToFileURL(join(root, source)).href
      return { scriptId: source, url, functions: [{ functionName: '', isBlockCoverage: true, ranges }] }
    })
  return { result }
}
