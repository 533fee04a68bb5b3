import { readdir, readFile, writeFile } from 'node:fs/promises'
import { pathToFileURL } from 'node:url'
import test from 'ava'
import { callJson } from '../cloudtrail/calls.ts'
import { startInstance } from '../support/instance.ts'
import { requireTool } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { barriers, isTooWide, openBrowser, openPage, openView } from './browser.ts'

test('the report and the console tell a tampered HSM from a deleted one, and name a disabled KMS key', async (t) => {
  const chromium = requireTool(t, 'chromium')
  if (chromium === undefined) return
  const { hsmlab, status, file, ready, data } = await startInstance(t)
  const [cluster] = (await status()).clusters
  const [tampered = '', deleted = ''] = cluster?.hsms.map(({ hsmId }) => hsmId) ?? []
  const { page, errors } = await openPage(await openBrowser(t, chromium), ready.console)
  type Described = Readonly<{ KeyMetadata: Readonly<{ Arn: string }> }>
  const { KeyMetadata } = await callJson<Described>(ready.endpoint, 'kms', 'DescribeKey', { KeyId: 'alias/hsmlab' })
  await callJson(ready.endpoint, 'kms', 'DisableKey', { KeyId: KeyMetadata.Arn })
  await page.getByText('KMS key alias/hsmlab created').waitFor()
  await page.getByText('KMS key alias/hsmlab disabled').waitFor()

  const csv = async (): Promise<string> => {
    await hsmlab('audit', 'report', '--out', file('report.html'))
    return readFile(file('report-actions.csv'), 'utf8')
  }
  await hsmlab('chaos', 'tamper', tampered)
  await page.getByText(`${tampered} is DEGRADED after tampering`).waitFor()
  await until(csv, (text) => text.includes('HSM replaced'))
  await callJson(ready.endpoint, 'cloudhsm', 'DeleteHsm', { ClusterId: cluster?.clusterId, HsmId: deleted })
  await page.getByText(`${deleted} deleted`).waitFor()
  const rows = [...(await csv()).replaceAll('"', '').matchAll(/([\w-]+\/\d+),change,.*,HSM ([a-z ]+),1,(hsm-\w+)/g)]
  t.deepEqual(
    rows.map(([, , what, hsmId]) => `${hsmId} ${what}`),
    [
      ...['tampered with', 'degraded', 'replacement started', 'replaced'].map((what) => `${tampered} ${what}`),
      `${deleted} zeroized`,
    ],
  )
  for (const [, reference = ''] of rows) {
    await writeFile(file('proof'), (await hsmlab('audit', 'prove', reference)).stdout)
    const { text } = await hsmlab('audit', 'check', file('proof'), '--key', `${data}/audit-log/keys`)
    t.regex(text, /proves record[^]*(CN_ZEROIZE|"Hsm(Degraded|ReplacementStarted|Created)")/, reference)
  }

  await page.getByRole('link', { name: 'History of alias/hsmlab' }).first().click()
  t.regex(await page.getByRole('region', { name: 'Key in the HSMs' }).innerText(), /never extractable[^]*no quorum/)
  await openView(page, 'Audit')
  await page.getByRole('button', { name: `HSM tampered with ${tampered}` }).click()
  t.deepEqual(await barriers(page), [])
  await page.goto(pathToFileURL(file('report.html')).href)
  t.regex(await page.locator('body').innerText(), new RegExp(`Devices[^]*HSM tampered with\\s+${tampered}`))
  await page.setViewportSize({ width: 375, height: 800 })
  t.deepEqual([errors, await isTooWide(page)], [[], false])
})

test("the console reports a changed byte in the file of a running HSM's log", async (t) => {
  const chromium = requireTool(t, 'chromium')
  if (chromium === undefined) return
  const { hsmlab, ready, data } = await startInstance(t, { permanent: true })
  const { page, errors } = await openPage(await openBrowser(t, chromium), ready.console)
  await openView(page, 'Audit')
  await page.getByText('INTACT: no record was changed or lost.').click()

  const zone = `${data}/hsm/us-east-1a`
  const name = (await readdir(zone, { recursive: true })).find((each) => each.endsWith('.log'))!
  const bytes = await readFile(`${zone}/${name}`)
  bytes.write('user2', bytes.indexOf('user1'))
  await writeFile(`${zone}/${name}`, bytes, { flag: 'r+' })
  await page.getByRole('button', { name: 'Check again' }).click()
  await page.getByText('NOT INTACT: records or files were changed').waitFor()
  t.regex(
    await page.getByRole('group', { name: 'Evidence' }).innerText(),
    new RegExp(`${name.split('/')[0]} .*NOT INTACT`),
  )
  t.is((await hsmlab('audit', 'verify')).status, 4)
  t.deepEqual([errors, await barriers(page)], [[], []])
})
