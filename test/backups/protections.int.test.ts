/** The oracle is the list of this test's own changes. A real instance shows that the logs have them, also those of a replaced cluster. */
import { join } from 'node:path'
import test from 'ava'
import { ADMIN, type Arguments, startInstance, USER1 } from '../support/instance.ts'
import { clientsOf, jsonOf, succeeded, takeBackup } from './clients.ts'

type Access = ReadonlyArray<Readonly<{ kind: string; label?: string; name?: string; user?: string }>>

/** Each flag that `key set-attribute` can change on an AES key, with its looser value. */
const FLAGS = Object.entries({
  extractable: true,
  'wrap-with-trusted': false,
  trusted: true,
  destroyable: true,
  encrypt: true,
  decrypt: true,
  sign: true,
  verify: true,
  wrap: true,
  unwrap: true,
  derive: true,
  modifiable: true,
})
const ONE_WAY = ['extractable', 'wrap-with-trusted', 'modifiable']

test('show names what was tightened after a backup, also of deleted keys, and nothing that was loosened', async (t) => {
  const instance = await startInstance(t)
  const clients = clientsOf(t, instance, () => ({ CLOUDHSM_ROLE: ADMIN.role, CLOUDHSM_PIN: ADMIN.pin }))
  const run = async (login: typeof USER1, line: string, ...more: Arguments) =>
    succeeded(await clients.cloudhsmCli(login, ...line.split(' '), ...more))
  const set = (label: string, name: string, value: boolean) =>
    run(
      name === 'trusted' ? ADMIN : USER1,
      `key set-attribute --filter attr.label=${label} --name ${name} --value ${value}`,
    )
  const named = async (backupId: string) =>
    jsonOf<Readonly<{ access: Access }>>(await clients.backup('show', backupId, '--json'))
      .access.map(({ kind, label, user, name = kind }) => `${label ?? user ?? 'cluster'} ${name}`)
      .toSorted()

  const empty = await takeBackup(clients)
  for (const label of ['kept', 'deleted', 'loosened']) {
    await run(USER1, `key generate-symmetric aes --key-length-bytes 32 --label ${label}`)
    for (const [name, loose] of FLAGS)
      if (!ONE_WAY.includes(name)) await set(label, name, label === 'loosened' ? !loose : loose)
  }
  await run(ADMIN, 'user create --username bob --role crypto-user --password password2')
  await run(ADMIN, 'cluster mtls register-trust-anchor --path', join(instance.data, 'customerCA.crt'))
  const backupId = await takeBackup(clients)

  for (const [name, loose] of FLAGS) if (!ONE_WAY.includes(name)) await set('loosened', name, loose)
  t.deepEqual(await named(backupId), [])

  const expected = ['bob user', 'bob password', 'cluster generated-token-timeout', 'cluster mtls-trust-anchor']
  for (const label of ['kept', 'deleted'])
    for (const [name, loose] of FLAGS) {
      if (label === 'deleted' && name === 'destroyable') continue
      await set(label, name, !loose)
      expected.push(`${label} ${name}`)
    }
  await run(USER1, 'key delete --filter attr.label=deleted')
  await run(ADMIN, 'user change-password --username bob --role crypto-user --password password3')
  await run(ADMIN, 'user delete --username bob --role crypto-user')
  await run(ADMIN, 'quorum token-sign set-timeout --generated 60')
  await run(ADMIN, 'cluster mtls deregister-trust-anchor --certificate-reference 0x01')
  t.deepEqual(await named(backupId), expected.toSorted())
  const { text } = await clients.backup('show', backupId)
  t.regex(text, /"deleted" \(0x\w+\) is less protected\. sign: false → true/)

  succeeded(await clients.backup('restore', empty, '--replace', '--yes'))
  t.deepEqual(await named(backupId), expected.filter((each) => !each.includes('timeout')).toSorted())
})
