import { writeFile } from 'node:fs/promises'
import { DescribeKeyCommand } from '@aws-sdk/client-kms'
import test from 'ava'
import { checkedClient } from '../kms/clients.ts'
import { ADMIN, dataOf, startInstance } from '../support/instance.ts'
import { type Ledger, ledgerOf } from './ledger.ts'
import { type LivedIn, livedIn } from './lived-in.ts'
import { changesSince, runOn } from './try-command.ts'

const runFile = async (instance: LivedIn, body: string, ...args: ReadonlyArray<string>) => {
  await writeFile(instance.file('mine.yaml'), `name: a-scenario-with-a-long-name\nduration: 1s\n${body}`)
  return runOn(instance, ['chaos', 'run', 'mine.yaml', ...args])
}

const CLIENTS = `load:
  - { name: signers, kind: sign-p256, rate: 5/s }
  - { name: makers, kind: generate-keys, rate: 5/s }
  - { name: people, kind: create-users, rate: 2/s }
`

test.serial(
  "a run removes what its clients have created, and keeps its steps' keys and the user's fault",
  async (t) => {
    const instance = await livedIn(t, 'four HSMs and a key store')
    const before = await ledgerOf(instance)
    const { status, stderr } = await runFile(
      instance,
      `${CLIENTS}  - { name: kms, kind: encrypt-kms, connections: 2, rate: 2/s }
timeline:
  - { at: 0s, do: create-key, key: k1 }
  - { at: 0s, do: sign, key: k1 }
  - { at: 0s, fault: aws, action: 'rds:DeleteDBSnapshot', latency: 1ms, for: 100ms }
`,
    )
    // The fault of RDS hits no call, so the run is inconclusive.
    t.is(status, 5, stderr)
    t.regex(stderr, /your own fault of that kind goes on/)
    const { lost, added } = await changesSince(instance, before)
    t.deepEqual(lost, [])
    t.regex(added.filter((line) => !line.startsWith('finding')).join(), /^key \S+-k1,kms-key \S+ PendingDeletion$/)

    const failed = await runFile(instance, `${CLIENTS}assertions: [hsms: { active: 9 }]`)
    t.is(failed.status, 1)
    t.regex(failed.stderr, /keys and \d+ users? of the built-in clients stay as evidence/)
    t.true((await changesSince(instance, before)).added.some((line) => line.includes('-makers.')))
  },
)

test.serial('a run whose second client cannot start exits, and removes the key of the first', async (t) => {
  const instance = await livedIn(t, 'one HSM')
  await instance.configure('configure-pkcs11', '--disable-key-availability-check')
  await instance.hsmlab('chaos', 'aws', 'kms:Encrypt', '--error', 'AccessDeniedException')
  const before = await ledgerOf(instance)
  const { status, stdout } = await runFile(
    instance,
    'load: [{ name: a, kind: sign-p256 }, { name: b, kind: encrypt-kms }]',
  )
  t.is(status, 2)
  t.regex(stdout, /a client cannot start/)
  const after = await ledgerOf(instance)
  const keysIn = (ledger: Ledger): Ledger => ledger.filter((line) => line.startsWith('key '))
  t.deepEqual(keysIn(after), keysIn(before))

  const refused = await runOn(instance, ['chaos', 'run', 'tamper'])
  t.is(refused.status, 2)
  t.regex(refused.stdout, /user "bob"[^]*key "precious"[^]*Nothing was changed/)
  t.deepEqual(await changesSince(instance, after), { lost: [], added: [] })
})

test.serial("the first use of alias/hsmlab leaves a kmsuser of the user's own alone", async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const user = ['--username', 'kmsuser', '--role', 'crypto-user']
  await instance.cloudhsmCli(ADMIN, 'user', 'create', ...user, '--password', 'kmsPassword1')
  const client = checkedClient(t, instance.ready.endpoint, undefined)
  const describe = () => client.send(new DescribeKeyCommand({ KeyId: 'alias/hsmlab' }))
  await t.throwsAsync(describe, { message: /kmsuser of your own/ })
  t.is((await instance.cloudhsmCli({ role: 'crypto-user', pin: 'kmsuser:kmsPassword1' }, 'key', 'list')).status, 0)
  await instance.cloudhsmCli(ADMIN, 'user', 'delete', ...user)
  await t.notThrowsAsync(describe)
})

test.serial('clients that log in again and again do not lock a user whose password changes meanwhile', async (t) => {
  // By default, the change succeeds only between two logins.
  const args = ['--allow-rule', 'logged-in-password']
  const instance = { ...(await startInstance(t, { permanent: true, args })), logins: [], hsmIds: [] }
  const body = 'load: [{ name: a, kind: login, rate: 50/s }]\ntimeline: [{ at: 100ms, do: set-password, user: user1 }]'
  const refused = await runFile(instance, body)
  t.is(refused.status, 2)
  t.regex(refused.stderr + refused.stdout, /current password of "user1"[^]*Add --yes/)
  t.notRegex(refused.stderr, /set-password user1: done/)
  const { stderr } = await runFile(instance, body, '--yes')
  t.regex(stderr, /current password of "user1"[^]*set-password user1: done/)
  const { users } = dataOf<{ users: ReadonlyArray<{ locked: string }> }>(
    await instance.cloudhsmCli(ADMIN, 'user', 'list'),
  )
  t.deepEqual(
    users.map(({ locked }) => locked),
    ['false', 'false', 'false'],
  )
})
