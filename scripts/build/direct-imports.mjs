import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { init, parse } from 'es-module-lexer'

/**
 * Rewrites imports from our packages to point at the files that define the names. esbuild treats an import from an index as an import of
 * everything behind it, so `hsmlab status` would load the ciphers to get one codec. `sideEffects: false` does not change that. The rewrite
 * is safe because our files do nothing on import.
 */

await init()

/** The compiled file that `specifier` resolves to in `file`, or `undefined` for third-party code. */
export const ourFile = (specifier, file) => {
  if (specifier.startsWith('@hsmlab/')) return fileURLToPath(import.meta.resolve(specifier))
  return specifier.startsWith('.') ? join(dirname(file), specifier) : undefined
}

const reexports = new Map()
const reexportsOf = (file) => {
  if (!reexports.has(file)) {
    const [, all] = parse(readFileSync(file, 'utf8'))
    const named = all.filter(({ type, importName }) => type === 'reexport' && importName !== null)
    reexports.set(file, new Map(named.map((each) => [each.name, each])))
  }
  return reexports.get(file)
}

const originOf = (file, name) => {
  const reexport = reexportsOf(file).get(name)
  const next = reexport && ourFile(reexport.from, file)
  return next === undefined ? { file, name } : originOf(next, reexport.importName)
}

/** The text of a compiled file with direct imports. Line numbers are preserved. */
export const withDirectImports = (text, path) =>
  text.replaceAll(/^import \{([^}]+)\} from ["'](@hsmlab\/[^"']+)["'];/gm, (_, list, specifier) =>
    list
      .split(',')
      .filter((member) => member.trim() !== '')
      .map((member) => {
        const [imported, local = imported] = member.trim().split(' as ')
        const { file, name } = originOf(ourFile(specifier, path), imported)
        return `import { ${name} as ${local} } from ${JSON.stringify(file)};`
      })
      .join(' ')
      .concat(list.replaceAll(/[^\n]/g, '')),
  )

/** Matches the paths of our compiled files. */
const COMPILED = /[\\/](packages|services)[\\/][^\\/]+[\\/]dist[\\/].*\.js$/

/** The plugin for esbuild. */
export const directImports = {
  name: 'direct-imports',
  setup: (bundler) =>
    bundler.onLoad({ filter: COMPILED }, ({ path }) => ({
      contents: withDirectImports(readFileSync(path, 'utf8'), path),
    })),
}
