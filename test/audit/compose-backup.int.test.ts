import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { hsmlabProgram } from '@hsmlab/cli/testing'
import { execute } from '@hsmlab/ports/programs'
import { REGION_LOGS } from '@hsmlab/region/services'
import { commandPaths, COMMANDS } from '../harm/commands.ts'
import { unpacked } from '../released/data-folder-setup.ts'
import { type Home, startInstance } from '../support/instance.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { readAll, VERIFIERS, WHOLE_READERS } from './evidence/readers.ts'
import { stampsOf } from './evidence/stamps.ts'

/** The paths in each volume of a composition of 0.9.0. The operator keeps the rest. */
const VOLUMES: Readonly<Record<string, ReadonlyArray<string>>> = {
  ...Object.fromEntries(['a', 'b', 'c'].map((zone) => [`hsm-node-us-east-1${zone}`, [`hsm/us-east-1${zone}`]])),
  controller: ['controller', 'clusters'],
  region: REGION_LOGS,
  'audit-sink': ['audit'],
  'client-proxy': ['key-uses'],
}

const ARGUMENTS: Readonly<Record<string, string>> = {
  'audit key': 'released-ec --bundle bundle.json',
  'audit user': 'user1',
  'chaos run': 'tamper',
  'audit findings': '--fail-on never',
  'audit report': '--out report.html',
  'audit checkpoint': '--out exported',
  'audit prove': 'cloudtrail/0',
  'backup show': 'latest --cluster cluster-hyhbqagoq4j',
}

const CHANGING_HINT = /hsmlab (up|repair|reset)|compose up|start hsmlab with\b|hsmlab-read-/i

/** The help of the option `--data`. */
const dataHelpOf = (path: string): string | undefined =>
  path
    .split(' ')
    .reduce((parent, name) => parent.commands.find((each) => each.name() === name)!, hsmlabProgram())
    .options.find(({ long }) => long === '--data')?.description

const WITH_DATA = commandPaths().filter((path) => dataHelpOf(path) !== undefined)
const READERS = WITH_DATA.filter((path) => dataHelpOf(path)?.includes('Compose backup'))

/** Lays out the data folder of `home` as volumes, and packs them. */
const backupOf = async (t: ExecutionContext, home: Home, without = '') => {
  const [folder, archive] = [home.file(`evidence/volumes${without}`), home.file(`evidence/backup${without}.tar`)]
  cpSync(home.data, join(folder, 'data'), { recursive: true })
  writeFileSync(join(folder, 'data/keys/elsewhere'), `${Object.keys(VOLUMES).join('\n')}\n`)
  for (const [title, logs] of Object.entries(VOLUMES)) {
    for (const path of logs.flatMap((log) => [log, `heads/${log}`, `${log}.open`])) {
      const [from, to] = [join(folder, 'data', path), join(folder, 'services', title, path)]
      mkdirSync(dirname(to), { recursive: true })
      if (existsSync(from)) renameSync(from, to)
    }
  }
  if (without !== '') rmSync(join(folder, 'services', without), { recursive: true })
  await execute(toolOf(t, 'tar'), ['-cf', archive, '-C', folder, 'data', 'services'])
  return { folder, archive }
}

test('every reader takes the backup of a composition of 0.9.0, and leaves it unchanged', async (t) => {
  if (!hasTools(t, 'tar')) return
  const home = await unpacked(t, '0.9.0')
  const { folder, archive } = await backupOf(t, home)
  const before = stampsOf(dirname(folder))
  t.true(['events', 'replay', 'audit verify', 'backup list', 'backup show'].every((path) => READERS.includes(path)))
  for (const path of READERS) {
    for (const data of [archive, folder]) {
      const { status, text } = await home.hsmlab(
        ...`${path} ${ARGUMENTS[path] ?? ''}`.trim().split(' '),
        '--data',
        data,
      )
      t.true(status === 0 && !CHANGING_HINT.test(text), `${path}: ${text.slice(-500)}`)
    }
  }
  t.like(await home.hsmlab('audit', 'check', 'bundle.json'), { status: 0 })
  for (const line of ['audit report --out', 'audit key released-ec --bundle'])
    t.regex((await home.hsmlab(...line.split(' '), archive, '--data', archive)).text, /would change the data/)
  for (const reader of ['audit verify', 'events'])
    t.notRegex((await home.hsmlab(...reader.split(' '), '--data', dirname(folder))).text, CHANGING_HINT)
  t.deepEqual(stampsOf(dirname(folder)), before)
})

