import test from 'ava'
import { historyOf } from '../support/audit/key-history.ts'
import { startInstance, USER1 } from '../support/instance.ts'
import { barriers, isTooWide, openPage, openView, shareBrowser } from './browser.ts'

const browserFor = shareBrowser(test)

test('a crypto user creates a key in the console and signs with it, and the signature verifies', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const instance = await startInstance(t)
  const { page, errors } = await openPage(browser, instance.ready.console, { width: 390 })
  await openView(page, 'Keys')
  await page.getByText('Create a key and sign with it').click()
  const submit = (name: string) => page.getByRole('button', { name, exact: true }).click()

  await page.getByLabel('Password', { exact: true }).fill('wrong-password')
  await submit('Create key')
  t.regex(await page.getByRole('alert').innerText(), /password|authentication/i)
  t.notRegex(await page.locator('main').innerText(), /wrong-password/)

  await page.getByLabel('Password', { exact: true }).fill('password1')
  await submit('Create key again')
  await submit('Sign')
  const signature = await page.getByRole('status').locator('code').innerText()
  const verify =
    'crypto verify ecdsa --key-filter attr.label=my-first-key.pub --hash-function sha256 --data SGVsbG8= --signature'
  t.is((await instance.cloudhsmCli(USER1, ...verify.split(' '), signature)).status, 0)
  t.like((await historyOf(instance, 'my-first-key')).lines, [
    { by: 'user1', what: 'generated' },
    { by: 'user1', what: 'sign' },
  ])
  t.false(await isTooWide(page))
  t.deepEqual(await barriers(page), [])

  await page.getByRole('link', { name: 'See who created and used my-first-key' }).click()
  await page.getByText('generated').first().waitFor()
  t.deepEqual(errors, [])
})
