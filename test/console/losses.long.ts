import test from 'ava'
import { livedIn } from '../losses/fault-cases.ts'
import { requireTool } from '../support/tools.ts'
import { barriers, openBrowser, openPage } from './browser.ts'

test('the console names the last copies before it tampers with an HSM', async (t) => {
  const chromium = requireTool(t, 'chromium')
  if (chromium === undefined) return
  const { instance, create, missing, replaced, id, succeeds } = await livedIn(t, 1)
  await succeeds('create')
  await create('only')
  const { page, errors } = await openPage(await openBrowser(t, chromium), instance.ready.console)
  await page.getByRole('button', { name: `Break ${id(0)}` }).click()
  for (const choice of ['Cancel', 'Continue']) {
    await page.getByRole('button', { name: 'Tamper' }).click()
    await page.getByRole('alert').getByText('key "only"').waitFor()
    t.deepEqual([await missing(), await barriers(page)], [[], []])
    await page.getByRole('button', { name: choice }).click()
  }
  await replaced(id(0))
  t.deepEqual([await missing(), errors], [['key only', 'user only'], []])
})
