import test, { type ExecutionContext } from 'ava'
import type { Page } from 'playwright-core'
import type { BackupList, KeyHistory } from '@hsmlab/audit'
import type { Refusal } from '@hsmlab/operator-api'
import { NODE } from '@hsmlab/ports/programs'
import { login, newPassword } from '../cloudhsm-cli/quorum-setup.ts'
import { callJson } from '../cloudtrail/calls.ts'
import { approversIn } from '../support/approvers.ts'
import { ADMIN, bin, type Instance, startInstance, USER1 } from '../support/instance.ts'
import { makeKey } from '../support/make-key.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { openPrompt } from '../support/prompt.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { barriers, isTooWide, openPage, openView, shareBrowser } from './browser.ts'

const browserFor = shareBrowser(test)

type Scene = Readonly<{ t: ExecutionContext; instance: Instance; page: Page }>
type Described = Readonly<{ KeyMetadata: Readonly<{ Arn: string; CustomKeyStoreId: string }> }>

const WRONG = 'The password or the second factor was wrong.'
const TYPED_AS_NAME = 'hunter2secret'
const ALIAS = 'alias/payroll'
const LABEL = 'invoices-of-the-northern-subsidiary-for-the-last-quarter-of-the-financial-year'

const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true })
const rowOf = (page: Page, text: string | RegExp) => page.getByRole('row').filter({ hasText: text })
const search = (page: Page, text: string) => page.getByRole('searchbox').fill(text)

const checkLogins = async ({ t, instance, page }: Scene): Promise<void> => {
  const tryLogin = (pin: string) => instance.cloudhsmCli({ ...USER1, pin }, 'key', 'list')
  for (const name of ['bob', 'carol'])
    await instance.cloudhsmCli(
      ADMIN,
      ...`user create --username ${name} --role crypto-user --password password1`.split(' '),
    )
  await openView(page, 'HSM calls')
  await region(page, 'Every call').waitFor()
  await tryLogin(`${TYPED_AS_NAME}:password1`)
  await tryLogin('bob:wrong-one')
  await systemPrograms(t, instance)?.tool('--login', '--pin', 'user1:wrong-one', '--list-objects')
  for (let i = 0; i < 7; i++) await tryLogin('carol:wrong-one')
  await rowOf(page, 'CKR_PIN_LOCKED').first().waitFor()

  await openView(page, 'Refusals')
  for (const [caller, cause] of [
    ['bob', WRONG],
    ['user1', WRONG],
    ['an unknown user', 'The HSM has no user of this name and role.'],
    ['carol', 'The user is locked out.'],
  ] as const) {
    await rowOf(page, caller).first().click()
    await region(page, 'Reason')
      .filter({ hasText: `Caller: ${caller}` })
      .getByText(cause)
      .waitFor()
    const { refusals } = await instance.asked<Readonly<{ refusals: ReadonlyArray<Refusal> }>>('why', '--last', '20')
    t.like(
      refusals.findLast((each) => each.caller === caller),
      { cause },
    )
  }

  await openView(page, 'HSM calls')
  for (const caller of ['bob', 'user1']) {
    await search(page, `${caller} CKR_PIN_INCORRECT`)
    await region(page, 'Selected call').filter({ hasText: caller }).getByText(WRONG).waitFor()
  }
  t.notRegex(await page.getByRole('main').innerText(), /RET_USER/)
  await openView(page, 'Users')
  await rowOf(page, 'carol').getByText('locked', { exact: true }).waitFor()
  t.notRegex((await instance.hsmlab('why', '--last', '20')).text, new RegExp(`${TYPED_AS_NAME}|RET_USER`))
}

const checkMfa = async ({ t, instance, page }: Scene): Promise<void> => {
  const [people, prompt] = [approversIn(t, instance), await openPrompt(t, instance)]
  if (people === undefined || prompt === undefined) return
  const [publicKey, token] = [await people.keyPair('admin'), instance.file('admin.token')]
  await login(prompt, 'admin')
  await prompt.run(
    `user change-mfa token-sign --username admin --role admin --token ${token}`,
    ...newPassword('password3'),
    [
      'Enter signed token file path (press enter if same as the unsigned token file):',
      async () => people.signAll('admin', token).then(() => ''),
    ],
    ['Enter public key PEM file path:', publicKey],
  )
  await prompt.quit()
  await openView(page, 'Region')
  await page.getByText('MFA turned on for admin').waitFor()
  t.notRegex(await page.getByRole('main').innerText(), new RegExp(TYPED_AS_NAME))
  const { text } = await instance.hsmlab('audit', 'user', 'admin')
  t.regex(text, /turned MFA on +(?:\S+ +)?for admin, with a new password/)
  t.notRegex(text.slice(text.indexOf('carol')), /changed a password/)
}

