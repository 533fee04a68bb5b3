import { readFileSync } from 'node:fs'
import { registerHooks } from 'node:module'

/**
 * Runs first in a test process of mutate.mjs. Loads the sources in HSMLAB_MUTANTS in place of the real ones, and turns on the bug
 * HSMLAB_MUTANT. Without one, it reports each bug that a test file reaches. A line `== PATH` marks the start of that file.
 */

const sources = JSON.parse(readFileSync(process.env.HSMLAB_MUTANTS, 'utf8'))
const [active, seen, print] = [process.env.HSMLAB_MUTANT, new Set(), console.error]

console.error = (...all) => {
  if (typeof all[0] === 'string' && all[0].startsWith('== ')) seen.clear()
  print(...all)
}

globalThis.isMutant = (id) => {
  if (active === undefined && !seen.has(id)) print(`reached ${id}`)
  seen.add(id)
  return String(id) === active
}

registerHooks({
  load: (url, context, next) => (url in sources ? { ...next(url, context), source: sources[url] } : next(url, context)),
})
