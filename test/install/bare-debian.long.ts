import { once } from 'node:events'
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { NPM, type Program } from '@hsmlab/ports/programs'
import { finding } from '../support/findings.ts'
import { firstMissing, readSteps } from '../support/page.ts'
import { until } from '../support/until.ts'
import { read, root as repository } from '../support/repository.ts'
import { launch, run } from '../support/run.ts'
import { hasTools, inTrixie, optionalTool, toolOf } from '../support/tools.ts'
import { story, tableCommand, VARYING } from './readme-sections.ts'

/**
 * Runs the README's commands on a Debian with only git and Node: no C compiler, no p11-kit and no test tools. The user is not root, and not in
 * UTC. Traffic goes only to loopback and to the host's package registries.
 */

const CERTIFICATES = '/etc/ssl/certs/ca-certificates.crt'

type ExitResult = Readonly<{ status: number | null; text: string }>

type RunningCommand = Readonly<{ printed: () => string; ended: Promise<ExitResult> }>

const begin = (command: Program, args: ReadonlyArray<string>, env: NodeJS.ProcessEnv = process.env): RunningCommand => {
  const child = launch(command, args, { env })
  let text = ''
  child.stdout.on('data', (chunk: Buffer) => (text += chunk.toString()))
  child.stderr.on('data', (chunk: Buffer) => (text += chunk.toString()))
  child.stdin.end()
  const ended = once(child, 'close').then(([status]) => ({ status: status as number | null, text }))
  return { printed: () => text, ended }
}

/** Waits for the command without a timeout, and asserts that it succeeded. */
const succeeds = async (t: ExecutionContext, { ended }: RunningCommand): Promise<string> => {
  const { status, text } = await ended
  t.is(status, 0, text.slice(-8000))
  return text
}

const npmSays = async (...args: ReadonlyArray<string>): Promise<string> =>
  (await run(NPM, args)).stdout.toString().trim()

/** Copies Node, npm and the configuration needed to reach a registry. */
const installNode = async (debian: string): Promise<void> => {
  mkdirSync(join(debian, 'usr/lib/node_modules'), { recursive: true })
  cpSync(process.execPath, join(debian, 'usr/bin/node'), { dereference: true })
  // npm may belong to another Node than the one that runs this test.
  const npmCli = await npmSays('exec', '--call', 'echo "$npm_execpath"')
  cpSync(join(npmCli, '../..'), join(debian, 'usr/lib/node_modules/npm'), { recursive: true })
  for (const path of [CERTIFICATES, '/etc/resolv.conf', '/etc/hosts']) {
    if (existsSync(path)) cpSync(path, join(debian, path), { dereference: true })
  }
  symlinkSync('../lib/node_modules/npm/bin/npm-cli.js', join(debian, 'usr/bin/npm'))
  symlinkSync('../lib/node_modules/npm/bin/npx-cli.js', join(debian, 'usr/bin/npx'))
}

test('npm ci, npm start, the story, the first search and npm test work on a bare Debian as the README describes', async (t) => {
  t.timeout(7_200_000)
  if (optionalTool(t, 'root') === undefined || !hasTools(t, 'debootstrap', 'git', 'unshare')) return
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-debian-'))
  t.teardown(() => rm(folder, { recursive: true, force: true }))
  const [debian, checkout] = [join(folder, 'debian'), join(folder, 'checkout')]
  const mirror = /^(?:URIs: *|deb (?:\[[^\]]*\] )?)(\S+)/m
  const sources = ['/etc/apt/sources.list.d/debian.sources', '/etc/apt/sources.list'].filter((path) => existsSync(path))
  const [, url = 'http://deb.debian.org/debian'] =
    sources.map((path) => mirror.exec(readFileSync(path, 'utf8'))).find((found) => found !== null) ?? []
  const args = ['--variant=minbase', '--include=git,ca-certificates,libstdc++6,libatomic1', 'bookworm', debian, url]
  await succeeds(t, begin(toolOf(t, 'debootstrap'), args))
  await installNode(debian)
  await succeeds(t, begin(toolOf(t, 'git'), ['clone', '--quiet', repository, checkout]))

  const env = {
    PATH: '/usr/sbin:/usr/bin:/sbin:/bin',
    HOME: '/home/reader',
    TZ: 'JST-9',
    COLUMNS: '80',
    NODE_EXTRA_CA_CERTS: CERTIFICATES,
    npm_config_registry: await npmSays('config', 'get', 'registry'),
  }
  await succeeds(
    t,
    begin(...inTrixie(debian, checkout, ['sh', '-c', 'useradd --create-home reader && chown -R reader /mnt']), env),
  )
  const asReader = ['setpriv', '--reuid=reader', '--regid=reader', '--clear-groups']
  const there = (line: string): RunningCommand => {
    const [command, inside] = inTrixie(debian, checkout, [...asReader, 'sh', '-ec', `cd /mnt && ${line}`])
    return begin(command, inside, env)
  }
  await succeeds(t, there('npm ci'))
  const instance = there('npm start -- --port 0')
  await until(
    async () => instance.printed(),
    (printed) => /^hsmlab \S+ is ready/m.test(printed),
  )
  t.regex(
    await succeeds(t, there('node_modules/.bin/hsmlab env')),
    /HSMLAB_PKCS11_MODULE is not set: .*apt-get install/,
  )
  t.notRegex(instance.printed(), /^ +(?:pkcs11-tool|aws) /m)
  const steps = readSteps(story())
  const [onPath = 'false'] = /export PATH=[^`]+/.exec(read('README.md')) ?? []
  const told = await succeeds(
    t,
    there([onPath, ...steps.map(({ command }) => command), tableCommand('Replay and audit')].join('\n')),
  )
  const expected = steps.flatMap(({ documented }) => documented).map((line) => line.replaceAll(VARYING, '…'))
  t.is(firstMissing(expected, told), undefined, told)
  await succeeds(t, there('node_modules/.bin/hsmlab down'))
  await succeeds(t, instance)
  const search = "hsmlab chaos explore --only persistent --setup 'node buggy.mjs' -- node buggy.mjs"
  const found = await there(`PATH=/mnt/node_modules/.bin:$PATH && cd examples/data-key && ${search}`).ended
  t.is(found.status, 1, found.text)
  t.regex(found.text, /rank 1, data loss/)
  t.is(found.text.match(/HSMLAB_PKCS11_MODULE is not set/g)?.length, 1)
  // Only the tests that start programs can depend on what is installed.
  const files = "test $(git grep -l ports/programs -- '*.test.ts')"
  const tested = await succeeds(t, there(`npm test -- --tier quick ${files}`))
  finding(t, `a Debian without a C compiler: ${/^\d+ passed, .*/m.exec(tested)?.[0] ?? 'no test passed'}`)
})
