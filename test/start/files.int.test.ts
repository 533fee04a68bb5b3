import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { pkcs11Module } from '@hsmlab/pkcs11-module'
import { NODE } from '@hsmlab/ports/programs'
import { bin, makeHome, up } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

/** Runs the real commands on files as editors, Windows and web pages produce them. */

const SCENARIO = `name: quick
duration: 1s
load:
  - { name: signers, kind: sign-p256 }
`

test('a scenario file is accepted however an editor saved it, or rejected with a one-line cause', async (t) => {
  const home = await makeHome(t)
  const forms: ReadonlyArray<readonly [string, string | Uint8Array, string]> = [
    ['plain', SCENARIO, ': can be run'],
    ['Größe 1', `\u{feff}${SCENARIO.replaceAll('\n', '\r\n')}`, ': can be run'],
    ['pasted', SCENARIO.replace('name: quick', 'name:\u{a0}quick'), ': can be run'],
    ['wide', Buffer.from(`\u{feff}${SCENARIO}`, 'utf16le'), ': can be run'],
    ['quoted', SCENARIO.replace('quick', '“quick”'), ':1: name must be a name'],
    ['latin', Buffer.from(`# Größe\n${SCENARIO}`, 'latin1'), ':1: this line has bytes that are not text'],
    ['empty', '', ':1: is empty'],
  ]
  for (const [name, saved, expectedText] of forms) {
    const file = home.file(`${name}.yaml`)
    await writeFile(file, saved)
    const { text, status } = await home.hsmlab('chaos', 'check', file)
    t.true(text.startsWith(`${file}${expectedText}`), text)
    t.is(text.trim().split('\n').length, 1, text)
    t.is(status, expectedText.endsWith('run') ? 0 : 2)
  }
})

test('an IAM file with a comment, a trailing comma or an unknown operator fails the start with its line number', async (t) => {
  const home = await makeHome(t)
  const file = home.file('iam.json')
  const condition = '"Condition": { "IpAdress": { "aws:SourceIp": "10.0.0.0/8" } }'
  const statement = `{ "Effect": "Allow", "Action": "*", "Resource": "*",\n${condition} }`
  for (const [saved, expectedText] of [
    ['// mine\n{ "accounts": {} }', ':1: JSON does not allow comments'],
    ['{\n"accounts": {},\n}', ':2: JSON does not allow a trailing comma'],
    [
      `{ "accounts": { "111122223333": { "users": { "a": { "accessKeys": [], "policies": [{ "Statement": ${statement} }] } } } } }`,
      ':2: accounts.111122223333.users.a.policies.0.Statement.Condition.IpAdress: there is no such operator; did you mean IpAddress?',
    ],
  ] as const) {
    await writeFile(file, saved)
    const { text, status } = await home.hsmlab('up', '--iam', file, '--port', '0')
    t.is(status, 1)
    t.true(text.includes(`${file}${expectedText}`), text)
  }
})

test('PKCS#11 settings saved on Windows are applied, and a damaged settings file is reported', async (t) => {
  const pkcs11Tool = requireTool(t, 'pkcs11-tool')
  const module = pkcs11Module()
  if (pkcs11Tool === undefined || module === undefined) return
  const home = await makeHome(t)
  const { env } = await up(t, home)
  const slots = async (): Promise<string> =>
    (await run(pkcs11Tool, ['--module', module, '-L'], { env: { ...process.env, ...env } })).text
  await home.configure('configure-pkcs11', '--disable-key-availability-check')
  const file = join(home.data, 'etc/cloudhsm-pkcs11.cfg')
  const saved = JSON.stringify({
    clusters: [
      { type: 'hsm2m.medium', cluster: { hsm_ca_file: '', servers: [], options: { enable_copy_objct: true } } },
    ],
  })
  await writeFile(file, `\u{feff}${saved}\r\n`)
  t.regex(await slots(), /CloudHSM cluster-/)
  const status = await home.hsmlab('status')
  t.true(status.text.includes(`${file}:1: there is no setting enable_copy_objct: did you mean enable_copy_object?`))

  await writeFile(file, saved.slice(0, -1))
  t.notRegex(await slots(), /CloudHSM cluster-/)
  t.true((await home.hsmlab('status')).text.includes(`${file}:1: the file ends before everything is closed`))
})

test('HSMLAB_DATA may begin with ~', async (t) => {
  const { folder, file } = await makeHome(t)
  await mkdir(file('my lab'))
  const env = { ...process.env, HOME: folder, HSMLAB_DATA: '~/my lab' }
  const { text } = await run(NODE, [bin('configure-cli'), '--log-level', 'info'], { cwd: folder, env })
  t.is(text.trim(), `Wrote ${file('my lab/etc/cloudhsm-cli.cfg')}`)
})
