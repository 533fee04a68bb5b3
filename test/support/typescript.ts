import { createRequire } from 'node:module'
import { join } from 'node:path'
import type TypeScript from '../../node_modules/dts-bundle-generator/node_modules/typescript/lib/typescript.js'
import { root } from './repository.ts'

export type { TypeScript }

/** TypeScript 7 has no stable API, so this is the older compiler that bundles the declarations. */
export const loadCompiler = (): typeof TypeScript =>
  createRequire(join(root, 'node_modules/dts-bundle-generator/package.json'))('typescript') as typeof TypeScript
