import { once } from 'node:events'
import { readdir, readFile, symlink } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import { isRunning } from '@hsmlab/adapter-node/local'
import { NODE } from '@hsmlab/ports/programs'
import { hsmsOf, makeKey, succeeds } from '../support/cluster.ts'
import { bin, type Home, makeHome, up } from '../support/instance.ts'
import { labelsOf, replayGivesTheLiveState } from '../support/nats-services.ts'
import { killGroup, launch } from '../support/run.ts'
import { until } from '../support/until.ts'

/** A home whose data folder is a link to that of a running `hsmlab run`. */
const startRun = async (t: ExecutionContext, ...args: ReadonlyArray<string>): Promise<Home> => {
  const home = await makeHome(t)
  const command = ['sh', '-c', 'echo "$HSMLAB_DATA"; exec sleep 600']
  const child = launch(NODE, [bin('hsmlab'), 'run', ...args, '--', ...command], { cwd: home.folder })
  t.teardown(async () => {
    const exited = once(child, 'exit')
    child.kill('SIGTERM')
    await exited
    killGroup(child)
  })
  const [line] = (await once(child.stdout, 'data')) as [Buffer]
  await symlink(line.toString().trim(), home.data)
  return home
}

/** The folder of the checkpoint is left out, because a reset removes the old files from it in the background. */
const databasesIn = async ({ data }: Home): Promise<ReadonlyArray<string>> => {
  const entries = await readdir(data, { withFileTypes: true })
  const folders = entries.filter((entry) => entry.isDirectory() && entry.name !== 'reset-checkpoint')
  const paths = await Promise.all(folders.map(({ name }) => readdir(`${data}/${name}`, { recursive: true })))
  return paths.flat().filter((path) => path.endsWith('CURRENT'))
}

test('a temporary instance has no log files, and its history can be read while a zone is down', async (t) => {
  const home = await startRun(t)
  await makeKey(t, home, 'first')
  await succeeds(t, home, 'chaos', 'kill-az', 'us-east-1a')
  t.regex((await home.hsmlab('audit', 'key', 'first')).text, /user1/)
  await succeeds(t, home, 'chaos', 'heal')
  await replayGivesTheLiveState(t, home)
  await succeeds(t, home, 'audit', 'verify')
  t.deepEqual(await labelsOf(home), ['first'])
  t.deepEqual(await databasesIn(home), [])
})

test('a torn write moves one log to the disk, and its HSM is replaced', async (t) => {
  const home = await startRun(t)
  await makeKey(t, home, 'first')
  await succeeds(t, home, 'checkpoint')
  const before = (await hsmsOf(home)).map(({ hsmId }) => hsmId)
  const [hsmId = ''] = before
  await succeeds(t, home, 'chaos', 'torn-write', hsmId)
  await until(
    () => hsmsOf(home),
    (hsms) => hsms.filter((hsm) => hsm.hsmId !== hsmId && hsm.state === 'ACTIVE').length === 3,
  )
  t.deepEqual(await labelsOf(home), ['first'])
  t.regex((await home.hsmlab('replay', '--verify')).text, new RegExp(`${hsmId} +replaced by .* cannot be replayed`))
  t.deepEqual(new Set((await databasesIn(home)).map((path) => path.split('/')[1])), new Set([hsmId]))

  await succeeds(t, home, 'reset', '--to-checkpoint')
  t.deepEqual(
    (await hsmsOf(home)).map(({ hsmId: id }) => id),
    before,
  )
  t.deepEqual(await databasesIn(home), [])
})

test('a saved temporary instance still resets, and the state starts in memory again', async (t) => {
  const home = await startRun(t)
  await makeKey(t, home, 'kept')
  await succeeds(t, home, 'checkpoint')
  await makeKey(t, home, 'saved')
  await succeeds(t, home, 'save', home.file('state.hsmlab'))
  await makeKey(t, home, 'later')
  t.deepEqual((await labelsOf(home)).toSorted(), ['kept', 'later', 'saved'])
  await succeeds(t, home, 'reset', '--to-checkpoint')
  t.deepEqual(await labelsOf(home), ['kept'])
  t.deepEqual(await databasesIn(home), [])

  const restored = await startRun(t, '--from', home.file('state.hsmlab'))
  t.deepEqual((await labelsOf(restored)).toSorted(), ['kept', 'saved'])
  await succeeds(t, restored, 'audit', 'verify')
  t.deepEqual(await databasesIn(restored), [])
})

test('hsmlab down leaves a whole data folder, with the newest audit records', async (t) => {
  const home = await startRun(t)
  await makeKey(t, home, 'kept')
  const { text: whileRunning } = await home.hsmlab('audit', 'show')
  await makeKey(t, home, 'newest')
  await succeeds(t, home, 'down')
  const generated = (text: string): number => text.split('CN_GENERATE_KEY').length - 1
  t.deepEqual([generated(whileRunning), generated((await home.hsmlab('audit', 'show')).text)], [1, 2])
  await succeeds(t, home, 'audit', 'verify')
  await up(t, home)
  t.deepEqual((await labelsOf(home)).toSorted(), ['kept', 'newest'])
})

test('after a kill of a temporary instance, commands refuse its folder with the cause', async (t) => {
  const home = await startRun(t)
  const pid = Number.parseInt(await readFile(`${home.data}/pid`, 'utf8'), 10)
  process.kill(pid, 'SIGKILL')
  await until(
    async () => isRunning(pid),
    (runs) => !runs,
  )
  const commands = [
    ['up', '--port', '0'],
    ['save', 'x'],
    ['audit', 'verify'],
    ['audit', 'findings'],
    ['replay'],
    ['repair'],
  ]
  for (const command of commands) {
    const { status, text } = await home.hsmlab(...command)
    t.not(status, 0, text)
    t.regex(text, /lacks its logs.*hsmlab save/s, command.join(' '))
  }
  await succeeds(t, home, 'reset', '--yes')
  await up(t, home, '--empty')
})
