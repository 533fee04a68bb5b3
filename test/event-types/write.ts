import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../support/repository.ts'
import { generatedFiles } from './generated-files.ts'

/** The second program of `npm run docs:appendix`. */
for (const [path, text] of generatedFiles()) writeFileSync(join(root, path), text)
