import { cp, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import test, { type ExecutionContext } from 'ava'
import type { Browser, Page } from 'playwright-core'
import { callJson } from '../cloudtrail/calls.ts'
import { privateHome } from '../own-program/private-home.ts'
import { s3At } from '../s3/sdk.ts'
import { finding } from '../support/findings.ts'
import { ADMIN, type CliLogin, type Home, type Instance, startInstance, USER1 } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { hasTools } from '../support/tools.ts'
import { openPage, shareBrowser } from './browser.ts'
import { checkReport } from './report-checks.ts'

/** Takes the pictures of the manual into dist/pictures. `npm run docs:pictures` runs this file, and copies them to docs/pictures. */

const browserFor = shareBrowser(test)

const SCENARIO = `
name: picture
duration: 100s
load:
  - { name: signers, kind: sign-p256, sessions: 4, rate: 300/s }
`
const LABELS = ['tls-www', 'code-signing', 'invoices-2027', 'webhooks']

const ALICE: CliLogin = { role: 'crypto-user', pin: 'alice:password2' }
const BOB: CliLogin = { role: 'crypto-user', pin: 'bob:password3' }

/** Opens a report, in a window that ends above the heading `nextHeading`. */
const openReport = async (browser: Browser, file: string, nextHeading: RegExp, width = 1060): Promise<Page> => {
  const { page } = await openPage(browser, pathToFileURL(file).href, { width })
  // A picture cannot be scrolled, so wide tables get the whole window.
  await page.addStyleTag({ content: 'main { max-width: none }' })
  const box = await page.getByRole('heading', { name: nextHeading }).boundingBox()
  if (box === null) throw new Error(`${file} does not show the heading ${nextHeading}`)
  await page.setViewportSize({ width, height: Math.floor(box.y) })
  return page
}

const takePicture = async (t: ExecutionContext, page: Page, home: Home, name: string): Promise<void> => {
  const text = await page.locator('body').innerText()
  for (const hidden of [home.folder, root, 'password1']) t.false(text.includes(hidden), `${name} shows ${hidden}`)
  await page.screenshot({ path: join(root, 'dist/pictures', name) })
  finding(t, `a new picture for docs/pictures/${name} is in dist/pictures`)
}

/** A folder with the example signers, so that reports name them without a path. */
const homeWithSigners = async (t: ExecutionContext): Promise<Home> => {
  const home = await privateHome(t)
  await cp(join(root, 'examples/signers'), home.folder, { recursive: true })
  return home
}

const useHsmKeys = async (t: ExecutionContext, instance: Instance): Promise<void> => {
  const cli = async (as: CliLogin, line: string): Promise<void> => {
    const { status, text } = await instance.cloudhsmCli(as, ...line.split(' '))
    t.is(status, 0, text)
  }
  const sign = 'crypto sign ecdsa --key-filter attr.label=release-signing --hash-function sha256 --data aGk='
  const bob = '--filter attr.label=release-signing --username bob --role crypto-user'
  for (const [name, password] of [ALICE, BOB].map(({ pin }) => pin.split(':'))) {
    await cli(ADMIN, `user create --username ${name} --role crypto-user --password ${password}`)
  }
  const labels = '--public-label release-public --private-label release-signing'
  await cli(ALICE, `key generate-asymmetric-pair ec --curve secp256r1 ${labels} --private-attributes sign=true`)
  await cli(ALICE, `key share ${bob}`)
  for (const as of [ALICE, ALICE, ALICE, BOB, BOB]) await cli(as, sign)
  await cli(ALICE, `key unshare ${bob}`)
}

const useKmsKey = async (t: ExecutionContext, { ready: { endpoint } }: Instance): Promise<void> => {
  type Created = Readonly<{ KeyMetadata: Readonly<{ Arn: string }> }>
  const { Arn } = (await callJson<Created>(endpoint, 'kms', 'CreateKey', {})).KeyMetadata
  await callJson(endpoint, 'kms', 'CreateAlias', { AliasName: 'alias/payroll', TargetKeyId: Arn })
  const s3 = s3At(endpoint)
  await s3.createBucket({ Bucket: 'payroll' })
  await s3.putObject({
    Bucket: 'payroll',
    Key: 'may.csv',
    Body: 'x',
    ServerSideEncryption: 'aws:kms',
    SSEKMSKeyId: Arn,
  })
  await callJson(endpoint, 'kms', 'ScheduleKeyDeletion', { KeyId: Arn, PendingWindowInDays: 7 })
  await t.throwsAsync(callJson(endpoint, 'kms', 'Encrypt', { KeyId: Arn, Plaintext: 'eA==' }))
}

test.serial('the report of a search shows the fault that destroys a key', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined || !hasTools(t, 'python3', 'libhsmlab_pkcs11.so')) return
  const home = await homeWithSigners(t)
  const search = ['chaos', 'explore', '--skip', 'outage']
  const result = await home.hsmlab(...search, '--setup', 'python3 corrected.py', '--', 'python3', 'replaces_key.py')
  t.is(result.status, 1, result.text)
  await checkReport(t, browser, home.file('hsmlab-reports/explore.html'))
  const page = await openReport(browser, home.file('hsmlab-reports/explore.html'), /^Outages/, 1240)
  t.regex(await page.locator('.card').first().innerText(), /data loss/i)
  await takePicture(t, page, home, 'explore.png')
})

