import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { generateDtsBundle } from 'dts-bundle-generator'
import { root, workspacesIn } from './sources.mjs'

/**
 * Bundles the types of `hsmlab/testing` and `hsmlab/client`, because an installed hsmlab has neither the workspace packages nor their
 * libraries. The declarations come from one project. `tsc -b` would read those of the libraries again for each package.
 */

const TYPES = join(root, 'packages/testing/dist/types')
/** TypeScript 7 loads no package of `@types` unless it is named. */
const NODE_TYPES = '/// <reference types="node" />\n'

console.error("hsmlab: bundling the types of 'hsmlab/testing'")
mkdirSync(TYPES, { recursive: true })
const outDir = mkdtempSync(`${TYPES}-`)
process.on('exit', () => rmSync(outDir, { recursive: true }))

/** Writes a project that finds our packages in `folder`, and returns its path. */
const writeProject = (folder) => {
  const paths = {}
  for (const each of ['packages', 'services'].flatMap((group) =>
    workspacesIn(group).map((name) => join(group, name)),
  )) {
    const { name, exports = {} } = JSON.parse(readFileSync(join(root, each, 'package.json'), 'utf8'))
    for (const [subpath, target] of Object.entries(exports))
      paths[name + subpath.slice(1)] = [join(folder, each, target.default.replace('dist/', ''))]
  }
  const compilerOptions = { paths, outDir, rootDir: root, types: ['node'], composite: false, noCheck: true }
  const project = {
    extends: join(root, 'tsconfig.base.json'),
    compilerOptions,
    files: ['../../src/index.ts', '../../src/client/index.ts'],
  }
  writeFileSync(join(outDir, 'tsconfig.json'), JSON.stringify(project))
  return join(outDir, 'tsconfig.json')
}

const compiler = join(root, 'node_modules/typescript/bin/tsc')
execFileSync(process.execPath, [compiler, '-p', writeProject(root), '--singleThreaded'], { stdio: 'inherit' })
const entries = ['index.d.ts', 'client/index.d.ts'].map((file) => ({
  filePath: join(outDir, 'packages/testing/src', file),
  libraries: { inlinedLibraries: ['io-ts', 'fp-ts'] },
  output: { exportReferencedTypes: false, noBanner: true },
}))
const [index, client] = generateDtsBundle(entries, { preferredConfigPath: writeProject(outDir) })
// One file for `import` and one for `require`. The compiler distinguishes them by their extension.
for (const [name, types] of Object.entries({ index, client }))
  for (const extension of ['d.ts', 'd.cts']) writeFileSync(join(TYPES, `${name}.${extension}`), NODE_TYPES + types)
