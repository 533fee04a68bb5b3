import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

/**
 * Bundles the types of `hsmlab/testing` into one file, because an installed hsmlab has neither the workspace packages nor their libraries.
 * This takes about ten seconds, so it is skipped if the types are unchanged.
 */

const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))))
const TYPES = join(root, 'packages/testing/dist/types')
/** One file for `import` and one for `require`. The compiler distinguishes them by their extension. */
const FILES = ['index.d.ts', 'index.d.cts'].map((name) => join(TYPES, name))

const packages = readdirSync(join(root, 'packages'))

const declarations = packages.flatMap((name) => {
  const folder = join(root, 'packages', name, 'dist/src')
  return readdirSync(folder, { recursive: true })
    .filter((path) => path.endsWith('.d.ts'))
    .map((path) => join(folder, path))
    .toSorted()
})

const digest = () => {
  const hash = createHash('sha256').update(readFileSync(fileURLToPath(import.meta.url)))
  for (const path of declarations) hash.update(readFileSync(path))
  return hash.digest('hex')
}

const heading = `// The types of hsmlab/testing, made from ${digest()}\n`
const isFresh = FILES.every((file) => existsSync(file) && readFileSync(file, 'utf8').startsWith(heading))

if (!isFresh) {
  console.error("hsmlab: bundling the types of 'hsmlab/testing'")
  const { generateDtsBundle } = await import('dts-bundle-generator')
  const entry = {
    filePath: join(root, 'packages/testing/src/index.ts'),
    libraries: { inlinedLibraries: ['io-ts', 'fp-ts', ...packages.map((name) => `@hsmlab/${name}`)] },
    output: { exportReferencedTypes: false, noBanner: true },
    noCheck: true,
  }
  const [types] = generateDtsBundle([entry], { preferredConfigPath: join(root, 'packages/testing/tsconfig.json') })
  mkdirSync(TYPES, { recursive: true })
  for (const file of FILES) writeFileSync(file, `${heading}${types}`)
}