test.serial('a profile warns of a program that searches for its key before each signature', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined || !hasTools(t, 'python3', 'libhsmlab_pkcs11.so')) return
  const home = await homeWithSigners(t)
  await cp(join(root, 'test/own-program/habits.py'), home.file('sign.py'))
  const result = await home.hsmlab('run', '--profile', '--', 'python3', 'sign.py', 'search')
  t.is(result.status, 0, result.text)
  await checkReport(t, browser, home.file('hsmlab-reports/profile.html'))
  const page = await openReport(browser, home.file('hsmlab-reports/profile.html'), /^Calls, with/)
  t.regex(await page.locator('main').innerText(), /repeated-search/)
  await takePicture(t, page, home, 'profile.png')
})

test.serial("a scenario's report can be read on a phone, and shows a fault in the console's colour", async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined || !hasTools(t, 'python3', 'libhsmlab_pkcs11.so')) return
  const home = await homeWithSigners(t)
  await home.hsmlab('chaos', 'run', 'az-outage', '--', 'python3', 'no_retry.py')
  const file = home.file('hsmlab-reports/az-outage.html')
  await checkReport(t, browser, file)
  const { page } = await openPage(browser, pathToFileURL(file).href)
  const colour = await page.evaluate(
    "getComputedStyle(document.querySelector('rect.fault')).getPropertyValue('--fault')",
  )
  const style = await readFile(join(root, 'packages/lab/console/src/main.css'), 'utf8')
  t.is(colour, /--purpose: (#\w+)/.exec(style)?.[1])
})

test.serial("a key's page and the audit report show who shared and used a key", async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const instance = await startInstance(t, { permanent: true })
  await useHsmKeys(t, instance)
  await useKmsKey(t, instance)
  const { page } = await openPage(browser, instance.ready.console, { height: 1060 })
  await page.getByRole('navigation', { name: 'Views' }).getByRole('link', { name: 'Keys', exact: true }).click()
  await page.getByRole('link', { name: 'release-signing' }).first().click()
  await page.getByRole('region', { name: 'Uses', exact: true }).getByText('bob').first().waitFor()
  await takePicture(t, page, instance, 'key-history.png')

  const { status, text } = await instance.hsmlab('audit', 'report', '--out', 'audit.html')
  t.is(status, 0, text)
  await takePicture(t, await openReport(browser, instance.file('audit.html'), /^People$/), instance, 'audit-report.png')
})

test.serial('the console shows a lost zone while programs sign', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const instance = await startInstance(t, { permanent: true })
  for (const label of LABELS) {
    await instance.cloudhsmCli(USER1, ...`key generate-symmetric aes --key-length-bytes 32 --label ${label}`.split(' '))
  }
  await writeFile(instance.file('picture.yaml'), SCENARIO)
  const signing = instance.hsmlab('chaos', 'run', instance.file('picture.yaml'))
  const { page } = await openPage(browser, instance.ready.console, { height: 820 })
  await page.getByText('No call fails.').waitFor()
  await page.waitForTimeout(60_000)
  await instance.hsmlab('chaos', 'kill-az', 'us-east-1c', '--for', '10m')
  await page.getByText('2 of 3 HSMs answer').waitFor()
  await page.waitForTimeout(20_000)
  await takePicture(t, page, instance, 'console.png')
  await instance.hsmlab('chaos', 'heal')
  t.is((await signing).status, 0)
})
