import test, { type ExecutionContext } from 'ava'
import { temporaryFolder } from '@hsmlab/cloudhsm-cli/testing'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { otherFolderText } from '../../src/hsmlab/missing-folder.ts'
import { controlledBy } from '../support/control-server.ts'
import { hsmlabProgram } from '../support/index.ts'
import { hsmlab } from '../support/run-hsmlab.ts'

const onTerminal = async (data: string, line: string): Promise<string> =>
  (await hsmlab(data, line, { isTTY: true, environment: { NO_COLOR: '1' } })).output

/** The prompt needs the last of 24 rows. */
const fits = (t: ExecutionContext, text: string): void => {
  const lines = text.trimEnd().split('\n')
  t.true(lines.length < 24 && lines.every((line) => line.length <= 80), text)
}

for (const [command, count] of [
  ['', 14],
  ['up', 10],
  ['chaos', 10],
] as const) {
  test(`the help of hsmlab ${command} fits a terminal, and --all gives that of a pipe`, async (t) => {
    const data = temporaryFolder(t)
    const [short, piped] = [await onTerminal(data, `${command} --help`), await hsmlab(data, `${command} --help`)]
    fits(t, short)
    t.is(short.split('\n\n')[1]?.match(/^ {2}\S/gm)?.length, count)
    t.is(await onTerminal(data, `help ${command}`), short)
    for (const line of [`${command} --help --all`, `help ${command} --all`])
      t.deepEqual((await onTerminal(data, line)).split(/\s+/), piped.output.split(/\s+/), line)
  })
}

test('the short help names every command', async (t) => {
  const words = (await onTerminal(temporaryFolder(t), '--help')).split(/[\s,]+/)
  const program = hsmlabProgram()
  const names = program
    .createHelp()
    .visibleCommands(program)
    .map((each) => each.name())
  t.deepEqual(
    names.filter((name) => !words.includes(name)),
    [],
  )
})

test('the helps of the views have examples', async (t) => {
  for (const command of ['events', 'replay', 'audit', 'status'])
    t.regex(
      (await hsmlab(temporaryFolder(t), `${command} --help`)).output,
      new RegExp(`Examples:\n  hsmlab ${command}`),
    )
})

const ZONES = ['us-east-1a', 'us-east-1b', 'us-east-1c']
const hsms = ZONES.map((availabilityZone, at) => ({
  hsmId: `hsm-${'abc'.charAt(at).repeat(11)}`,
  availabilityZone,
  eniIp: `10.0.${at + 1}.10`,
  state: 'ACTIVE',
  chaos: 'none',
  digest: 'ab'.repeat(32),
}))
const cluster = {
  clusterId: 'cluster-aaaaaaaaaaa',
  state: 'ACTIVE',
  hsmType: 'hsm2m.medium',
  mode: 'FIPS',
  availabilityZones: ZONES,
  hsms,
}
const service = (name: string, state = 'ok') => ({ name, state, sinceMicros: 1 })
const diagnosis = { causes: [], capabilities: [], services: [service('region')], natsServers: [], hsms: [] }
const fault = (id: string, text: string) => ({
  id,
  text,
  fault: { fault: 'feed-down' },
  sinceMicros: Date.now() * 1000,
})
const program = (name: string, restart: object, failed = 0) => ({
  name,
  client: 'pkcs11',
  users: [],
  connected: 1,
  calls: 9,
  failed,
  restart,
})

const statusWith = async (t: ExecutionContext, members: object, line = 'status'): Promise<string> => {
  const base = { version: '1.0.0', pid: 17, dataDirectory: '/data', startedAtMicros: Date.now() * 1000 }
  const status = {
    ...base,
    controllerPosition: 1,
    keysInOneZone: 0,
    faults: [],
    clusters: [cluster],
    diagnosis,
    ...members,
  }
  return onTerminal((await controlledBy(t, status as unknown as InstanceStatus)).data, line)
}