const checkKms = async ({ t, instance, page }: Scene): Promise<void> => {
  const kms = <A>(operation: string, input: object) => callJson<A>(instance.ready.endpoint, 'kms', operation, input)
  const { CustomKeyStoreId } = (await kms<Described>('DescribeKey', { KeyId: 'alias/hsmlab' })).KeyMetadata
  const { Arn } = (await kms<Described>('CreateKey', { Origin: 'AWS_CLOUDHSM', CustomKeyStoreId })).KeyMetadata
  await kms('CreateAlias', { AliasName: ALIAS, TargetKeyId: Arn })
  const plain = { KeyId: ALIAS, Plaintext: 'eA==', EncryptionContext: { stage: 'test' } }
  const { CiphertextBlob } = await kms<Readonly<{ CiphertextBlob: string }>>('Encrypt', plain)
  await t.throwsAsync(kms('Decrypt', { CiphertextBlob, EncryptionContext: { stage: 'live' } }))
  await t.throwsAsync(kms('Decrypt', { CiphertextBlob, KeyId: 'alias/hsmlab' }))
  await kms('DisconnectCustomKeyStore', { CustomKeyStoreId })
  await t.throwsAsync(kms('Encrypt', plain))

  const { refusals } = await instance.asked<Readonly<{ refusals: ReadonlyArray<Refusal> }>>('why')
  const causes = refusals.slice(-3).map(({ cause }) => cause)
  t.is(new Set(causes).size, 3)
  await openView(page, 'AWS calls')
  for (const [index, cause] of causes.toReversed().entries()) {
    await rowOf(page, /(?:En|De)crypt.*Exception/)
      .nth(index)
      .getByRole('button')
      .click()
    await region(page, 'Record').locator('p', { hasText: cause }).waitFor()
  }

  await openView(page, 'Refusals')
  await search(page, ALIAS)
  await rowOf(page, 'CKR_PIN').first().waitFor({ state: 'detached' })
  t.deepEqual(await region(page, 'Refusals').getByRole('button').allInnerTexts(), ['kms:Encrypt', 'kms:Decrypt'])

  await openView(page, 'KMS')
  await region(page, 'Key stores').filter({ hasText: CustomKeyStoreId }).getByRole('link', { name: ALIAS }).waitFor()
  const store = await region(page, 'Key stores').locator('b').innerText()
  await rowOf(page, ALIAS).filter({ hasText: 'us-east-1' }).filter({ hasText: store }).waitFor()
}

const checkUnsharedKey = async ({ instance, page }: Scene): Promise<void> => {
  await instance.cloudhsmCli({ ...USER1, pin: 'bob:password1' }, 'key', 'list', '--filter', `attr.label=${LABEL}`)
  await openView(page, 'Refusals')
  await search(page, 'no key found')
  await region(page, 'Reason').getByText('belongs to user1, and was not shared with bob.').waitFor()
}

const checkBackups = async ({ t, instance, page }: Scene, earlierId: string): Promise<void> => {
  await instance.hsmlab('backup', 'create')
  const { backups } = await instance.asked<BackupList>('backup', 'list')
  const { backupId = '', keys, users } = backups.at(-1) ?? {}
  await openView(page, 'Backups')
  await rowOf(page, earlierId).waitFor()
  await search(page, LABEL)
  await rowOf(page, backupId).click()
  t.is(await rowOf(page, earlierId).count(), 0)
  await region(page, backupId).getByRole('link', { name: LABEL }).waitFor()
  t.regex(await region(page, backupId).innerText(), new RegExp(`${users} users: .*carol[^]*${keys} keys: `))

  await instance.cloudhsmCli(USER1, 'key', 'delete', '--filter', `attr.label=${LABEL}`)
  const env = { ...instance.env, HSMLAB_DATA: instance.data, CLOUDHSM_ROLE: USER1.role, CLOUDHSM_PIN: USER1.pin }
  const restored = await run(NODE, [bin('hsmlab'), 'backup', 'restore', backupId, '--key', LABEL], { env })
  t.is(restored.status, 0, restored.text)
  const listed = (await instance.hsmlab('backup', 'list')).text
  const named = JSON.stringify(await instance.asked<KeyHistory>('audit', 'key', LABEL)).match(/backup-\w{11}/g) ?? []
  t.true(named.length > 0)
  t.deepEqual(
    named.filter((each) => !listed.includes(each)),
    [],
  )
}

const checkLayout = async ({ t, page }: Scene): Promise<void> => {
  for (const width of [1280, 390]) {
    await page.setViewportSize({ width, height: 844 })
    for (const name of ['Keys', 'Users', 'Audit', 'KMS', 'Backups', 'AWS calls', 'HSM calls', 'Refusals']) {
      await openView(page, name)
      await search(page, '')
      await page.locator('.list tbody tr').first().waitFor()
      await page
        .getByRole('main')
        .filter({ hasNotText: /Reading[^.]*…/ })
        .waitFor()
      const overflowing =
        "[...document.querySelectorAll('.list, .list .no')].some((box) => box.scrollWidth > box.clientWidth + 1)"
      t.deepEqual([await isTooWide(page), await page.evaluate(overflowing)], [false, false], `${name} at ${width}`)
    }
  }
  t.deepEqual(await barriers(page), [])
}

for (const args of [[], ['--nats', 'local']]) {
  test.serial(
    `the console says who was refused and why, and what backups hold, ${args.length > 0 ? 'over NATS' : 'in one process'}`,
    async (t) => {
      const browser = await browserFor(t)
      if (browser === undefined || (args.length > 0 && !hasTools(t, 'nats-server'))) return
      if (args.length > 0) process.env['HSMLAB_NATS_SERVER'] = toolOf(t, 'nats-server')
      const instance = await startInstance(t, { permanent: true, args })
      const { page, errors } = await openPage(browser, instance.ready.console, { width: 1280, height: 844 })
      const scene = { t, instance, page }
      const earlier = await instance.asked<Readonly<{ backupId: string }>>('backup', 'create')
      await makeKey(t, instance, LABEL)
      await checkLogins(scene)
      await checkUnsharedKey(scene)
      await checkKms(scene)
      await checkBackups(scene, earlier.backupId)
      await checkMfa(scene)
      await checkLayout(scene)
      t.deepEqual(errors, [])
    },
  )
}
