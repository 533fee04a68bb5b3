import { enableCompileCache } from 'node:module'
import { join } from 'node:path'

/** Halves the time in which a process loads our sources. NODE_COMPILE_CACHE would also reach the programs under test. */

enableCompileCache(join(import.meta.dirname, '../../dist/compile-cache'))
