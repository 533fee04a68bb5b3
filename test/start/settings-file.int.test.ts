import { mkdir, readdir, writeFile } from 'node:fs/promises'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin, makeHome, type Arguments } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

type UpOutput = Readonly<{ endpoint: string; dataDirectory: string; clusters: ReadonlyArray<unknown> }>

test.serial(
  'hsmlab.yaml supplies the options of up and the data folder of all commands, and arguments override it',
  async (t) => {
    const { folder, file } = await makeHome(t)
    const { HSMLAB_DATA: _, ...env } = process.env
    const hsmlab = (...args: Arguments) => run(NODE, [bin('hsmlab'), ...args], { cwd: folder, env })
    t.teardown(() => hsmlab('down'))
    await writeFile(
      file('hsmlab.yaml'),
      'data: state\nport: 1\nempty: true\ndetach: true\nregion: eu-west-1\njson: true\n',
    )

    const started = await hsmlab('up', '--port', '0')
    t.is(started.status, 0, started.text)
    const { endpoint, dataDirectory, clusters } = JSON.parse(started.stdout.toString()) as UpOutput
    t.not(new URL(endpoint).port, '1')
    t.is(dataDirectory, file('state'))
    t.deepEqual(clusters, [])
    t.is((await hsmlab('status')).status, 0)
    t.is((await hsmlab('down')).status, 0)

    await writeFile(file('other.yaml'), 'emtpy: true\n')
    const refused = await hsmlab('up', '--config', 'other.yaml')
    t.is(refused.status, 1)
    t.is(refused.text, `hsmlab: ${file('other.yaml')}:1: there is no setting 'emtpy'; did you mean empty?\n`)
    t.regex((await hsmlab('up', '--config', 'none.yaml')).text, /^hsmlab: Cannot read \S+none\.yaml: .*ENOENT/)
  },
)

test.serial(
  '~ in hsmlab.yaml and in options expands to the home folder, and git ignores the data folder',
  async (t) => {
    const { folder, file } = await makeHome(t)
    const { HSMLAB_DATA: _, ...others } = process.env
    const options = { cwd: file('project'), env: { ...others, HOME: folder } }
    const hsmlab = (...args: Arguments) => run(NODE, [bin('hsmlab'), ...args], options)
    await mkdir(file('project'))
    t.teardown(() => hsmlab('down'))
    await writeFile(file('project/hsmlab.yaml'), 'data: ~/lab\n')
    await writeFile(file('other.yaml'), 'data: ~/lab\nshare: ~/shared\nfixtures: ~/fixtures.yaml\n')
    await writeFile(file('fixtures.yaml'), 'keys: []\n')
    const started = await hsmlab('up', '--config=~/other.yaml', '--detach', '--port', '0', '--console-port', '0')
    t.is(started.status, 0, started.text)
    t.is((await hsmlab('down')).status, 0)
    t.deepEqual(await readdir(file('project')), ['hsmlab.yaml'])
    t.true((await readdir(file('lab'))).includes('customerCA.key'))
    t.true((await readdir(folder)).includes('shared'))

    const git = requireTool(t, 'git')
    if (git === undefined) return
    await run(git, ['init', '--quiet', folder], options)
    t.is((await run(git, ['add', '--all', folder], options)).status, 0)
    t.is((await run(git, ['-C', folder, 'ls-files', 'lab', 'project'], options)).text, 'project/hsmlab.yaml\n')
  },
)

test('no command uses the default data folder while an unreadable hsmlab.yaml may name another', async (t) => {
  const { folder, file } = await makeHome(t)
  const hsmlab = (cwd: string, ...args: ReadonlyArray<string>) => run(NODE, [bin('hsmlab'), ...args], { cwd })
  await mkdir(file('sub'))
  for (const text of ['# f\xfcr Tests\ndata: lab', 'port: [0\ndata: lab', 'data: $LAB', 'data: [a, b]']) {
    await writeFile(file('hsmlab.yaml'), `project: true\n${text}`, 'latin1')
    for (const [cwd, ...args] of [
      [folder, 'reset', '--yes'],
      [file('sub'), 'audit', 'verify'],
    ] as const) {
      const { status, stderr } = await hsmlab(cwd, ...args)
      t.regex(stderr, /hsmlab\.yaml:\d.*give the folder with --data/s)
      t.is(status, 1)
    }
  }
  t.is((await hsmlab(folder, 'status', '--data', 'lab')).status, 3)
})
