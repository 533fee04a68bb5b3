import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import test from 'ava'
import { hsmsOf, replaceHsm } from '../support/cluster.ts'
import { until } from '../support/until.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { ADMIN } from '../support/instance.ts'
import type { Prompt } from '../support/prompt.ts'
import { done, login, newPassword, onBench, refused, registerKey, REQUIRED } from './quorum-setup.ts'

type Strategy = ReadonlyArray<Readonly<{ strategy: string; status: string }>>
type User = Readonly<{ username: string; mfa: Strategy; quorum: Strategy }>
const ENABLED: Strategy = [{ strategy: 'token-sign', status: 'enabled' }]

const userNamed = async ({ run }: Prompt, username: string): Promise<User | undefined> => {
  const { data } = await run('user list')
  return (data as Readonly<{ users: ReadonlyArray<User> }>).users.find((user) => user.username === username)
}

test.serial(
  'two admins approve the creation of a user by signing a quorum token',
  onBench(async (t, bench) => {
    const { instance, people, prompt } = bench
    await login(prompt, 'admin')
    for (const name of ['admin2', 'admin3']) {
      t.deepEqual(
        await prompt.run(`user create --username ${name} --role admin`, ...newPassword('password1')),
        done({ username: name, role: 'admin' }),
      )
    }
    await prompt.run('logout')
    for (const name of ['admin2', 'admin3']) {
      await login(prompt, name)
      await registerKey(t, bench, name, 'admin')
      await prompt.run('logout')
    }
    t.like(await userNamed(prompt, 'admin2'), { mfa: [], quorum: ENABLED })

    await login(prompt, 'admin')
    const set = await prompt.run('quorum token-sign set-quorum-value --service user --value 2')
    t.deepEqual(set, done('Set Quorum Value successful'))
    const values = await prompt.run('quorum token-sign list-quorum-values')
    t.deepEqual(values, done({ user: 2, quorum: 1, cluster: 1 }))
    const create = 'user create --username carol --role crypto-user'
    t.deepEqual(await prompt.run(create, ...newPassword('password2')), REQUIRED)

    const token = instance.file('admin.token')
    await prompt.run(`quorum token-sign generate --service user --token ${token}`)
    const file = JSON.parse(await readFile(token, 'utf8')) as Readonly<Record<string, unknown>>
    t.deepEqual(Object.keys(file), ['version', 'service', 'approval_data', 'token', 'signatures'])
    t.like(file, { version: '2.0', service: 'user-management', signatures: [] })
    const approvalData = Buffer.from(String(file['approval_data']), 'base64')
    t.is(approvalData.length, 3 * 80, 'a record of each HSM')
    t.is(file['token'], createHash('sha256').update(approvalData).digest('base64'))
    const { data: listed } = await prompt.run('quorum token-sign list')
    const [shown, ...others] = (listed as Readonly<{ tokens: ReadonlyArray<object> }>).tokens
    t.like(shown, { username: 'admin', service: 'user', 'approvals-required': 2, 'number-of-approvals': 0 })
    t.deepEqual(others, [])

    await people.approve(token, 'admin', 'admin2')
    const tooFew = 'Too few quorum approvals: currently 1 approvals, but 2 approvals required'
    t.deepEqual(await prompt.run(`${create} --approval ${token}`, ...newPassword('password2')), refused(tooFew))
    await people.approve(token, 'admin', 'admin3')
    const created = await prompt.run(`${create} --approval ${token}`, ...newPassword('password2'))
    t.deepEqual(created, done({ username: 'carol', role: 'crypto-user' }))
    t.deepEqual(await prompt.run('quorum token-sign list'), done({ tokens: [] }))
    const deletion = 'user delete --username carol --role crypto-user'
    t.deepEqual(await prompt.run(`${deletion} --approval ${token}`), REQUIRED, 'a token is good for one operation')
    t.deepEqual(await prompt.run(deletion), REQUIRED)

    // The token is not valid in a later login of the same admin.
    await prompt.run(`quorum token-sign generate --service user --token ${token}`)
    await people.approve(token, 'admin', 'admin2', 'admin3')
    await prompt.run('logout')
    await login(prompt, 'admin')
    t.deepEqual(await prompt.run(`${deletion} --approval ${token}`), REQUIRED)

    // Single commands log out when they finish, so they explain that a token is valid for only one login.
    const alone = async (line: string, status: number) => {
      const result = await instance.cloudhsmCli(ADMIN, ...line.split(' '))
      t.is(result.status, status, result.text)
      t.regex(result.text, /is valid for one login.*cloudhsm-cli interactive/)
    }
    await alone(`quorum token-sign generate --service user --token ${token}`, 0)
    await people.approve(token, 'admin', 'admin2', 'admin3')
    await alone(`${deletion} --approval ${token}`, 1)

    const [first] = await hsmsOf(instance)
    const audited = await until(
      () => instance.hsmlab('audit', 'show', '--hsm', first?.hsmId ?? ''),
      ({ text }) => text.includes('CN_APPROVE_TOKEN'),
    )
    for (const opcode of ['CN_SET_M_VALUE', 'CN_GET_TOKEN', 'CN_APPROVE_TOKEN']) t.true(audited.text.includes(opcode))

    // A new HSM restores the quorum settings from the backup.
    await replaceHsm(t, instance, first)
    const after = await prompt.run('quorum token-sign list-quorum-values')
    t.deepEqual(after, done({ user: 2, quorum: 1, cluster: 1 }))
    t.deepEqual((await userNamed(prompt, 'admin2'))?.quorum, ENABLED)
  }),
)

