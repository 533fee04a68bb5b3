import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../support/repository.ts'
import { appendixPages } from './appendix.ts'

/** The program of `npm run docs:appendix`. */
for (const [path, text] of await appendixPages()) writeFileSync(join(root, path), text)
