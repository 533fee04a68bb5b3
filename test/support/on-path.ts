import { join } from 'node:path'
import { root } from './repository.ts'

/** A shell command that puts the programs of this checkout on the PATH, as the README does. */
export const PROGRAMS_ON_PATH = `export PATH='${join(root, 'node_modules/.bin')}':"$PATH"`
