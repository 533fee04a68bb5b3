import { spawnSync } from 'node:child_process'
import { setTimeout } from 'node:timers/promises'
import { root, sources, stateOf } from './sources.mjs'

/** `npm run watch [-- COMMAND…]`: rebuilds after each source change. After each successful build it runs COMMAND, such as a test. */

const POLL_MILLIS = 700

const succeeds = (program, ...args) => {
  const { error, status } = spawnSync(program, args, { cwd: root, stdio: 'inherit' })
  if (error !== undefined) console.error(`hsmlab: ${program} cannot be started: ${error.code}`)
  return status === 0
}

for (;;) {
  const state = stateOf(sources())
  const isBuilt = succeeds(process.execPath, 'scripts/build/build.mjs')
  if (isBuilt && process.argv.length > 2) succeeds(...process.argv.slice(2))
  console.error(`hsmlab: ${isBuilt ? 'built' : 'the build failed'}; waiting for changes`)
  while (stateOf(sources()) === state) await setTimeout(POLL_MILLIS)
}
