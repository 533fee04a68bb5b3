import { readFile } from 'node:fs/promises'
import test from 'ava'
import type { Action, UserHistory } from '@hsmlab/audit'
import { connect } from '@hsmlab/node-client'
import { seededWords } from '@hsmlab/ports/memory'
import { SEED } from '@hsmlab/ports/seed'
import { callJson } from '../cloudtrail/calls.ts'
import { consoleActions } from '../support/audit/console-actions.ts'
import { ADMIN, startInstance } from '../support/instance.ts'

const ACTIONS = 20_000
const FILTERS = 24
const USERS = ['bob', 'bobby', 'user1']
const ALIASES = ['alias/pay', 'alias/payroll']
const KINDS = { all: /./, change: /change|export/, export: /export/, use: /use/, refusal: /refusal/ }

const textOf = ({ reference, by, what, count }: Action): string => `${reference} ${by} ${what} ${count}`

test(`generated filters give the same rows as the commands, among ${ACTIONS} actions (seed ${SEED})`, async (t) => {
  const { ready, data, asked, hsmlab, cloudhsmCli, file } = await startInstance(t, { permanent: true })
  const next = seededWords(SEED)
  const pick = <A>(items: ReadonlyArray<A>): A => items[next() % items.length]!
  const kms = <A>(operation: string, input: object) => callJson<A>(ready.endpoint, 'kms', operation, input)
  for (const AliasName of ALIASES) {
    const { KeyMetadata } = await kms<{ KeyMetadata: { Arn: string } }>('CreateKey', {})
    await kms('CreateAlias', { AliasName, TargetKeyId: KeyMetadata.Arn })
  }
  for (const name of USERS.slice(0, 2))
    await cloudhsmCli(ADMIN, ...`user create --username ${name} --role crypto-user --password password1`.split(' '))
  const people = await Promise.all(
    USERS.map(async (username) => {
      const hsm = await connect({ username, password: 'password1', socket: ready.pkcs11Socket })
      t.teardown(() => hsm.close())
      const master = await hsm.generateKey('AES-256', { label: `master-${username}`, usages: ['wrapKey'] })
      return { username, hsm, master, exports: 0 }
    }),
  )
  const startMillis = Date.now()
  // Each round has ten actions.
  for (let round = 0; round < ACTIONS / 10; round += 1) {
    const person = pick(people)
    const key = await person.hsm.generateKey('AES-128', { label: `key-${round}` })
    await person.hsm.wrapKey(person.master, 'AES-KW', key)
    await person.hsm.deleteKey(key)
    person.exports += 1
    const encrypt = () => kms('Encrypt', { KeyId: pick(ALIASES), Plaintext: 'eA==' })
    const refused = kms('Sign', { KeyId: pick(ALIASES), Message: 'eA==', SigningAlgorithm: 'ECDSA_SHA_256' })
    await Promise.all([t.throwsAsync(refused), ...Array.from({ length: 6 }, encrypt)])
  }
  const seconds = Math.ceil((Date.now() - startMillis) / 1000)

  for (const { username, exports } of people)
    t.is((await consoleActions(data, { user: username, which: 'export' })).total, exports)
  const all = await consoleActions(data)
  t.true(all.total >= ACTIONS)
  await hsmlab('audit', 'report', '--out', 'report.html')
  const reported = (await readFile(file('report-actions.csv'), 'utf8')).split('\r\n').map((row) => row.split('","'))
  t.deepEqual(
    all.lines.map(({ reference }) => reference),
    reported.slice(1).flatMap(([, reference = '', kind = 'read']) => (/read|login/.test(kind) ? [] : reference)),
  )

  let nonEmpty = 0
  for (let round = 0; round < FILTERS; round += 1) {
    const [user, key] = pick([
      [pick([...USERS, 'root', 'admin'])],
      [undefined, pick([...ALIASES, `master-${pick(USERS)}`, `key-${next() % (ACTIONS / 10)}`])],
      ['root', pick(ALIASES)],
      ['bob', pick(['master-bob', 'master-bobby'])],
    ])
    const [which, kinds] = pick([...Object.entries(KINDS), ['all', /./] as const, ['all', /./] as const])
    const [from = 0, to = 0] = [next(), next()]
      .map((word) => Math.floor(startMillis / 1000) + (word % seconds))
      .sort((a, b) => a - b)
    const hasPeriod = next() % 3 > 0
    const options = hasPeriod ? ['--from', String(from), '--to', String(to)] : []
    const { lines } = await asked<UserHistory>(
      'audit',
      key === undefined ? 'user' : 'key',
      key ?? user ?? '',
      ...options,
    )
    const expected = lines.filter(
      ({ kind, by }) => kinds.test(kind) && (!key || !user || by.split(':').at(-1) === user),
    )
    const query = { which, withLogins: true, ...(user && { user }), ...(key && { key }) }
    const span = hasPeriod ? { fromMicros: from * 1e6, toMicros: (to + 1) * 1e6 } : {}
    const found = await consoleActions(data, { ...query, ...span })
    t.deepEqual(found.lines.map(textOf), expected.map(textOf), JSON.stringify([query, span]))
    if (expected.length > 0) nonEmpty += 1
  }
  t.true(nonEmpty >= FILTERS / 4)
})
