import test from 'ava'
import type { Page } from 'playwright-core'
import type { History, KeyHistory } from '@hsmlab/audit'
import { connect } from '@hsmlab/node-client'
import { NODE } from '@hsmlab/ports/programs'
import { callJson } from '../cloudtrail/calls.ts'
import { ADMIN, bin, type Instance, startInstance, up, USER1 } from '../support/instance.ts'
import { makeKey } from '../support/make-key.ts'
import { startOverNats } from '../support/nats.ts'
import { run } from '../support/run.ts'
import { until } from '../support/until.ts'
import { barriers, isTooWide, openPage, openView, shareBrowser } from './browser.ts'

const browserFor = shareBrowser(test)

const rowsOf = (page: Page, list: string) =>
  page.getByRole('region', { name: list, exact: true }).locator('tbody tr:not(.gap)')

const enter = async (page: Page, label: string, text: string): Promise<void> => {
  await page.getByLabel(label, { exact: true }).fill(text)
  await page.keyboard.press('Enter')
}

const asUser1 = (instance: Instance, line: string) => instance.cloudhsmCli(USER1, ...line.split(' '))

/** bob does four things, and bobby creates 148 keys. More than a thousand changes and two thousand AWS calls follow. */
const liveIn = async (instance: Instance): Promise<void> => {
  const { ready, cloudhsmCli } = instance
  const login = (username: string) => connect({ username, password: 'password1', socket: ready.pkcs11Socket })
  for (const name of ['bob', 'bobby'])
    await cloudhsmCli(ADMIN, ...`user create --username ${name} --role crypto-user --password password1`.split(' '))
  await using bob = await login('bob')
  const wrapping = await bob.generateKey('AES-256', { label: 'wrapping', usages: ['wrapKey'] })
  const wrapped = await bob.generateKey('AES-256', { label: 'wrapped' })
  await bob.wrapKey(wrapping, 'AES-KW', wrapped)
  await bob.deleteKey(wrapped)
  await using bobby = await login('bobby')
  for (let i = 0; i < 148; i += 1) await bobby.generateKey('AES-256', { label: `k${i}` })
  await using user1 = await login('user1')
  await user1.generateKey('AES-256', { label: 'tmp-draft', id: 'cafe0123' })
  await asUser1(instance, 'key set-attribute --filter attr.label=tmp-draft --name label --value invoices')
  await asUser1(instance, 'key delete --filter attr.label=invoices')
  for (let i = 0; i < 520; i += 1) await user1.deleteKey(await user1.generateKey('AES-128', { label: `noise${i}` }))
  const kms = <A>(operation: string, input: object) => callJson<A>(ready.endpoint, 'kms', operation, input)
  const { KeyMetadata } = await kms<{ KeyMetadata: { Arn: string } }>('CreateKey', {})
  await kms('CreateAlias', { AliasName: 'alias/former', TargetKeyId: KeyMetadata.Arn })
  await kms('GenerateDataKey', { KeyId: KeyMetadata.Arn, KeySpec: 'AES_256' })
  await kms('DeleteAlias', { AliasName: 'alias/former' })
  for (let i = 0; i < 2500; i += 1) await kms('Encrypt', { KeyId: 'alias/hsmlab', Plaintext: 'eA==' })
}

