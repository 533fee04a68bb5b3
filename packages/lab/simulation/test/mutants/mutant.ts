import { readFile } from 'node:fs/promises'
import { build, type Plugin } from 'esbuild'

/** A planted bug: replaces `search` in a copy of `module`, which is the path of a source from its package's folder on. */
export type Mutant = Readonly<{ name: string; module: string; search: string; replacement: string }>

/** A named bug, the promise that it breaks, and the seeds within which the simulation must detect it. */
export type PlantedBug = Readonly<{
  title: string
  promise: string
  /** A seed from which the bug is detected soon. CI plants the bugs that have one. */
  first?: number
  mutant: Mutant
}>

const planting = ({ name, module, search, replacement }: Mutant): Plugin => ({
  name,
  setup: (bundler) => {
    let isPlanted = false
    bundler.onLoad({ filter: new RegExp(`/${module.replaceAll('.', '\\.')}$`) }, async ({ path }) => {
      const source = await readFile(path, 'utf8')
      isPlanted ||= source.includes(search)
      return { contents: source.replaceAll(search, replacement), loader: 'ts' }
    })
    const text = `the planted bug "${name}" fits nowhere any more: ${module} does not hold\n${search}`
    bundler.onEnd(() => ({ errors: isPlanted ? [] : [{ text }] }))
  },
})

/** Bundles the script `from` with a planted bug into the file `to`. Rejects if the bug's search text is not found. */
export const bundleWith = async (mutant: Mutant, from: string, to: string): Promise<void> => {
  await build({
    entryPoints: [from],
    outfile: to,
    bundle: true,
    platform: 'node',
    format: 'esm',
    mainFields: ['module', 'main'],
    logLevel: 'silent',
    plugins: [planting(mutant)],
    banner: { js: "import { createRequire } from 'node:module'\nconst require = createRequire(process.argv[1])" },
  })
}
