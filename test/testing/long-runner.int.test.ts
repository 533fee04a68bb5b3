import { existsSync, readFileSync } from 'node:fs'
import { cp, mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { temporaryFolder } from '../support/ci/machine.ts'
import { root } from '../support/repository.ts'
import { killGroup, launch, run } from '../support/run.ts'
import { until } from '../support/until.ts'

/** Runs `test:long` in a small repository, whose parts are scripts. */

/** Leaves a daemon with its own session and an empty environment. */
const DAEMON = `const daemon = spawn(process.execPath, ['-e', 'setTimeout(() => {}, 600_000)'], { env: {}, detached: true, stdio: 'inherit' })
daemon.unref()
fs.writeFileSync('daemon', String(daemon.pid))`

const PARTS = {
  passes: "fs.appendFileSync('runs', process.env.HSMLAB_SEED + '\\n')",
  fails: "process.exitCode = fs.existsSync('fixed') ? 0 : 1",
  leaks: DAEMON,
  hangs: `${DAEMON}\nsetTimeout(() => {}, 600_000)`,
}

const makeRepository = async (t: ExecutionContext) => {
  const cwd = await temporaryFolder(t)
  await cp(join(root, 'scripts'), join(cwd, 'scripts'), { recursive: true })
  for (const folder of ['packages/cli/bin', 'services', 'test', 'chaos'])
    await mkdir(join(cwd, folder), { recursive: true })
  for (const [name, script] of Object.entries(PARTS)) await writeFile(join(cwd, `chaos/${name}.yaml`), script)
  const program = `import fs from 'node:fs'
    import { spawn } from '${pathToFileURL(join(root, 'packages/ports/dist/test/programs.js')).href}'
    eval(fs.readFileSync(process.argv[4], 'utf8'))`
  await writeFile(join(cwd, 'packages/cli/bin/hsmlab.mjs'), program)
  await writeFile(join(cwd, 'scripts/test-runner/long-seconds.json'), '{ "chaos/hangs": 100 }')
  const [runner, options] = ['scripts/test-runner/test-long.mjs', { cwd, env: { PATH: process.env['PATH'] } }]
  const read = (path: string): string => (existsSync(path) ? readFileSync(path, 'utf8') : '')
  return {
    cwd,
    seeds: () => read(join(cwd, 'runs')).trim().split('\n'),
    start: (...args: ReadonlyArray<string>) => launch(NODE, [runner, ...args], options),
    long: (...args: ReadonlyArray<string>) => run(NODE, [runner, ...args], options),
    daemon: async () => {
      const pid = read(join(cwd, 'daemon'))
      return pid === '' ? 'not started' : /^State:\s+[^Z\s]/m.test(read(`/proc/${pid}/status`)) ? 'running' : 'gone'
    },
  }
}

test('--resume repeats only the parts that have not passed, and says if the sources have changed', async (t) => {
  const { cwd, long, seeds } = await makeRepository(t)
  const first = await long('passes', 'fails')
  t.is(first.status, 1)
  t.true(first.text.includes(`Run again: HSMLAB_SEED=${seeds()[0]} npm run test:long -- chaos/fails\n`), first.text)
  t.is((await long('passes', 'fails', '--resume')).status, 1)
  for (const path of ['fixed', 'test/fix.ts']) await writeFile(join(cwd, path), '')
  const resumed = await long('passes', 'fails', '--resume')
  t.regex(resumed.text, /before the sources last changed, and were not repeated: 1\n2 passed, 0 failed/)
  t.deepEqual([resumed.status, seeds().length], [0, 1])
})

test('each run has a new seed, except in CI', async (t) => {
  const { long, seeds } = await makeRepository(t)
  for (const options of [['--ci'], [], []]) await long('passes', ...options)
  t.deepEqual([seeds()[0], new Set(seeds()).size], ['1', 3])
})

test('no process outlives a part that passes', async (t) => {
  const { long, daemon } = await makeRepository(t)
  t.deepEqual([(await long('leaks')).status, await daemon()], [0, 'gone'])
})

test('a part that exceeds its time fails, and its processes are stopped', async (t) => {
  const { long, daemon } = await makeRepository(t)
  const { status, text } = await long('hangs', '--timeout-factor', '0.03')
  t.regex(text, /TIMEOUT .* chaos\/hangs\n.*stopped after 0.03 times its usual 100 s/s)
  t.is(status, 1)
  t.not(await daemon(), 'running')
})

test('no process outlives kill -9 of the runner', async (t) => {
  const { start, daemon } = await makeRepository(t)
  const runner = start('hangs')
  await until(daemon, (state) => state === 'running')
  killGroup(runner)
  t.is(await until(daemon, (state) => state !== 'running'), 'gone')
})
