import { registerHooks } from 'node:module'
import { runPack } from './ava-in-packs.mjs'

/** Usage: ava pack.mjs -- FILE... Runs several test files in one process, which loads the sources once for all of them. */

const sources = process.argv.splice(2)
if (sources.length === 0) throw new Error('Name a test file, or run all with: npm test')

const IN_PACKS = import.meta.resolve('./ava-in-packs.mjs')
const hooks = registerHooks({ resolve: (name, context, next) => next(name === 'ava' ? IN_PACKS : name, context) })
await runPack(sources)
hooks.deregister()
