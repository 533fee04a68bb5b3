import test from 'ava'
import type { Page } from 'playwright-core'
import { findingGroups, type FindingsReport, type KeyHistory } from '@hsmlab/audit'
import { callJson } from '../cloudtrail/calls.ts'
import { bucketWith, s3At } from '../s3/sdk.ts'
import { makeKey } from '../support/make-key.ts'
import { type Instance, startInstance, USER1 } from '../support/instance.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { barriers, isTooWide, openPage, shareBrowser } from './browser.ts'

const browserFor = shareBrowser(test)
const owner = sharedOwner(test)

const ALIAS = 'alias/payroll'
let instance: Instance
let arn: string
let bucket: string

/** Creates a KMS key in the HSMs and an object encrypted under it. The key is then disabled, and refuses a call. */
test.before(async () => {
  instance = await startInstance(owner)
  const kms = <A>(operation: string, input: object): Promise<A> =>
    callJson<A>(instance.ready.endpoint, 'kms', operation, input)
  type Described = Readonly<{ KeyMetadata: Readonly<{ Arn: string; CustomKeyStoreId: string }> }>
  const { CustomKeyStoreId } = (await kms<Described>('DescribeKey', { KeyId: 'alias/hsmlab' })).KeyMetadata
  arn = (await kms<Described>('CreateKey', { Origin: 'AWS_CLOUDHSM', CustomKeyStoreId })).KeyMetadata.Arn
  await kms('CreateAlias', { AliasName: ALIAS, TargetKeyId: arn })
  const s3 = s3At(instance.ready.endpoint)
  bucket = await bucketWith(s3)
  await s3.putObject({ Bucket: bucket, Key: 'may.csv', Body: 'x', ServerSideEncryption: 'aws:kms', SSEKMSKeyId: arn })
  await kms('DisableKey', { KeyId: arn })
  await kms('Encrypt', { KeyId: arn, Plaintext: 'eA==' }).catch(() => undefined)
})

const go = (page: Page, name: string): Promise<void> =>
  page.getByRole('navigation', { name: 'Views' }).getByRole('link', { name, exact: true }).click()

const region = (page: Page, name: string | RegExp) => page.getByRole('region', { name, exact: true })

