import test from 'ava'
import { ADMIN, startInstance } from '../support/instance.ts'
import { allHsms, toolFor, type User } from './crypto-user-setup.ts'

test.serial(
  'more than five wrong passwords lock a user, counted per HSM, until an admin sets a new password',
  async (t) => {
    const instance = await startInstance(t, { permanent: true })
    const tool = toolFor(instance)
    const admin = tool(ADMIN)
    for (const name of ['mary', 'john'])
      await admin(`user create --username ${name} --role crypto-user --password password2`)
    const as = (name: string, password: string) => tool({ role: 'crypto-user', pin: `${name}:${password}` })
    const lockedOf = async (name: string): Promise<string | undefined> => {
      const { users } = (await tool()('user list')).data as Readonly<{ users: ReadonlyArray<User> }>
      return users.find(({ username }) => username === name)?.locked
    }

    for (let attempt = 1; attempt <= 5; attempt += 1) await as('mary', 'wrongpass')('key list')
    t.is(await lockedOf('mary'), 'false', 'five are not too many')
    t.is((await as('mary', 'password2')('key list')).code, 0)
    // A correct password resets the counter.
    for (let attempt = 1; attempt <= 6; attempt += 1) await as('mary', 'wrongpass')('key list')
    t.is(await lockedOf('mary'), 'true')
    t.is((await as('mary', 'password2')('key list')).code, 1)
    t.is(await lockedOf('john'), 'false')
    await admin('user change-password --username mary --role crypto-user --password password3')
    t.is(await lockedOf('mary'), 'false')
    t.is((await as('mary', 'password3')('key list')).code, 0)

    // Only one HSM remains to count the failed logins.
    const [, second, third] = (await instance.status()).clusters[0]?.hsms ?? []
    for (const hsm of [second, third]) await instance.hsmlab('chaos', 'kill-hsm', hsm?.hsmId ?? '')
    for (let attempt = 1; attempt <= 6; attempt += 1) await as('john', 'wrongpass')('key list')
    t.is(await lockedOf('john'), 'true')
    await instance.hsmlab('chaos', 'heal')
    await allHsms(instance)
    t.is(await lockedOf('john'), 'inconsistent')
    await admin('user change-password --username john --role crypto-user --password password3')
    t.is(await lockedOf('john'), 'false')
    t.is((await as('john', 'password3')('key list')).code, 0)
  },
)