for (const mode of ['in one process', 'over NATS']) {
  test.serial(`searches and filters cover the whole history, and stay in the URL, ${mode}`, async (t) => {
    const browser = await browserFor(t)
    if (browser === undefined) return
    const instance = await (mode === 'over NATS' ? startOverNats(t) : startInstance(t))
    if (instance === undefined) return
    await liveIn(instance)
    const { page, errors } = await openPage(browser, instance.ready.console, {
      width: 1280,
      timezoneId: 'Asia/Kolkata',
    })
    const button = (name: string) => page.getByRole('button', { name, exact: true })
    const search = (text: string) => page.getByRole('searchbox').fill(text)

    await openView(page, 'Audit')
    await button('Exports 1').waitFor()
    await search('bobby generated')
    await button('All 148').waitFor()
    await search('')
    await enter(page, 'User', 'bob')
    await button('All 6').waitFor()
    t.regex(
      (await rowsOf(page, 'Actions').allInnerTexts()).join('\n'),
      /bob\s+deleted[^]*bob\s+exported[^]*bob\s+generated[^]*bob\s+generated[^]*admin\s+created/,
    )
    await page.getByText('hsmlab audit user bob --all').waitFor()
    await button('Exports 1').click()
    await page.getByRole('region', { name: 'Action', exact: true }).getByRole('heading', { name: 'exported' }).waitFor()
    await rowsOf(page, 'Actions').getByRole('link', { name: 'wrapped' }).locator('visible=true').click()
    await page.getByRole('heading', { name: 'Key wrapped' }).waitFor()
    t.regex(await page.getByRole('region', { name: /^Who could use/ }).innerText(), /bob/)
    for (const move of [() => page.goBack(), () => page.reload()]) {
      await move()
      await button('Exports 1').waitFor()
      t.deepEqual(
        [await page.getByLabel('User', { exact: true }).inputValue(), await rowsOf(page, 'Actions').count()],
        ['bob', 1],
      )
    }
    t.deepEqual(await barriers(page), [])
    await enter(page, 'User', 'bo')
    await page.getByRole('alert').getByText('Did you mean "bob"?').waitFor()
    await enter(page, 'From', 'lunchtime')
    await page.getByRole('alert').getByText('"lunchtime" is not a time.').waitFor()

    // The oldest of thousands of actions is reached by scrolling.
    await openView(page, 'Audit')
    await rowsOf(page, 'Actions').first().waitFor()
    await page.evaluate("document.querySelector('.list').scrollTop = 1e9")
    await rowsOf(page, 'Actions').filter({ hasText: 'CreateCluster' }).waitFor()

    // A minute in the browser's time zone includes its last second, as in the command that the page shows.
    const { lines } = await instance.asked<KeyHistory>('audit', 'key', 'invoices')
    const minute = new Date((lines[0]?.atMicros ?? 0) / 1000)
      .toLocaleString('sv', { timeZone: 'Asia/Kolkata' })
      .slice(0, 16)
    await page.goto(new URL('#key/tmp-draft', page.url()).href)
    await page.getByRole('heading', { name: 'Key invoices' }).waitFor()
    for (const label of ['From', 'To']) await enter(page, label, minute)
    const zoned = `${minute} UTC+5:30`
    await until(async () => page.url().includes('to='), Boolean)
    await page.reload()
    await page.getByText(`hsmlab audit key tmp-draft --from '${zoned}' --to '${zoned}'`).waitFor()
    await rowsOf(page, 'History').first().waitFor()
    const inMinute = await instance.asked<KeyHistory>('audit', 'key', 'tmp-draft', '--from', zoned, '--to', zoned)
    t.deepEqual(
      await rowsOf(page, 'History').getByRole('button').allInnerTexts(),
      inMinute.lines.map(({ reference }) => reference),
    )

    await page.goto(new URL('#key/alias/hsmlab', page.url()).href)
    await page.getByRole('button', { name: /^Uses 2,50\d$/ }).waitFor()

    await openView(page, 'Keys')
    for (const name of ['invoices', 'tmp-draft', 'cafe0123']) {
      await search('no such key')
      await page.getByText('Nothing matches.').waitFor()
      t.is(await page.locator('.panes .pane').count(), 0)
      await search(name)
      await rowsOf(page, 'Keys').locator('s', { hasText: 'invoices' }).waitFor()
    }
    await search('')
    await search('tmp-draft')
    await rowsOf(page, 'Keys').getByRole('link', { name: 'invoices' }).click()
    await page.getByRole('heading', { name: 'Key invoices' }).waitFor()
    await page.goBack()
    await rowsOf(page, 'Keys').getByRole('link', { name: 'invoices' }).waitFor()
    t.is(await page.getByRole('searchbox').inputValue(), 'tmp-draft')

    await page.goto(new URL('#audit/records?search=tmp-draft', page.url()).href)
    await rowsOf(page, 'Audit records')
      .filter({ hasText: /CN_GENERATE_KEY[^]*invoices/ })
      .waitFor()

    await openView(page, 'AWS calls')
    await search('alias/former')
    await rowsOf(page, 'AWS calls').filter({ hasText: 'GenerateDataKey' }).waitFor()
    await page.getByText(/^4 calls of/).waitFor()

    await instance.cloudhsmCli({ role: 'crypto-user', pin: 'bob:wrong-password' }, 'key', 'list')
    await t.throwsAsync(callJson(instance.ready.endpoint, 'kms', 'DescribeKey', { KeyId: 'alias/missing' }))
    await openView(page, 'Refusals')
    await rowsOf(page, 'Refusals').getByRole('button', { name: 'DescribeKey' }).click()
    await search('bob password')
    await page.getByRole('region', { name: 'Reason' }).getByText('Caller: bob').waitFor()

    await page.setViewportSize({ width: 390, height: 844 })
    await page.goto(new URL('#audit?user=bob', page.url()).href)
    await button('All 7').waitFor()
    t.deepEqual([await isTooWide(page), errors], [false, []])
  })
}

