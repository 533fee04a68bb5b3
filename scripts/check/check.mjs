import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { root } from '../build/sources.mjs'

/**
 * `npm run check`, after the build. It stops at the first step that fails. The commands of one step run side by side.
 *   --boundaries  only the first step
 */

const STEPS = [
  ['turbo boundaries --no-update-notifier'],
  // The later steps read the declarations that the type check writes.
  ['npm run check:types', 'npm run format:check', 'node scripts/check/check-words.mjs'],
  ['npm run lint', 'node scripts/check/check-results.mjs'],
  ['npm run check:native', 'npm run unused'],
]

const env = { ...process.env, TURBO_TELEMETRY_DISABLED: '1' }

const succeeds = async (command) => {
  const [status] = await once(spawn(command, { cwd: root, env, shell: true, stdio: 'inherit' }), 'exit')
  return status === 0
}

for (const commands of process.argv.includes('--boundaries') ? STEPS.slice(0, 1) : STEPS) {
  if ((await Promise.all(commands.map(succeeds))).includes(false)) process.exit(1)
}
