import { existsSync } from 'node:fs'
import { mkdir, readFile, symlink, writeFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import { isRunning } from '@hsmlab/adapter-node/local'
import { NODE } from '@hsmlab/ports/programs'
import { bin, makeHome } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { smallDisk } from '../support/small-disk.ts'
import { until } from '../support/until.ts'

/** Each Node process of a test gets these defects, and a signal triggers one. */
const DEFECTS = `process.on('SIGURG', () => { throw new RangeError('planted beside "a secret"') })
process.on('SIGWINCH', () => { for (const all = []; ; ) all.push(new Array(1e6).fill(0.5)) })`

const DEATHS = [
  ['an uncaught error', 'SIGURG', /RangeError: planted beside \\?"…/],
  ['a full heap', 'SIGWINCH', /FATAL ERROR: .*heap out\s+of\s+memory/s],
  ['a kill', 'SIGKILL', /killed/],
] as const

const projectWithDefects = async (t: ExecutionContext) => {
  const home = await makeHome(t)
  await writeFile(home.file('defects.cjs'), DEFECTS)
  await mkdir(home.file('node_modules'))
  await symlink(root, home.file('node_modules/hsmlab'))
  const env = {
    ...process.env,
    HSMLAB_DATA: home.data,
    HSMLAB_BUG_FILE: home.file('bugs'),
    NODE_OPTIONS: `--max-old-space-size=200 --require ${home.file('defects.cjs')}`,
  }
  const node = (...args: ReadonlyArray<string>) => run(NODE, args, { cwd: home.folder, env })
  return { ...home, node, hsmlab: (...args: ReadonlyArray<string>) => node(bin('hsmlab'), ...args) }
}

/** Defines `kill`, which sends the signal to the instance on a data folder, and waits until its process is gone. */
const killer = (signal: string): string => `const kill = async (data) => {
  const { pid } = JSON.parse(process.getBuiltinModule('fs').readFileSync(data + '/instance.json'))
  process.kill(pid, '${signal}')
  try { while (process.kill(pid, 0)) await new Promise((done) => setTimeout(done, 20)) } catch { return }
}`

/** A suite that ignores a failed call and a failed stop. With the argument `own`, its cluster has options of its own. */
const suite = (signal: string): string => `import { startCluster } from 'hsmlab/testing'
${killer(signal)}
const cluster = await startCluster(process.argv[2] === 'own' ? { empty: true, hsmQuota: 9 } : {})
await kill(cluster.dataDirectory)
await cluster.status().catch((error) => console.log('call: ' + error.message))
await cluster.stop().catch((error) => console.log('stop: ' + error.message))`

for (const [death, signal, reason] of DEATHS) {
  test(`after ${death}, status and logs give the reason, and the log keeps it after a restart`, async (t) => {
    const { hsmlab, data, file } = await projectWithDefects(t)
    const up = () => hsmlab('up', '--detach', '--empty', '--port', '0', '--no-console', '--json')
    t.teardown(() => hsmlab('down'))
    const { pid } = JSON.parse((await up()).stdout.toString()) as { pid: number }
    process.kill(pid, signal)
    await until(
      async () => isRunning(pid),
      (isAlive) => !isAlive,
    )
    const [status, logs] = [await hsmlab('status'), await hsmlab('logs', '-n', '1')]
    t.is(status.status, 3)
    for (const { text } of [status, logs]) t.regex(text, reason)

    t.is((await up()).status, 0)
    await hsmlab('down')
    t.is(
      (await hsmlab('status')).text.trim(),
      `hsmlab: hsmlab is not running on ${data}. Start it with: hsmlab up --data ${data}`,
    )
    const log = await readFile(`${data}/hsmlab.log`, 'utf8')
    t.like(
      log.split('\n').filter((line) => reason.test(line)),
      { length: 1 },
    )
    t.false(log.includes('a secret'))
    t.is(existsSync(file('bugs')), signal !== 'SIGKILL')
  })

  test(`after ${death}, hsmlab run gives the reason and fails, although its command succeeds`, async (t) => {
    const { hsmlab } = await projectWithDefects(t)
    const program = `${killer(signal)}; kill(process.env.HSMLAB_DATA)`
    const { status, stderr } = await hsmlab('run', '--empty', '--', NODE, '-e', program)
    t.regex(stderr, reason)
    t.is(status, 125)
  })

  test(`after ${death}, the calls and the stop of the Node kit give the reason`, async (t) => {
    const { node, file } = await projectWithDefects(t)
    await writeFile(file('suite.mjs'), suite(signal))
    const [call = '', stop = ''] = (await node('suite.mjs', 'own')).stdout.toString().split('stop: ')
    for (const text of [call, stop]) t.regex(text, reason)
  })
}

for (const [instance, options] of [
  ["the run's instance", 'none'],
  ['a further instance', 'own'],
] as const) {
  test(`a crash of ${instance} under a kit reaches the kit, and fails the run`, async (t) => {
    const { hsmlab, file } = await projectWithDefects(t)
    await writeFile(file('suite.mjs'), suite('SIGURG'))
    const { status, stdout, stderr } = await hsmlab('run', '--empty', '--', NODE, 'suite.mjs', options)
    t.regex(stdout.toString(), /^stop: .*RangeError: planted/m)
    t.regex(stderr, /RangeError: planted/)
    t.is(status, 125)
  })
}

test('a run keeps the exit code of a failed command after a crash, and a stop by the command is no crash', async (t) => {
  const { hsmlab } = await projectWithDefects(t)
  const program = `${killer('SIGURG')}; kill(process.env.HSMLAB_DATA).then(() => process.exit(7))`
  t.is((await hsmlab('run', '--empty', '--', NODE, '-e', program)).status, 7)
  t.is((await hsmlab('run', '--empty', '--', NODE, bin('hsmlab'), 'down')).status, 0)
})

test('a suite that never stops its crashed cluster fails at its exit', async (t) => {
  const { node, file } = await projectWithDefects(t)
  await writeFile(file('suite.mjs'), suite('SIGKILL').replace(/.*cluster\.stop.*/, ''))
  const { status, stderr } = await node('suite.mjs', 'own')
  t.regex(stderr, /killed by SIGKILL/)
  t.is(status, 1)
})

test('SIGHUP stops an instance cleanly, although its disk is too full for its last messages', async (t) => {
  const { hsmlab, data } = await projectWithDefects(t)
  const disk = await smallDisk(t, data, 64)
  if (disk === undefined) return
  const started = await hsmlab('up', '--detach', '--empty', '--port', '0', '--no-console', '--json')
  const { pid } = JSON.parse(started.stdout.toString()) as { pid: number }
  await disk.fill()
  process.kill(pid, 'SIGHUP')
  await until(
    async () => isRunning(pid),
    (isAlive) => !isAlive,
  )
  t.regex((await hsmlab('status')).text, /is not running on \S+ Start it with/)
})
