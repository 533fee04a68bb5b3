import test from 'ava'
import { type Envelope, type Exchange, openPrompt } from '../support/prompt.ts'
import { startInstance } from '../support/instance.ts'

type Key = Readonly<{ 'key-reference': string; 'key-info': Readonly<Record<string, unknown>> }>

const done = (data: unknown): Envelope => ({ error_code: 0, data })
const refused = (data: string): Envelope => ({ error_code: 1, data })
const password = (text: string): Exchange => ['Enter password: ', text]

test.serial('at a terminal, only a trusted key wraps a restricted key, and a key is shared and unshared', async (t) => {
  const instance = await startInstance(t)
  const admin = await openPrompt(t, instance)
  const owner = await openPrompt(t, instance)
  const other = await openPrompt(t, instance)
  if (admin === undefined || owner === undefined || other === undefined) return
  const loggedIn = done({ username: 'admin', role: 'admin' })
  t.deepEqual(await admin.run('login --username admin --role admin', password('password1')), loggedIn)
  const alice = { username: 'alice', role: 'crypto-user' }
  const confirmed = [password('password2'), ['Confirm password: ', 'password2']] as const
  t.deepEqual(await admin.run('user create --username alice --role crypto-user', ...confirmed), done(alice))

  await owner.run('login --username user1 --role crypto-user', password('password1'))
  // The command spans several lines, as in AWS's examples.
  const rest = '--label payload --key-length-bytes 32 --attributes wrap-with-trusted=true'
  t.is((await owner.run('key generate-symmetric aes \\', ['> ', rest])).error_code, 0)
  await owner.run('key generate-symmetric aes --label wrapping --key-length-bytes 32 --attributes wrap=true')
  const filters = '--payload-filter attr.label=payload --wrapping-filter attr.label=wrapping'
  const wrap = `key wrap aes-gcm ${filters} --tag-length-bits 128`
  t.deepEqual(
    await owner.run(wrap),
    refused('The key "payload" has CKA_WRAP_WITH_TRUSTED true, and the wrapping key "wrapping" has CKA_TRUSTED false.'),
  )
  t.deepEqual(
    await admin.run('key set-attribute --filter attr.label=wrapping --name trusted --value true'),
    done({ message: 'Attribute set successfully' }),
  )
  t.is((await owner.run(wrap)).error_code, 0)

  await other.run('login --username alice --role crypto-user', password('password2'))
  const find = 'key list --filter attr.label=payload --verbose'
  const counted = async () => ((await other.run(find)).data as Readonly<{ total_key_count: number }>).total_key_count
  t.is(await counted(), 0)
  const named = '--filter attr.label=payload --username alice --role crypto-user'
  t.deepEqual(await owner.run(`key share ${named}`), done({ message: 'Key shared successfully' }))
  t.is(await counted(), 1)
  const { matched_keys: keys } = (await owner.run(find)).data as Readonly<{ matched_keys: ReadonlyArray<Key> }>
  t.deepEqual(keys[0]?.['key-info']['shared-users'], [{ username: 'alice', 'key-coverage': 'full' }])
  t.is((await other.run(wrap)).error_code, 1, 'shared users do not wrap a key')
  t.deepEqual(await owner.run(`key unshare ${named}`), done({ message: 'Key unshared successfully' }))
  t.is(await counted(), 0)

  // Session keys of one session can be used together, and are deleted with it unless they become token keys.
  await owner.run('key generate-symmetric aes --label passing --key-length-bytes 16 --session')
  await owner.run('key generate-symmetric aes --label cover --key-length-bytes 16 --session --attributes wrap=true')
  const sessionKeys = 'key wrap aes-no-pad --payload-filter attr.label=passing --wrapping-filter attr.label=cover'
  t.is((await owner.run(sessionKeys)).error_code, 0)
  t.deepEqual(
    await owner.run('key set-attribute --filter attr.label=cover --name token --value true'),
    done({ message: 'Attribute set successfully' }),
  )
  t.deepEqual(await owner.run('logout'), done('Logout successful'))
  await owner.run('login --username user1 --role crypto-user', password('password1'))
  for (const [label, count] of [
    ['passing', 0],
    ['cover', 1],
  ] as const) {
    t.like((await owner.run(`key list --filter attr.label=${label}`)).data, { total_key_count: count })
  }
  for (const person of [admin, owner, other]) {
    await person.quit()
    t.notRegex(person.screen(), /password[12]/)
  }
})
