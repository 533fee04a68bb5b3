import test from 'ava'
import { freePort } from '@hsmlab/adapter-nats/testing'
import { makeKey } from '../support/make-key.ts'
import { until } from '../support/until.ts'
import { type PermanentInstance, startInstance, up, USER1 } from '../support/instance.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { barriers, isTooWide, openPage, openView, shareBrowser } from './browser.ts'

const browserFor = shareBrowser(test)
const owner = sharedOwner(test)

let instance: PermanentInstance
test.before(async () => {
  // Avoid the default port, which another instance could take during the restart.
  instance = await startInstance(owner, { permanent: true, args: ['--console-port', String(await freePort())] })
})

test.serial('the console shows a deleted key in the past, and its URL opens the same moment', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  await makeKey(t, instance, 'short-lived')
  const { page } = await openPage(browser, instance.ready.console)
  await page.getByRole('link', { name: 'Keys' }).click()
  const row = page.getByRole('row', { name: /short-lived/ })
  await row.getByRole('img', { name: /us-east-1a, us-east-1b, us-east-1c/ }).waitFor()
  await instance.cloudhsmCli(USER1, 'key', 'delete', '--filter', 'attr.label=short-lived')
  await row.getByRole('img', { name: 'on no HSM' }).waitFor()

  await page.getByRole('link', { name: 'Region' }).click()
  await page.getByRole('button', { name: /Key short-lived created/ }).click()
  await page.getByRole('link', { name: 'Keys' }).click()
  await row.getByRole('img', { name: /us-east-1/ }).waitFor()
  t.regex(page.url(), /#keys.*\?at=20\d\d-/)
  const other = await openPage(browser, instance.ready.console)
  await other.page.goto(page.url())
  await other.page
    .getByRole('row', { name: /short-lived/ })
    .getByRole('img', { name: /us-east-1/ })
    .waitFor()
  t.is(new URL(other.page.url()).hash, new URL(page.url()).hash, 'the address keeps the moment')
})

const SIGN =
  'crypto sign ecdsa --key-filter attr.label=steady attr.class=private-key --hash-function sha256 --data aGVsbG8='
const MAKE_PAIR =
  'key generate-asymmetric-pair ec --curve secp256r1 --public-label steady --private-label steady --public-attributes verify=true --private-attributes sign=true'
const asUser1 = (line: string) => instance.cloudhsmCli(USER1, ...line.split(' '))

test.serial('the steps of an exercise are marked as done after clicks and commands', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  await asUser1(MAKE_PAIR)
  const { page, errors } = await openPage(browser, instance.ready.console)
  await page.getByRole('link', { name: 'Learn' }).click()
  await page.getByRole('link', { name: /Lose a zone/ }).click()
  t.is((await asUser1(SIGN)).status, 0)
  const zone = page.getByRole('region', { name: 'us-east-1a', exact: true })
  await zone.getByRole('button', { name: /^Break/ }).click()
  await page.getByRole('button', { name: 'until healed' }).click()
  await page.getByRole('button', { name: /^Kill the zone/ }).click()
  await zone.getByText('down', { exact: true }).waitFor()
  const step = (title: string) => page.getByRole('listitem').filter({ hasText: title })
  // A signature in the first seconds after the fault does not count, because it may have been in flight.
  await until(async () => {
    t.is((await asUser1(SIGN)).status, 0)
    return step('See that signing continues').getByRole('img', { name: 'done' }).isVisible()
  }, Boolean)
  await step('Take a zone away').getByText('kill-az us-east-1a', { exact: true }).waitFor()
  await makeKey(t, instance, 'away-1')
  await step('Make a key while the zone is gone').getByText('Key away').waitFor()
  await zone.getByRole('button', { name: /^Heal/ }).click()
  await page.getByText('6 of 6 steps done.').waitFor()
  t.deepEqual(errors, [])
})

test.serial('a scenario starts from the page, and its report opens in place', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const { page, errors } = await openPage(browser, instance.ready.console)
  await page.getByRole('link', { name: 'Scenarios' }).click()
  await page.getByRole('button', { name: 'Run az-outage', exact: true }).click()
  const result = page.getByRole('region', { name: 'az-outage' })
  await result.getByText('kill-az').first().waitFor()
  // The verdict depends on the longest pause, and so on the load of the machine.
  await result.getByText(/^(passed|failed)$/).waitFor()
  await result
    .getByText(/^held: /)
    .first()
    .waitFor()
  t.deepEqual(errors, [])
})

