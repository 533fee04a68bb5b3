import { pathToFileURL } from 'node:url'
import test from 'ava'
import type { FindingsReport } from '@hsmlab/audit'
import { callJson } from '../cloudtrail/calls.ts'
import { type Instance, startInstance, USER1 } from '../support/instance.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { openPage, openView, shareBrowser } from './browser.ts'
import { checkReport } from './report-checks.ts'

const browserFor = shareBrowser(test)
const owner = sharedOwner(test)

const LABEL = 'abc\u202edef\u001b[31m\nend'
const ESCAPED = String.raw`abc\u{202e}def\u{1b}[31m\u{a}end`
const UNSEEN = /[^\P{Cc}\n\t]|[\p{Zl}\p{Zp}\p{Bidi_Control}]/u
let instance: Instance

/** Creates more findings of one rule than the summary names, uses a key several times in one line, and has a call refused. */
test.before(async () => {
  instance = await startInstance(owner)
  const cli = (line: string, ...more: ReadonlyArray<string>) => instance.cloudhsmCli(USER1, ...line.split(' '), ...more)
  for (const label of [...'123456'.split('').map((digit) => `data-${digit}`), LABEL])
    await cli('key generate-symmetric aes --key-length-bytes 16 --label', label)
  await cli(
    'key generate-asymmetric-pair ec --curve secp256r1 --public-label pub --private-label signer --private-attributes sign=true',
  )
  for (let count = 0; count < 3; count += 1)
    await cli('crypto sign ecdsa --key-filter attr.label=signer --hash-function sha256 --data aGk=')
  const encrypt = { KeyId: 'alias/hsmlab', Plaintext: 'eA==', EncryptionAlgorithm: 'RSAES_OAEP_SHA_1' }
  await callJson(instance.ready.endpoint, 'kms', 'Encrypt', encrypt).catch(() => undefined)
  await instance.hsmlab('clock', 'forward', '3d')
})

test.serial('the audit reports can be read on a phone, and the printed report has every finding', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  await instance.hsmlab('audit', 'report', '--out', 'all.html')
  await instance.hsmlab('audit', 'report', '--key', 'alias/hsmlab', '--out', 'key.html')
  for (const name of ['all.html', 'key.html']) await checkReport(t, browser, instance.file(name))

  const { page } = await openPage(browser, pathToFileURL(instance.file('all.html')).href, { width: 688 })
  await page.emulateMedia({ media: 'print' })
  const text = await page.locator('main').innerText()
  const { findings } = await instance.asked<FindingsReport>('audit', 'findings')
  t.true(findings.length > 7)
  for (const { subject, evidence } of findings) {
    for (const part of [subject.name, ...evidence.map((each) => each.text)])
      t.true(text.includes(part.replace(LABEL, ESCAPED)), part)
  }
  t.regex(text, /Fix\. Make it unextractable/)
  t.notRegex(text, /and \d+ more|hsmlab audit findings|The command/)
  const heights = "new Set([...document.querySelectorAll('.rows .head')].map((head) => head.offsetHeight < 30))"
  t.deepEqual(await page.evaluate(`[...${heights}]`), [true], 'each heading of a table is one line')
})

test.serial('the console, the report and the command show the same totals', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const { text } = await instance.hsmlab('audit', 'report', '--out', 'totals.html')
  const [, changes, uses, refusals] = /(\d+) changes, (\d+) uses, (\d+) refusals?/.exec(text) ?? []
  const report = await openPage(browser, pathToFileURL(instance.file('totals.html')).href)
  t.deepEqual((await report.page.locator('.figures b').allInnerTexts()).slice(2), [changes, uses, refusals])
  const { page } = await openPage(browser, instance.ready.console)
  await openView(page, 'Audit')
  for (const name of [`Changes ${changes}`, `Uses ${uses}`, `Refused ${refusals}`])
    await page.getByRole('button', { name, exact: true }).waitFor()
})

test.serial(
  "the console escapes a label in every view, shows one line for a jump of the clock, and names a key's refusals",
  async (t) => {
    const browser = await browserFor(t)
    if (browser === undefined) return
    const { page, errors } = await openPage(browser, instance.ready.console)
    await page.getByText(/^Clock moved forward by 3 days, to 20\d\d-/).waitFor()
    for (const view of ['Region', 'Keys', 'Audit', 'Findings']) {
      await openView(page, view)
      if (view === 'Findings') await page.getByRole('searchbox').fill('[31m')
      await page.getByText(ESCAPED).locator('visible=true').first().waitFor()
      t.notRegex(await page.content(), UNSEEN, view)
    }
    await openView(page, 'KMS')
    await page.getByRole('link', { name: 'alias/hsmlab' }).first().click()
    await page.getByRole('region', { name: 'Uses', exact: true }).getByText('refused: Encrypt').waitFor()
    t.deepEqual(errors, [])
  },
)
