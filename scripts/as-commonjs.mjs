import { init, parse } from 'es-module-lexer'

/**
 * Turns a file that esbuild has split off as an ES module into CommonJS. Node 20 can keep the compiled code of scripts
 * only, and esbuild splits ES modules only. Imported names become constants, so no export may change later.
 */

await init()

const HERE = 'const hereUrl=require("node:url").pathToFileURL(__filename).href;'

/** `a,b as c` of an import or export list, as `a,b:c` or `a,c:b`. */
const members = (list, renamed) => list.replaceAll(/([\w$]+) as ([\w$]+)/g, renamed)

/** What an import statement binds, as patterns of `const`. A default import is always of a CommonJS module. */
const patternsOf = (statement) => {
  const [, whole, list] = /^import\s*(?:\*\s*as )?([\w$]+(?=[ ,]))?,?\s*(\{.*\})?\s*(?:from)?\s*"/s.exec(statement)
  return [whole, list && members(list, '$1:$2')].filter((pattern) => pattern !== undefined)
}

const requiring = (statement, specifier) => {
  const call = `require(${JSON.stringify(specifier)});`
  const patterns = patternsOf(statement)
  return patterns.length === 0 ? call : patterns.map((pattern) => `const ${pattern}=${call}`).join('')
}

/** The one export statement, which esbuild writes last. */
const exportsOf = (text, start) => {
  const [statement, list] = /^export\s*(\{[^}]*\})/.exec(text.slice(start)) ?? []
  if (statement === undefined) throw new Error(`unknown kind of export: ${text.slice(start, start + 60)}`)
  return { start, end: start + statement.length, text: `module.exports=${members(list, '$2:$1')}` }
}

/** `isProgram`: it may use `await` outside functions, and exports the promise of its end. */
export const asCommonJs = (text, isProgram) => {
  const [imports, [firstExport]] = parse(text)
  const head = ['"use strict";']
  if (imports.some(({ type }) => type === 'import-meta')) head.push(HERE)
  const changes = imports.map(({ type, specifier, importStart: start, importEnd: end }) => {
    if (type === 'import-meta') return { start, end, text: '({url:hereUrl})' }
    if (type === 'dynamic') {
      if (specifier === undefined) throw new Error(`an import without a fixed name: ${text.slice(start, end)}`)
      return { start, end, text: `Promise.resolve(${JSON.stringify(specifier)}).then(require)` }
    }
    head.push(requiring(text.slice(start, end), specifier))
    return { start, end, text: '' }
  })
  if (firstExport !== undefined) changes.push(exportsOf(text, firstExport.exportStart))
  const body = changes.map((change, i) => text.slice(changes[i - 1]?.end ?? 0, change.start) + change.text).join('')
  const whole = body + text.slice(changes.at(-1)?.end ?? 0)
  return head.join('') + (isProgram ? `module.exports=(async()=>{${whole}\n})()\n` : whole)
}
