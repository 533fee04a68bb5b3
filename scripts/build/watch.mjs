import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, watch } from 'node:fs'
import { dirname, join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { root, sources } from './sources.mjs'

/**
 * `npm run watch [-- COMMAND…]`: rebuilds, including the bundles, after each source change. After each successful build it runs COMMAND,
 * such as a test, and waits for it.
 */

/** An editor or git changes several files in a row. */
const SETTLE_MILLIS = 100

const command = process.argv.slice(2)

const say = (text) => console.error(`hsmlab: ${text}`)

/** Resolves to whether the program succeeded. */
const run = async (program, ...args) => {
  try {
    const [status] = await once(spawn(program, args, { cwd: root, stdio: 'inherit' }), 'exit')
    return status === 0
  } catch (error) {
    say(`${program} cannot be started: ${error.code}`)
    return false
  }
}

const foldersAbove = (path) => (path === '.' ? [] : [dirname(path), ...foldersAbove(dirname(path))])

/** Resolves at the next change. Watches folder by folder: a recursive watch would cover dist/ too. */
const nextChange = () =>
  new Promise((resolve) => {
    const files = sources()
    const folders = new Set(files.flatMap(foldersAbove))
    const watchers = [...folders]
      .filter((folder) => existsSync(join(root, folder)))
      .map((folder) =>
        watch(join(root, folder), (_, name) => {
          if (name === 'dist' || (folder === '.' && !files.includes(name))) return
          for (const watcher of watchers) watcher.close()
          resolve()
        }),
      )
  })

for (;;) {
  const changed = nextChange()
  const isBuilt = await run(process.execPath, 'scripts/build/build.mjs')
  if (isBuilt && command.length > 0) await run(...command)
  say(`${isBuilt ? 'built' : 'the build failed'}; waiting for changes`)
  await changed
  await setTimeout(SETTLE_MILLIS)
}
