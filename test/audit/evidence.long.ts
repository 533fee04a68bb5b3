import { once } from 'node:events'
import { cpSync, lstatSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { execute, NODE, requireProgram } from '@hsmlab/ports/programs'
import { bin, type Home, startInstance } from '../support/instance.ts'
import { makeKey } from '../support/make-key.ts'
import { launch, run } from '../support/run.ts'
import { smallDisk } from '../support/small-disk.ts'
import { until } from '../support/until.ts'
import { stampsOf } from './evidence/stamps.ts'

/** The arguments with which each reader runs. A command that is not listed runs without any. */
const ARGUMENTS: Readonly<Record<string, ReadonlyArray<string>>> = {
  replay: ['--json', '--verify', '--key cards', '--diff 1'],
  'audit key': ['cards', 'cards --bundle bundle.json'],
  'audit user': ['user1'],
  'audit findings': ['--fail-on never --json'],
  'audit report': ['--out report.html', '--key cards'],
  'audit checkpoint': ['--out exported'],
  'audit prove': ['cloudtrail/0', '--since exported/cloudtrail/checkpoint'],
  // The first needs a running instance, and the others read no data folder.
  'audit tail': [],
  'audit check': [],
  'audit help': [],
}

const namesIn = (help: string): ReadonlyArray<string> => help.match(/(?<=^ {2})(?!hsmlab )[a-z]+/gm) ?? []

/** The command lines of all readers, from the group "Audit" of the help. */
const readersOf = async ({ hsmlab }: Home): Promise<ReadonlyArray<ReadonlyArray<string>>> => {
  const [group = ''] = /^Audit:\n[^]*?\n\n/m.exec((await hsmlab('--help')).text) ?? []
  const ofAudit = namesIn((await hsmlab('audit', '--help')).text).map((name) => `audit ${name}`)
  return namesIn(group)
    .flatMap((name) => (name === 'audit' ? ofAudit : name))
    .flatMap((name) => (ARGUMENTS[name] ?? ['']).map((args) => `${name} ${args}`.trim().split(' ')))
}

const copyFolder = (from: string, to: string): void =>
  cpSync(from, to, { recursive: true, filter: (path) => !path.endsWith('.sock') })

/** A stopped instance with a key and a finding that names a file, its saved state, and an empty folder for temporary files. */
const evidence = async (t: ExecutionContext) => {
  const home = await startInstance(t, { permanent: true })
  await makeKey(t, home, 'cards')
  await home.configure('configure-pkcs11', '--disable-key-availability-check')
  await home.stop()
  const [state, temporary] = [home.file('state.hsmlab'), home.file('tmp')]
  await home.hsmlab('save', state)
  mkdirSync(temporary)
  const options = { cwd: home.folder, env: { ...process.env, TMPDIR: temporary } }
  const read = (data: string, ...args: ReadonlyArray<string>) =>
    run(NODE, [bin('hsmlab'), ...args, '--data', data], options)
  return { home, state, temporary, options, read }
}

test.serial('every reader leaves a folder unchanged, also two at once, and reads a saved state', async (t) => {
  const { home, state, temporary, read } = await evidence(t)
  const [before, readers] = [stampsOf(home.data), await readersOf(home)]
  t.true(readers.length > 15)
  for (const args of readers) {
    const results = [
      ...(await Promise.all([home.hsmlab(...args), read(home.data, ...args)])),
      await read(state, ...args),
    ]
    for (const { status, text } of results)
      t.true(status === 0 && !text.includes(temporary), `${args.join(' ')}: ${text}`)
    t.deepEqual([stampsOf(home.data), readdirSync(temporary)], [before, []], args.join(' '))
  }
  t.false(readFileSync(home.file('report.html'), 'utf8').includes('hsmlab-read-'))
  t.true((await read(state, 'audit', 'findings')).text.includes(join(state, 'etc')))
  t.like(await home.hsmlab('audit', 'check', 'bundle.json', 'exported', '--key', 'exported/keys'), { status: 0 })
  t.regex((await read(state, 'audit', 'checkpoint')).text, /into \S+state\.hsmlab\. Name a folder for them with --out/)
  t.regex((await read(state, 'audit', 'tail')).text, /hsmlab audit show --data \S+state\.hsmlab/)
  writeFileSync(state, readFileSync(state).subarray(0, -100))
  t.regex((await read(state, 'replay')).text, /cannot read \S+state\.hsmlab: it is damaged or incomplete/)
  t.deepEqual(readdirSync(temporary), [])
})

test.serial('every reader works on a read-only mount, and only a saved state needs temporary space', async (t) => {
  const { home, state, temporary, read } = await evidence(t)
  rmSync(temporary, { recursive: true })
  t.regex((await read(state, 'replay')).text, /temporary copy .*ENOENT.* set TMPDIR/)
  const mount = requireProgram(t, 'mount')
  const [disk, small] = [await smallDisk(t, home.file('mounted'), 64), await smallDisk(t, temporary, 1)]
  if (mount === undefined || disk === undefined || small === undefined) return
  copyFolder(home.data, disk.path)
  await execute(mount, ['-o', 'remount,ro', disk.path])
  for (const args of await readersOf(home))
    t.like(await home.hsmlab(...args, '--data', disk.path), { status: 0 }, args.join(' '))
  writeFileSync(join(temporary, 'ballast'), new Uint8Array(1_000_000))
  t.like(await read(disk.path, 'audit', 'verify'), { status: 0 })
  t.regex((await read(state, 'replay')).text, /temporary copy .*ENOSPC.* set TMPDIR/)
  t.deepEqual(readdirSync(temporary), ['ballast'])
})

test.serial('the copy of a saved state is private, and is removed after a signal or a closed pipe', async (t) => {
  const mkfifo = requireProgram(t, 'mkfifo')
  if (mkfifo === undefined) return
  const { home, state, temporary, options } = await evidence(t)
  const left = async () => readdirSync(temporary)
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGKILL'] as const) {
    // The reader waits for the end of a named pipe, after it has unpacked the keys.
    await execute(mkfifo, [home.file(signal)])
    const child = launch(NODE, [bin('hsmlab'), 'replay', '--data', home.file(signal)], options)
    const pipe = await open(home.file(signal), 'w')
    await pipe.writeFile(readFileSync(state))
    const copy = join(temporary, ...(await left()))
    await until(
      async () => readdirSync(copy),
      (names) => names.includes('keys'),
    )
    t.is(lstatSync(copy).mode & 0o777, 0o700)
    child.kill(signal)
    t.deepEqual(await once(child, 'exit'), [null, signal])
    t.deepEqual(await until(left, (names) => signal !== 'SIGKILL' || names.length === 0), [])
    await pipe.close()
  }
  const child = launch(NODE, [bin('hsmlab'), 'audit', 'show', '--data', state], options)
  child.stdout.destroy()
  t.deepEqual([await once(child, 'exit'), await left()], [[0, null], []])
})

test.serial(
  'a copy of a running folder shows its own state, and a killed reset is completed only in a copy',
  async (t) => {
    const home = await startInstance(t, { permanent: true, args: ['--allow-reset'] })
    await makeKey(t, home, 'early')
    await home.hsmlab('checkpoint')
    home.process.kill('SIGSTOP')
    copyFolder(home.data, home.file('copy'))
    home.process.kill('SIGCONT')
    await makeKey(t, home, 'discarded')
    const labelsIn = async (data: string) => [
      ...new Set((await home.hsmlab('replay', '--data', data)).text.match(/early|discarded\b(?! by)/g)),
    ]
    t.deepEqual(await labelsIn(home.file('copy')), ['early'])
    await home.kill()
    t.is((await labelsIn(home.data)).length, 2)
    const stages = join(home.data, 'reset-checkpoint')
    renameSync(join(stages, 'saved-1'), join(stages, 'clearing'))
    const before = stampsOf(home.data)
    t.deepEqual(await labelsIn(home.data), ['early'])
    t.deepEqual(stampsOf(home.data), before)
  },
)