test('a status without an outage ends with that verdict, which does not hide other problems', async (t) => {
  t.regex(await statusWith(t, {}), /STATE +KEYS\n[^]*\n\nNo outage was found\.\n$/)
  t.regex(await statusWith(t, {}, 'status --all'), /one process\.\n\nNo outage was found\.\n$/)
  t.notRegex(await statusWith(t, { diagnosis: undefined }), /No outage/)
  t.regex(
    await statusWith(t, { faults: [fault('f1', 'feed-down')] }),
    /^Active faults:\n[^]*found\. 1 injected fault can/m,
  )
  const locked = { username: 'bob', role: 'crypto-user', hsmIds: [], fix: 'Unlock.' }
  for (const [members, text] of [
    [
      { diagnosis: { ...diagnosis, capabilities: [{ name: 'createHsmKeys', verdict: 'no' }] } },
      /Fails: creating HSM keys/,
    ],
    [{ keysInOneZone: 2 }, /would be lost with it: 2/],
    [{ unchecked: [{ service: 'region', subject: 'its logs' }] }, /its logs \(no response from region\)/],
    [
      { warnings: [{ kind: 'disk', subject: 'data', summary: 'Full', text: 'Nearly full.', fix: 'Make room.' }] },
      /Nearly full/,
    ],
    [{ clusters: [{ ...cluster, lockedUsers: [locked] }] }, /"bob" is locked/],
    [{ clusters: [{ ...cluster, state: 'DEGRADED' }] }, /DEGRADED/],
    [{ services: [], diagnosis: { ...diagnosis, services: [service('region', 'waiting')] } }, /region: waiting/],
    [
      { namedPrograms: [program('app', { verdict: 'no', cause: 'No key.', fix: 'Add it.' })] },
      /app would fail\.\n +No key\.\n +Fix: Add/,
    ],
  ] as const) {
    const screen = await statusWith(t, members)
    t.regex(screen, text)
    t.regex(screen, /The lines above report other problems\.\n$/)
  }
})

test('a status with two outages fits a terminal, and ends with their causes and fixes', async (t) => {
  const [first, second, third] = hsms
  const docker = 'Start its container: docker compose -p hsmlab up -d --no-deps --no-recreate audit-sink'
  const members = {
    services: [],
    clusters: [
      { ...cluster, state: 'DEGRADED', hsms: [first, { ...second, digest: undefined, chaos: 'az-killed' }, third] },
    ],
    faults: [fault('f1', 'kill-az us-east-1b')],
    namedPrograms: ['a', 'b', 'c'].map((name, failed) => program(name, { verdict: 'yes' }, failed)),
    diagnosis: {
      ...diagnosis,
      services: [service('region'), service('hsm-node-us-east-1b', 'down'), service('audit-sink', 'down')],
      capabilities: [
        { name: 'useHsmKeys', verdict: 'yes' },
        { name: 'manageClusters', verdict: 'partly', limit: 'New HSMs cannot start.' },
      ],
      causes: [
        { components: [], summary: '', text: 'The zone is down.', faultId: 'f1' },
        { components: [], summary: '', text: 'audit-sink is down.', fix: docker },
      ],
    },
  }
  const screen = await statusWith(t, members)
  fits(t, screen)
  t.regex(screen, /HSMs that answer: 2 of 3\n {2}hsm-b+ in us-east-1b: zone killed\n {2}The HSMs that answer/)
  t.regex(screen, /^1 of 3 services ok[^]*^3 programs .* 2 had failed calls/m)
  t.regex(screen, /Limited: New HSMs cannot start\.\nNot affected: using HSM keys\.\n\nOutage: The zone is down\./)
  t.regex(
    screen,
    /"kill-az us-east-1b", injected \d+ s ago\.\n {2}Fix: hsmlab chaos heal f1.*\nOutage: audit-sink[^]*audit-sink\n$/,
  )
  t.notRegex(screen, /ctive faults|No outage/)
  t.regex(await statusWith(t, members, 'status --all'), /Effect on programs[^]*ZONE[^]*RESTART[^]*Active faults/)
})

test('a command in a folder without data does not assume that a new instance is wanted', (t) => {
  const [folder, problem] = [temporaryFolder(t), { code: 'NotRunning', message: '' }]
  t.regex(otherFolderText(problem, `${folder}/.hsmlab`) ?? '', /in another folder, go there, or add --data/)
  t.is(otherFolderText(problem, folder), undefined)
  t.is(otherFolderText({ ...problem, code: 'Other' }, `${folder}/.hsmlab`), undefined)
})
