import test from 'ava'
import { ADMIN, type Home, makeHome, USER1 } from '../support/instance.ts'
import { restart, start } from './welcome-setup.ts'

const loginsIn = async (home: Home): Promise<number> =>
  (await home.hsmlab('audit', 'show')).text.split('CN_LOGIN').length - 1

test.serial('the start prints only default passwords that are still valid, without logging in', async (t) => {
  const home = await makeHome(t)
  t.regex(await start(t, home), /Admin +admin \/ password1\n +Crypto user +user1 \/ password1 +PIN user1:password1\n/)
  const change = ['user', 'change-password', '--username', 'user1', '--role', 'crypto-user', '--password', 'another1']
  t.is((await home.cloudhsmCli(USER1, ...change)).status, 0)
  const logins = await loginsIn(home)
  t.true(logins > 0)

  const changed = await restart(t, home)
  t.regex(changed, /Admin +admin \/ password1\n +Crypto user +user1 \/ \(a password of your own\)\n/)
  t.false(changed.includes('user1:password1'))
  t.regex(changed, /pkcs11-tool \S+ \S+ -l --keypairgen .*# asks for the PIN/)
  t.is(await loginsIn(home), logins)

  await home.cloudhsmCli(ADMIN, 'user', 'delete', '--username', 'user1', '--role', 'crypto-user')
  t.regex(await restart(t, home), /Crypto user +\(user1 was deleted\)\n/)
})