test.serial(
  "a scenario that needs its own instance starts one, and does not affect the console's instance",
  async (t) => {
    const browser = await browserFor(t)
    if (browser === undefined) return
    const { page } = await openPage(browser, instance.ready.console)
    await page.getByRole('link', { name: 'Scenarios' }).click()
    await page.getByRole('button', { name: 'Run kms-user-logged-in', exact: true }).click()
    await page.getByRole('region', { name: 'kms-user-logged-in' }).getByText('passed', { exact: true }).waitFor()
    await page.getByText('hsmlab chaos run kms-user-logged-in --fresh').waitFor()
    t.notRegex((await instance.hsmlab('audit', 'show')).text, /kmsuser/)
  },
)

test.serial('every view passes the accessibility checks, in a wide and a narrow window', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  for (const sizes of [{}, { scheme: 'dark', width: 390, height: 844 }] as const) {
    const { page } = await openPage(browser, instance.ready.console, sizes)
    await page.getByRole('button', { name: 'Explain' }).click()
    await page.getByText('equal digests, equal keys').first().waitFor()
    for (const name of [
      'Region',
      'Keys',
      'Users',
      'Audit',
      'Findings',
      'KMS',
      'Backups',
      'AWS calls',
      'HSM calls',
      'Alarms',
      'Metrics',
      'Scenarios',
      'Learn',
    ]) {
      await openView(page, name)
      await page
        .locator('header [aria-current]')
        .filter({ hasText: new RegExp(`^${name}$`) })
        .waitFor({ state: 'attached' })
      await page
        .getByRole('main')
        .filter({ hasNotText: /(Reading|Looking for|Measuring)[^.]*…/ })
        .waitFor()
      t.deepEqual(await barriers(page), [], name)
      t.false(await isTooWide(page), `${name} fits ${sizes.width ?? 1440} pixels`)
    }
    await page.close()
  }
})

test.serial('more tabs can be open than a browser has connections', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const context = await browser.newContext()
  for (let tabs = 0; tabs < 7; tabs += 1) {
    const page = await context.newPage()
    await page.goto(instance.ready.console)
    await page.getByText('3 of 3 HSMs answer').waitFor()
    // A headless browser never hides a tab.
    await page.evaluate(
      "Object.defineProperty(document, 'hidden', { value: true }).dispatchEvent(new Event('visibilitychange'))",
    )
  }
  t.is(context.pages().length, 7)
})

// This test must be last, because it stops the shared instance.
test.serial('the page shows past and new calls after a clock jump, and reconnects after a restart', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const { page } = await openPage(browser, instance.ready.console)
  await instance.hsmlab('clock', 'forward', '2d')
  await makeKey(t, instance, 'two-days-later')
  await page.getByRole('button', { name: /Key two-days-later created/ }).click()
  await page.getByRole('link', { name: 'Keys' }).click()
  await page.getByRole('row', { name: /two-days-later/ }).waitFor()
  await page.getByRole('button', { name: 'Live', exact: true }).click()
  await page.getByRole('link', { name: 'AWS calls' }).click()
  const scope = 'Credential=test/20260101/us-east-1/cloudhsm/aws4_request'
  const headers = {
    authorization: `AWS4-HMAC-SHA256 ${scope}, SignedHeaders=host, Signature=${'0'.repeat(64)}`,
    'x-amz-target': 'BaldrApiService.DescribeBackups',
    'content-type': 'application/x-amz-json-1.1',
  }
  await fetch(instance.ready.endpoint, { method: 'POST', headers, body: '{}' })
  await page.getByRole('row', { name: /DescribeBackups/ }).waitFor()

  await page.getByRole('link', { name: 'Region' }).click()
  await instance.kill()
  await page.getByText('This is the last known state.').waitFor()
  await up(t, instance, '--console-port', new URL(instance.ready.console).port)
  await makeKey(t, instance, 'after-the-restart')
  await page.getByText('Key after-the-restart created').waitFor()
  await page.getByText('3 of 3 HSMs answer').waitFor()
  t.false(await page.getByText('This is the last known state.').isVisible())
})

test.serial('an open console drops the keys that a reset has discarded', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const own = await startInstance(t, { permanent: true, args: ['--allow-reset'] })
  await own.hsmlab('checkpoint')
  await makeKey(t, own, 'discarded')
  const { page } = await openPage(browser, own.ready.console)
  await page.getByRole('link', { name: 'Keys' }).click()
  await page.getByRole('row', { name: /discarded/ }).waitFor()
  await own.hsmlab('reset', '--to-checkpoint')
  await makeKey(t, own, 'afterwards')
  await page.getByRole('row', { name: /afterwards/ }).waitFor()
  t.is(await page.getByRole('row', { name: /discarded/ }).count(), 0)
})
