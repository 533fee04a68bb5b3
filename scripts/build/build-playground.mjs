import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { build } from 'esbuild'
import { buildCluster, drive, newWorld, writeImage } from '../../packages/lab/simulation/src/cluster/index.ts'
import { ground } from '../../packages/lab/simulation/src/ground.ts'
import { forBrowsers } from './bundle.mjs'
import { root } from './sources.mjs'

/** Packs the playground of the console: static files for any web server. */

const SOURCE = 'packages/lab/console/src'
const PLAYGROUND = join(root, 'packages/lab/console/dist/playground')

/** The disks of a ready cluster. They are prebuilt, because building a cluster takes a browser several seconds. */
const clusterImage = async () => {
  const world = newWorld(ground, 'playground', 'real')
  const options = { syncPeriodMillis: 1000, waivedFor: [], hasSecondProxy: false, snapshots: false }
  const { image } = await drive(world, buildCluster(world, options))
  return writeImage(image())
}

/** The page lists the files that its script imports, so that a browser requests them all at once. */
const pageWith = ({ outputs }) => {
  const named = (name) => Object.entries(outputs).find(([path]) => path.endsWith(`/${name}`))?.[1]
  const importsOf = (name) =>
    (named(name)?.imports ?? [])
      .filter(({ external }) => external !== true)
      .flatMap(({ path }) => [basename(path), ...importsOf(basename(path))])
  const links = [...new Set(importsOf('main.js'))].map((name) => `<link rel="modulepreload" href="${name}" />\n  `)
  const page = readFileSync(join(root, SOURCE, 'playground/index.html'), 'utf8')
  return page.replace('</head>', `  ${links.join('  ')}</head>`)
}

rmSync(PLAYGROUND, { recursive: true, force: true })
const { metafile } = await build({
  ...forBrowsers,
  entryPoints: {
    main: join(SOURCE, 'playground/main.tsx'),
    simulation: join(SOURCE, 'playground/worker.ts'),
    worker: join(SOURCE, 'history/worker.ts'),
    styles: join(SOURCE, 'main.css'),
  },
  outdir: PLAYGROUND,
  splitting: true,
  write: true,
  metafile: true,
})
writeFileSync(join(PLAYGROUND, 'index.html'), pageWith(metafile))
writeFileSync(join(PLAYGROUND, 'cluster.json'), await clusterImage())
console.log(`hsmlab: the playground is in ${PLAYGROUND}. Any web server can serve it.`)
