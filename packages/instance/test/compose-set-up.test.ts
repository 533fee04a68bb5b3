import { existsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { prepareVolumes } from '../src/compose/prepare-volumes.ts'
import { readUserSetUp, recordFixtures, wereFixturesCreated } from '../src/compose/user-set-up.ts'
import { CLIENT_SWITCHES, switchFlag } from '../src/switches/client-switches.ts'
import { readSwitches } from '../src/switches/read-switches.ts'
import { type Files, filesIn, folderWith, writeFiles } from './support/folders.ts'
import { right } from './support/results.ts'

const NAMES = { HSMLAB_FIXTURES: '/project/keys.yaml', HSMLAB_IAM: '/project/iam.json' }
const IAM = JSON.stringify({
  accounts: { 111122223333: { root: { accessKeys: [{ accessKeyId: 'AKIAIOSFODNN7EXAMPLE', secretAccessKey: 's' }] } } },
})

const read = (t: ExecutionContext, files: Files) =>
  readUserSetUp(NAMES, 'eu-west-1', folderWith(t, { HSMLAB_IAM: IAM, ...files }))

test('the fixtures of a composition get the account of its IAM file, and its home Region', async (t) => {
  const { hasIam, fixtures } = right(await read(t, { HSMLAB_FIXTURES: 'buckets: [uploads]' }))
  t.true(hasIam)
  t.regex(JSON.stringify(fixtures?.buckets), /111122223333.*eu-west-1|eu-west-1.*111122223333/)
})

test('a mistake in a mounted file is refused with its name on the host', async (t) => {
  const refusalOf = async (files: Files) => E.toUnion(await read(t, files)) as string
  t.regex(await refusalOf({ HSMLAB_FIXTURES: '\nbukets: []' }), /^\/project\/keys\.yaml:2: /)
  t.regex(await refusalOf({ HSMLAB_IAM: '{' }), /^\/project\/iam\.json/)
  t.regex(
    await refusalOf({ 'HSMLAB_FIXTURES/folder': '' }),
    /^HSMLAB_FIXTURES=\/project\/keys\.yaml must be the absolute path/,
  )
})

const composition = (t: ExecutionContext) => {
  const programs = ['etc', 'lib'].flatMap((folder) =>
    ['pkcs11', 'dyn'].map((tool) => `programs/${folder}/cloudhsm-${tool}.cfg`),
  )
  const root = folderWith(t)
  const others = folderWith(t, Object.fromEntries(programs.map((name) => [name, '{}'])))
  const prepare = (environment = {}) => prepareVolumes({ root, others, isOneFolder: false, empty: true, environment })
  return { root, others, prepare }
}

test('fixtures are created once for each start of the composition, and again after a change', async (t) => {
  const { root, prepare } = composition(t)
  const [first, changed] = [
    await read(t, { HSMLAB_FIXTURES: 'users: []' }),
    await read(t, { HSMLAB_FIXTURES: 'kms: []' }),
  ]
  right(await prepare())
  await recordFixtures(root, right(first))
  t.true(await wereFixturesCreated(root, right(first)))
  t.false(await wereFixturesCreated(root, right(changed)))
  right(await prepare())
  t.false(await wereFixturesCreated(root, right(first)))
})

test('a switch reaches the client proxy and the readable settings of its own clients, and stays until it is undone', async (t) => {
  const { others, prepare } = composition(t)
  const withSwitch = () =>
    Object.entries(filesIn(others))
      .flatMap(([name, text]) => (text.includes('"enable_certificate_storage": true') ? name : []))
      .sort()
  const expected = ['programs/etc', 'programs/lib', 'services/client-proxy/etc'].map(
    (at) => `${at}/cloudhsm-pkcs11.cfg`,
  )
  for (const HSMLAB_SWITCHES of ['certificate-storage', '']) {
    right(await prepare({ HSMLAB_SWITCHES }))
    t.deepEqual(withSwitch(), expected)
  }
  t.is(statSync(join(others, 'programs/lib/cloudhsm-pkcs11.cfg')).mode & 0o777, 0o644)
  right(await prepare({ HSMLAB_SWITCHES: 'no-certificate-storage' }))
  t.deepEqual(withSwitch(), [])
})

test('damaged client settings stop a composition, and no settings are created for a client that the image lacks', async (t) => {
  for (const name of ['services/client-proxy/etc/cloudhsm-cli.cfg', 'programs/lib/cloudhsm-pkcs11.cfg']) {
    const { others, prepare } = composition(t)
    right(await prepare({ HSMLAB_SWITCHES: 'no-key-availability-check' }))
    t.false(existsSync(join(others, 'programs/lib/cloudhsm-ksp.cfg')))
    writeFiles(others, { [name]: '{' })
    t.like(E.toUnion(await prepare()), { _tag: 'SwitchesFailed' }, name)
  }
})

test('an invalid variable stops a composition before its services start', async (t) => {
  const { root, prepare } = composition(t)
  for (const name of ['HSMLAB_SWITCHES', 'HSMLAB_STRICT', 'HSMLAB_ALLOW_RULE', 'HSMLAB_IAM', 'HSMLAB_FIXTURES'])
    t.regex(JSON.stringify(E.toUnion(await prepare({ [name]: 'wrong' }))), new RegExp(`${name}.*wrong`))
  t.false(existsSync(join(root, 'keys')))
})

test('each value of each switch of hsmlab up can be listed', (t) => {
  for (const { name, choices } of CLIENT_SWITCHES) {
    for (const value of choices ?? [true, false]) {
      const typed = choices ? `${switchFlag(name)}=${value}` : `${value ? '' : 'no-'}${switchFlag(name)}`
      for (const text of [typed, ` --${typed}, ${typed}`]) t.deepEqual(readSwitches(text), E.right({ [name]: value }))
    }
  }
})

test('a misspelled or contradicted switch is refused', (t) => {
  t.deepEqual(
    readSwitches('copy-object,copy-objekt'),
    E.left('There is no switch copy-objekt. Did you mean copy-object?'),
  )
  t.deepEqual(readSwitches('copy-object,no-copy-object'), E.left('copy-object has two values. Give only one.'))
})