test.serial("AWS calls show key and caller, an alias finds its key's calls, and hsmlab's own are hidden", async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const { page, errors } = await openPage(browser, instance.ready.console)
  await go(page, 'AWS calls')
  const rows = region(page, 'AWS calls').getByRole('row')
  await rows.filter({ hasText: 'DisabledException' }).waitFor()
  // The aliases come from the replay, which may end after the calls have arrived.
  t.regex(
    await rows.filter({ hasText: 'GenerateDataKey' }).filter({ hasText: ALIAS }).innerText(),
    /^20\d\d-\d\d-\d\d [^]*root through S3\s+alias\/payroll/,
  )
  await page.getByRole('searchbox').fill(ALIAS)
  await rows.filter({ hasText: 'CreateBucket' }).waitFor({ state: 'detached' })
  await rows.filter({ hasText: 'CreateKey' }).waitFor()
  const found = await rows.getByRole('button').allInnerTexts()
  t.deepEqual(found, ['Encrypt', 'DisableKey', 'GenerateDataKey', 'CreateAlias', 'CreateKey'])
  await page.getByRole('searchbox').fill('DescribeClusters')
  await page.getByText('Nothing matches.').waitFor()
  await page.getByRole('button', { name: /^Show hsmlab's own/ }).click()
  await rows.filter({ hasText: 'DescribeClusters' }).first().waitFor()
  t.deepEqual(errors, [])
})

test.serial(
  'the page of a KMS key shows the same history as the command, with its HSM key and its object',
  async (t) => {
    const browser = await browserFor(t)
    if (browser === undefined) return
    const { page, errors } = await openPage(browser, instance.ready.console)
    await go(page, 'KMS')
    await page.getByRole('link', { name: ALIAS }).first().click()
    await region(page, 'Dependants').getByText(`${bucket}/may.csv`).waitFor()
    const { lines, keys } = await instance.asked<KeyHistory>('audit', 'key', ALIAS)
    t.deepEqual(
      await region(page, 'History').getByRole('button').allInnerTexts(),
      lines.map(({ reference }) => reference),
    )
    t.regex(await region(page, 'Uses').innerText(), /s3.amazonaws.com\s+GenerateDataKey[^]*DisabledException/)
    t.regex(await region(page, 'Key in the HSMs').innerText(), /kmsuser[^]*AES-256/)
    await page.getByText('Key policy').click()
    await page.getByText('"kms:*"').waitFor()
    await region(page, 'History').getByRole('button').first().click()
    await page.getByText(`hsmlab audit prove ${lines[0]?.reference}`).waitFor()
    t.deepEqual(await barriers(page), [])
    await page.setViewportSize({ width: 390, height: 844 })
    t.false(await isTooWide(page))

    await page.goto(new URL('#keys', page.url()).href)
    await page.getByRole('link', { name: ALIAS }).click()
    await page.locator('code', { hasText: keys[1]?.name ?? '' }).waitFor()
    await page.getByRole('heading', { name: `Key ${ALIAS}` }).waitFor()
    await page.getByLabel('To', { exact: true }).fill('2001-01-01T00:00')
    await page.keyboard.press('Enter')
    await page.getByText('Nothing in this period.').waitFor()
    t.deepEqual(errors, [])
  },
)

test.serial('every view that names a key links to its page, even for a deleted key', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  await makeKey(t, instance, 'gone')
  await instance.cloudhsmCli(USER1, 'key', 'delete', '--filter', 'attr.label=gone')
  const { page, errors } = await openPage(browser, instance.ready.console)
  for (const [view, link, title] of [
    ['Region', 'History of gone', 'gone'],
    ['Audit', 'gone', 'gone'],
    ['AWS calls', ALIAS, ALIAS],
    ['Refusals', arn, ALIAS],
    ['Keys', 'gone', 'gone'],
  ] as const) {
    await go(page, view)
    await page.getByRole('link', { name: link, exact: true }).first().click()
    await page.getByRole('heading', { name: `Key ${title}` }).waitFor()
  }
  await page.getByText('This key is deleted.').waitFor()
  await page.goto(new URL('#key/gon', page.url()).href)
  await page.getByRole('alert').getByText('Did you mean "gone"?').waitFor()
  t.deepEqual(errors, [])
})

test.serial("the findings match the command's output, and link to their keys", async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  await makeKey(t, instance, 'loose')
  const { findings } = await instance.asked<FindingsReport>('audit', 'findings')
  const { page, errors } = await openPage(browser, instance.ready.console)
  await go(page, 'Findings')
  await region(page, 'How to fix it').waitFor()
  t.deepEqual(
    await region(page, 'Findings').getByRole('button').allInnerTexts(),
    findingGroups(findings).flatMap((group) =>
      [...new Set(group.map(({ subject }) => subject.clusterId))].map(() => group[0].title),
    ),
  )
  t.deepEqual(await barriers(page), [])
  await page.getByRole('searchbox').fill('loose')
  await page.getByRole('link', { name: 'loose' }).first().click()
  await page.getByRole('heading', { name: 'Key loose' }).waitFor()
  t.deepEqual(errors, [])
})

test.serial('an audit record is never shown under the heading of another record', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const { page } = await openPage(browser, instance.ready.console)
  await go(page, 'Audit')
  await page.getByRole('button', { name: 'HSM records' }).click()
  const record = region(page, 'Record')
  await page.getByRole('button', { name: 'CN_GENERATE_KEY' }).first().click()
  await record.locator('pre', { hasText: 'CN_GENERATE_KEY' }).waitFor()
  // From here on, requests for a record's text get no response.
  await page.route('**/door', (route) =>
    route.request().postData()?.includes('"audit"') === true ? undefined : route.continue(),
  )
  await page.getByRole('button', { name: 'CN_LOGIN' }).first().click()
  await record.getByRole('heading', { name: 'CN_LOGIN' }).waitFor()
  t.notRegex(await record.innerText(), /CN_GENERATE_KEY/)
})
