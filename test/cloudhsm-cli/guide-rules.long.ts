import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { openPrompt } from '../support/prompt.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { done, login, onBench, registerKey } from './quorum-setup.ts'

for (const hasRules of [false, true]) {
  const mode = hasRules ? 'by default' : 'with --no-strict'
  const lenientCode = hasRules ? 1 : 0

  test.serial(`${mode}, trust anchors and passwords follow AWS's guide`, async (t) => {
    const openssl = requireTool(t, 'openssl')
    const instance = await startInstance(t, { args: hasRules ? [] : ['--no-strict'] })
    const [admin, user] = [await openPrompt(t, instance), await openPrompt(t, instance)]
    if (openssl === undefined || admin === undefined || user === undefined) return
    const request = 'req -x509 -newkey rsa:2048 -nodes -keyout ca.key -subj /CN=clients -days 30 -out ca.pem'
    for (const line of [request, 'x509 -in ca.pem -outform DER -out ca.der']) {
      t.like(await run(openssl, line.split(' '), { cwd: instance.folder }), { status: 0 })
    }
    await login(admin, 'admin')
    const register = (name: string) => admin.run(`cluster mtls register-trust-anchor --path ${instance.file(name)}`)
    t.is((await register('ca.der')).error_code, lenientCode)
    t.is((await register('ca.pem')).error_code, 0)

    const listed = await user.run('cluster mtls list-trust-anchors')
    t.like(listed, { data: { trust_anchors: [{ 'certificate-reference': '0x01', 'cluster-coverage': 'full' }] } })
    t.is((await user.run('cluster mtls get-enforcement')).error_code, 1, 'the level needs a login')
    t.deepEqual(
      await admin.run('cluster mtls deregister-trust-anchor --certificate-reference 1'),
      done({ message: 'Trust anchor with reference 0x01 deregistered successfully' }),
    )
    t.deepEqual(await user.run('cluster mtls list-trust-anchors'), done({ trust_anchors: [] }))

    const change = 'user change-password --username user1 --role crypto-user --password password2'
    await login(user, 'user1', 'crypto-user')
    t.is((await admin.run(change)).error_code, lenientCode)
    t.is((await user.run(change)).error_code, 0)
    await user.run('logout')
    t.is((await admin.run(change)).error_code, 0)
    await user.quit()
    await admin.quit()
  })
}

test.serial(
  'a user without MFA keeps the quorum key when MFA is deregistered',
  onBench(async (t, bench) => {
    const { run: type } = bench.prompt
    await login(bench.prompt, 'admin')
    await registerKey(t, bench, 'admin', 'admin')
    const admin = '--username admin --role admin'
    const deregister = `user change-mfa token-sign ${admin} --change-password password1 --deregister`
    const enabled = [{ strategy: 'token-sign', status: 'enabled' }]
    const steps = [
      [`user change-password ${admin} --password password1 --deregister-mfa`, enabled],
      [deregister, enabled],
      [`${deregister} --change-quorum`, []],
    ] as const
    for (const [line, quorum] of steps) {
      t.is((await type(line)).error_code, 0)
      const { users } = (await type('user list')).data as Readonly<{
        users: ReadonlyArray<Readonly<{ quorum: unknown }>>
      }>
      t.deepEqual(users[0]?.quorum, quorum, line)
    }
  }),
)