test('every other command refuses the backup of a composition, and leaves it unchanged', async (t) => {
  if (!hasTools(t, 'tar')) return
  const home = await unpacked(t, '0.9.0')
  const { folder, archive } = await backupOf(t, home)
  const before = stampsOf(dirname(folder))
  const sources = [archive, folder, join(folder, 'data'), join(folder, 'services/region')]
  for (const [index, path] of WITH_DATA.filter((each) => !READERS.includes(each)).entries()) {
    const treatment = COMMANDS[path]
    const line = treatment !== undefined && 'args' in treatment ? treatment.args : (ARGUMENTS[path] ?? '')
    const args = line.split(' ').filter(Boolean)
    for (const data of ['up', 'repair', 'reset'].includes(path) ? sources : [sources[index % sources.length]!]) {
      const { status, text } = await home.hsmlab(...path.split(' '), '--data', data, ...args)
      t.true(status === 1 && text.includes('a Compose backup') && !CHANGING_HINT.test(text), `${path}: ${text}`)
    }
  }
  t.regex(
    (await home.hsmlab('repair', '--region-data', join(folder, 'services/region'))).text,
    /unpacked Compose backup/,
  )
  t.deepEqual(stampsOf(dirname(folder)), before)
})

test('the backup of a killed composition reads like the killed folder', async (t) => {
  if (!hasTools(t, 'tar')) return
  const home = await unpacked(t, '0.9.0')
  for (const log of ['key-uses', 'cloudtrail-events']) writeFileSync(join(home.data, `${log}.open`), '1')
  // The gap of a kill lasts until now.
  const verdictOn = async (data: string): Promise<string> =>
    (await home.hsmlab('audit', 'verify', '--data', data)).text.replaceAll(/\d\d:\d\d:[\d.]+/g, '')
  const expected = await verdictOn(home.data)
  t.regex(expected, /^key-uses .* with 2 gaps/m)
  t.is(await verdictOn((await backupOf(t, home)).archive), expected)
})

test('a backup without one of its volumes never passes', async (t) => {
  if (!hasTools(t, 'tar')) return
  const home = await unpacked(t, '0.9.0')
  for (const title of Object.keys(VOLUMES).slice(2)) {
    const { archive } = await backupOf(t, home, title)
    for (const { reader, status, text } of await readAll(home, VERIFIERS, '--data', archive))
      t.true(
        status !== 0 && text.includes(`service ${title} `) && !CHANGING_HINT.test(text),
        `${title}, ${reader}: ${text}`,
      )
  }
})

test('no reader advises a start or a repair of a damaged backup, and messages name its own paths', async (t) => {
  if (!hasTools(t, 'tar')) return
  const home = await unpacked(t, '0.9.0')
  for (const log of ['audit', 'kms', 'key-uses', 'controller']) rmSync(join(home.data, log, 'head'))
  const { folder } = await backupOf(t, home)
  for (const { reader, status, text } of await readAll(home, [...WHOLE_READERS, 'audit show'], '--data', folder))
    t.true(status !== 0 && !CHANGING_HINT.test(text), `${reader}: ${text.slice(-3000)}`)
  t.regex((await home.hsmlab('audit', 'verify')).text, /hsmlab repair/)
  writeFileSync(join(folder, 'data/resets.json'), '{')
  t.true((await home.hsmlab('events', '--data', folder)).text.includes(join(folder, 'data/resets.json')))
})

const otherInstance = async (t: ExecutionContext): Promise<string> => {
  const instance = await startInstance(t, { permanent: true, args: ['--empty'] })
  await instance.stop()
  return instance.data
}

test('keys that fit no log are named and stop a repair, unlike damage to every head file', async (t) => {
  if (!hasTools(t, 'tar')) return
  const home = await unpacked(t, '0.9.0')
  const keys = ['controller', 'region', 'client-proxy', 'audit-sink'].map((name) =>
    join(home.data, `keys/${name}.json`),
  )
  const [original, other] = [keys.map((file) => readFileSync(file, 'utf8')), await otherInstance(t)]
  for (const file of keys) cpSync(file.replace(home.data, other), file)
  const before = stampsOf(home.data).filter((line) => /\/(head|log)/.test(line))
  const { status, text } = await home.hsmlab('audit', 'verify')
  t.is(status, 4)
  t.regex(text, /^kms {2}NOT CHECKED: The folder "keys" fits no log[^]*^audit {2}NOT CHECKED: The folder "keys"/m)
  t.notRegex(text, /repair|damaged|NOT INTACT|^hsm-.*"keys"/m)
  t.regex((await home.hsmlab('repair', '--yes')).text, /"keys" fits no log/)
  t.deepEqual(
    stampsOf(home.data).filter((line) => /\/(head|log)/.test(line)),
    before,
  )

  keys.forEach((file, index) => writeFileSync(file, original[index]!))
  for (const log of ['controller', 'operator', 'key-uses', ...REGION_LOGS])
    cpSync(join(other, log, 'head'), join(home.data, log, 'head'))
  t.regex((await home.hsmlab('audit', 'verify')).text, /head file of kms's log[^]*hsmlab repair/)
})