test.serial(
  'a crypto user with MFA can log in only with a signed token for each HSM',
  onBench(async (t, { instance, people, prompt }) => {
    const publicKey = await people.keyPair('user1')
    const token = instance.file('user1.token')
    const question = 'Enter signed token file path (press enter if same as the unsigned token file):'
    const sign = [question, async () => people.signAll('user1', token).then(() => '')] as const
    await login(prompt, 'user1', 'crypto-user')
    const enrolled = await prompt.run(
      `user change-mfa token-sign --username user1 --role crypto-user --token ${token}`,
      ...newPassword('password3'),
      sign,
      ['Enter public key PEM file path:', publicKey],
    )
    t.deepEqual(enrolled, done({ username: 'user1', role: 'crypto-user' }))
    const file = JSON.parse(await readFile(token, 'utf8')) as Readonly<{ tokens: ReadonlyArray<object> }>
    t.is(file.tokens.length, 3)
    t.like(await userNamed(prompt, 'user1'), { mfa: ENABLED, quorum: ENABLED })
    await prompt.run('logout')

    t.deepEqual(await login(prompt, 'user1', 'crypto-user', 'password3'), refused('RET_USER_LOGIN_FAILURE'))
    const programs = systemPrograms(t, instance)
    const refusedPin = await programs?.tool('--login', '--pin', 'user1:password3', '--list-objects')
    t.regex(refusedPin?.text ?? 'CKR_PIN_INCORRECT', /CKR_PIN_INCORRECT/)
    const mfaLogin = `login --username user1 --role crypto-user mfa-token-sign --token ${token}`
    const asked = (password: string) => [['Enter password: ', password], sign] as const
    t.deepEqual(await prompt.run(mfaLogin, ...asked('password3')), done({ username: 'user1', role: 'crypto-user' }))
    t.is((await prompt.run('key generate-symmetric aes --label mine --key-length-bytes 32')).error_code, 0)
    await prompt.run('logout')
    t.deepEqual(await prompt.run(mfaLogin, ...asked('password1')), refused('RET_USER_LOGIN_FAILURE'))
    const unsigned = await prompt.run(mfaLogin, ['Enter password: ', 'password3'], [question, ''])
    t.deepEqual(unsigned, refused('RET_USER_LOGIN_FAILURE'))

    await login(prompt, 'admin')
    await prompt.run('user change-password --username user1 --role crypto-user', ...newPassword('password4'))
    t.like(await userNamed(prompt, 'user1'), { mfa: [], quorum: [] })
    await prompt.run('logout')
    t.is((await login(prompt, 'user1', 'crypto-user', 'password4')).error_code, 0)
  }),
)