test.serial(
  'a name of two keys gives a choice, and a deleted key keeps its name after all HSMs were replaced',
  async (t) => {
    const browser = await browserFor(t)
    if (browser === undefined) return
    const instance = await startInstance(t)
    const twins = [await makeKey(t, instance, 'twin'), await makeKey(t, instance, 'twin')]
    await makeKey(t, instance, 'long-gone')
    await asUser1(instance, 'key delete --filter attr.label=long-gone')
    const hsmsNow = async () => (await instance.status()).clusters[0]?.hsms ?? []
    for (const { hsmId } of await hsmsNow()) {
      t.is((await instance.hsmlab('chaos', 'replace-hsm', hsmId, '--yes')).status, 0)
      await until(
        hsmsNow,
        (all) => all.length === 3 && all.every((hsm) => hsm.hsmId !== hsmId && hsm.state === 'ACTIVE'),
      )
    }
    const { page, errors } = await openPage(browser, instance.ready.console)
    await openView(page, 'Keys')
    await rowsOf(page, 'Keys').locator('s', { hasText: 'long-gone' }).waitFor()
    await page.goto(new URL('#key/twin', page.url()).href)
    await page
      .getByRole('alert')
      .getByRole('link', { name: twins[1] ?? '' })
      .click()
    await page.getByRole('heading', { name: 'Key twin' }).waitFor()
    await rowsOf(page, 'History').first().waitFor()
    t.deepEqual(errors, [])
  },
)

test.serial('a moved label or alias is not taken for the same key, and a key page follows its key', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const instance = await startInstance(t, { permanent: true })
  const first = await makeKey(t, instance, 'payroll')
  await asUser1(instance, 'key set-attribute --filter attr.label=payroll --name label --value old')
  await makeKey(t, instance, 'payroll')
  const kms = <A>(operation: string, input: object) => callJson<A>(instance.ready.endpoint, 'kms', operation, input)
  const createKey = async () => (await kms<{ KeyMetadata: { KeyId: string } }>('CreateKey', {})).KeyMetadata.KeyId
  const [former, current] = [await createKey(), await createKey()]
  await kms('CreateAlias', { AliasName: 'alias/inv', TargetKeyId: former })
  await kms('UpdateAlias', { AliasName: 'alias/inv', TargetKeyId: current })
  await kms('ScheduleKeyDeletion', { KeyId: former })
  const { page } = await openPage(browser, instance.ready.console)
  await openView(page, 'AWS calls')
  await rowsOf(page, 'AWS calls').getByRole('link', { name: 'alias/inv' }).first().waitFor()
  t.true((await rowsOf(page, 'AWS calls').filter({ hasText: 'ScheduleKeyDeletion' }).innerText()).includes(former))

  await page.goto(new URL('#audit?key=payroll', page.url()).href)
  await page.locator('.notice').getByRole('link', { name: first }).click()
  await rowsOf(page, 'Actions').getByRole('link', { name: 'old' }).locator('visible=true').first().click()
  await page.getByText(/^Read at /).waitFor()
  await asUser1(instance, 'key delete --filter attr.label=old')
  await page.getByText('This key is deleted.').waitFor()

  await instance.kill()
  const { ready } = await up(t, instance)
  const after = (await openPage(browser, ready.console)).page
  await openView(after, 'AWS calls')
  await after.locator('.notice').getByText('has a gap').waitFor()
  await openView(after, 'Refusals')
  await after.getByText('A restart or a reset has emptied this list').waitFor()
})

test.serial('a restore under an open page leaves no warning about its clone', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const instance = await startInstance(t)
  await makeKey(t, instance, 'lost')
  await instance.hsmlab('clock', 'forward', '25h')
  const backupId = (await instance.asked<History>('replay')).clusters[0]?.backups.at(-1)?.backupId ?? ''
  await asUser1(instance, 'key delete --filter attr.label=lost')
  const { page } = await openPage(browser, instance.ready.console)
  await openView(page, 'Keys')
  await rowsOf(page, 'Keys').locator('s', { hasText: 'lost' }).waitFor()
  // The page learns of the clone's log, and cannot read it before the clone is gone.
  const known = new Set(
    (await instance.status()).clusters.flatMap(({ hsms }) => hsms.map(({ hsmId }) => String(hsmId))),
  )
  await page.context().route('**/door', (route) => {
    const [, log] = /"streamLog".*"(hsm-\w+)"/.exec(route.request().postData() ?? '') ?? []
    return log === undefined || known.has(log) ? route.continue() : route.abort()
  })
  const env = { ...instance.env, CLOUDHSM_ROLE: USER1.role, CLOUDHSM_PIN: USER1.pin }
  const restored = await run(NODE, [bin('hsmlab'), 'backup', 'restore', backupId, '--key', 'lost'], { env })
  t.is(restored.status, 0, restored.text)
  await rowsOf(page, 'Keys').locator('s', { hasText: 'lost' }).waitFor({ state: 'detached' })
  await page.getByText('The history may be outdated').waitFor({ state: 'detached' })
  t.notRegex(await page.locator('footer').innerText(), /%/)
})
