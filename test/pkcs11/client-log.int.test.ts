import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { systemPrograms } from '../support/pkcs11.ts'
import { startInstance } from '../support/instance.ts'
import { until } from '../support/until.ts'

test.serial('a failed PKCS#11 call writes its reason to the configured log file', async (t) => {
  const instance = await startInstance(t)
  const programs = systemPrograms(t, instance)
  if (programs === undefined) return
  const log = instance.file('logs/p11.log')
  const logIn = (pin: string) => programs.tool('--login', '--pin', pin, '--list-objects')
  await instance.configure('configure-pkcs11', '--log-file', log, '--log-level', 'error')
  t.is((await logIn('user1:password1')).status, 0)
  t.false(existsSync(log), 'nothing failed')

  await logIn('user1:not-the-password')
  const output = await readFile(log, 'utf8')
  t.regex(
    output,
    /^\S+Z ERROR C_Login: CKR_PIN_INCORRECT: RET_USER_LOGIN_FAILURE \(HSM code 163\)\. Check the password.*\n$/,
  )

  await instance.configure('configure-pkcs11', '--log-level', 'debug', '--log-rotation', 'never')
  await logIn('user1:not-the-password')
  const all = await readFile(log, 'utf8')
  t.regex(all, /DEBUG C_OpenSession: CKR_OK\n/)
  t.false(all.includes('not-the-password'))

  // The path is not writable, so the lines go to hsmlab's own log, with the reason.
  await instance.configure('configure-pkcs11', '--log-file', instance.folder, '--log-level', 'error')
  await logIn('user1:not-the-password')
  // That log is written shortly after the response.
  const own = await until(
    () => readFile(join(instance.data, 'hsmlab.log'), 'utf8'),
    (text) => text.includes('C_Login'),
  )
  t.regex(own, /the log file \S+ cannot be written: it is a folder \(EISDIR\)[^]*C_Login: CKR_PIN_INCORRECT/)
})

test.serial(
  'cloudhsm-cli writes to the log file set with configure-cli, even when hsmlab is not running',
  async (t) => {
    const instance = await startInstance(t, { permanent: true })
    const log = instance.file('cli.log')
    await instance.configure('configure-cli', '--log-file', log)
    await instance.cloudhsmCli({ role: 'admin', pin: 'admin:not-the-password' }, 'key', 'list')
    await instance.stop()
    await instance.cloudhsmCli(undefined, 'user', 'list')
    const lines = (await readFile(log, 'utf8')).split('\n')
    t.regex(lines[0] ?? '', /Z ERROR key list: RET_USER_LOGIN_FAILURE\. Check the password/)
    t.regex(lines[1] ?? '', /Z ERROR user list: hsmlab is not running on /)
    t.false(lines.join().includes('not-the-password'))
  },
)
