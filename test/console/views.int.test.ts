import test from 'ava'
import type { Page } from 'playwright-core'
import type { History, KeyHistory } from '@hsmlab/audit'
import { callJson } from '../cloudtrail/calls.ts'
import { makeKey } from '../support/make-key.ts'
import { type Instance, startInstance, USER1 } from '../support/instance.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { until } from '../support/until.ts'
import { isTooWide, openPage, openView, shareBrowser } from './browser.ts'

const browserFor = shareBrowser(test)
const owner = sharedOwner(test)

let instance: Instance
let source: string
let restored: string

/** Creates a key and deletes another, moves the clock by three days, which takes a backup, and restores that backup into a cluster with one HSM. */
test.before(async (t) => {
  instance = await startInstance(owner)
  await makeKey(t, instance, 'early')
  await makeKey(t, instance, 'gone')
  await instance.cloudhsmCli(USER1, 'key', 'delete', '--filter', 'attr.label=gone')
  await instance.hsmlab('clock', 'forward', '3d')
  const { clusters } = await until(
    () => instance.asked<History>('replay'),
    ({ clusters: [first] }) => first?.backups.some((each) => each.takenAtMicros > Date.now() * 1000) === true,
  )
  const [{ clusterId, mode, hsmType, subnets, backups }] = clusters as [History['clusters'][number]]
  source = clusterId
  await makeKey(t, instance, 'late')
  const cloudhsm = <A>(operation: string, input: object): Promise<A> =>
    callJson<A>(instance.ready.endpoint, 'cloudhsm', operation, input)
  const { Cluster } = await cloudhsm<{ Cluster: { ClusterId: string } }>('CreateCluster', {
    HsmType: hsmType,
    Mode: mode,
    SubnetIds: subnets.map(({ subnetId }) => subnetId),
    SourceBackupId: backups.toSorted((a, b) => b.takenAtMicros - a.takenAtMicros)[0]?.backupId,
  })
  restored = Cluster.ClusterId
  const restoredNow = async () => (await instance.status()).clusters.find((each) => each.clusterId === restored)
  await until(restoredNow, (cluster) => cluster?.state === 'ACTIVE')
  await cloudhsm('CreateHsm', { ClusterId: restored, AvailabilityZone: 'us-east-1a' })
  await until(restoredNow, (cluster) => cluster?.hsms[0]?.state === 'ACTIVE')
})

const rowsOf = (page: Page, list: string, text: string) =>
  page.getByRole('region', { name: list, exact: true }).getByRole('row').filter({ hasText: text })

const short = (clusterId: string): string => clusterId.replace('cluster-', '')

test.serial('rows name their cluster, the selector limits them, and times are on the moved clock', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const { page, errors } = await openPage(browser, instance.ready.console)
  await page.getByText(/^The clock was moved forward by 3/).waitFor()
  for (const [view, text] of [
    ['Users', 'user1'],
    ['Findings', 'admin'],
    ['Keys', 'early'],
  ] as const) {
    await openView(page, view)
    for (const id of [source, restored])
      await rowsOf(page, view, text)
        .filter({ hasText: short(id) })
        .first()
        .waitFor()
  }
  const zones = await rowsOf(page, 'Keys', 'early').getByRole('img').allTextContents()
  t.deepEqual(zones.toSorted(), ['a', 'abc'])

  await page.getByRole('combobox', { name: 'Cluster' }).selectOption(restored)
  await rowsOf(page, 'Keys', short(source)).first().waitFor({ state: 'detached' })
  await openView(page, 'Scenarios')
  await page.reload()
  await page.getByRole('region', { name: `us-east-1a of ${restored}` }).waitFor()
  t.is(await page.getByRole('button', { name: /^Break/ }).count(), 1)
  await page.getByRole('combobox', { name: 'Cluster' }).selectOption('')

  const [made] = (await instance.asked<KeyHistory>('audit', 'key', 'late')).lines
  const time: string = await page.evaluate(`new Date(${(made?.atMicros ?? 0) / 1000}).toLocaleString('sv')`)
  await openView(page, 'Audit')
  t.regex(await rowsOf(page, 'Actions', 'late').innerText(), new RegExp(`^${time}\\s+user1\\s+generated`))
  t.is(await rowsOf(page, 'Actions', 'logged in').count(), 0)
  await page.getByRole('button', { name: /^Show logins/ }).click()
  await rowsOf(page, 'Actions', 'logged in').first().waitFor()
  await page.getByRole('link', { name: 'late', exact: true }).first().click()
  t.regex(await rowsOf(page, 'History', 'generated').innerText(), new RegExp(`^${time}`))
  await page.setViewportSize({ width: 390, height: 844 })
  t.false(await isTooWide(page))
  t.deepEqual(errors, [])
})

test.serial("a key's page shows all times in the browser's time zone", async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const { page } = await openPage(browser, instance.ready.console, { timezoneId: 'Asia/Kolkata' })
  await openView(page, 'Keys')
  await page.getByRole('link', { name: 'early', exact: true }).first().click()
  const { custody } = await instance.asked<KeyHistory>('audit', 'key', 'early')
  const ends = (custody?.backups ?? []).map(({ untilMicros = 0 }) =>
    new Date(untilMicros / 1000).toLocaleString('sv', { timeZone: 'Asia/Kolkata' }),
  )
  const table = page.getByRole('region', { name: 'Who could have it now' })
  t.regex(await table.innerText(), new RegExp(`until (${ends.join('|')})`))
})

test.serial('after a restore, every link in the list of keys leads to a history', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const { page } = await openPage(browser, instance.ready.console)
  await openView(page, 'Keys')
  await rowsOf(page, 'Keys', 'early')
    .filter({ hasText: short(restored) })
    .waitFor()
  t.true((await rowsOf(page, 'Keys', 'gone').count()) > 0)
  const links: string[] = await page.evaluate(`[...document.querySelectorAll('td a')].map(({ href }) => href)`)
  for (const link of links) {
    await page.goto(link)
    await page.locator('.key[aria-busy=false]', { hasText: decodeURIComponent(link.split('#key/')[1] ?? '') }).waitFor()
    t.deepEqual(await page.getByRole('alert').allInnerTexts(), [], link)
  }
})

const VIEWS = [
  'region',
  'metrics',
  'alarms',
  'calls',
  'aws',
  'refusals',
  'keys',
  'key/early',
  'kms',
  'users',
  'backups',
  'audit',
  'audit/records',
  'findings',
  'scenarios',
  'learn',
]
const CAUSE = 'The disk is on fire.'
/** The status keeps arriving, so its figures are true. */
const OF_STATUS = '.cluster, .programs, .named-programs, .small-cluster'
const CLAIM = /(?<![\d:.-])0(?![\d:.])|None|Nothing|Nobody|\bNo (?!calls at)/

test.serial('no view shows a zero or an empty list while its data is delayed or has failed', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  for (const isFailing of [false, true]) {
    const context = await browser.newContext()
    await context.route('**/door', (route) => {
      const { id, method } = JSON.parse(route.request().postData() ?? '{}') as { id: number; method: string }
      if (method === 'watch' || method === 'status') return route.continue()
      const body = `${JSON.stringify({ id, error: { code: 'Failed', message: CAUSE } })}\n`
      return isFailing ? route.fulfill({ body }) : undefined
    })
    const page = await context.newPage()
    await page.goto(instance.ready.console)
    await page.getByText('all HSMs answer').waitFor()
    for (const view of VIEWS) {
      await page.goto(new URL(`#${view}`, page.url()).href)
      await page.evaluate('new Promise((resolve) => requestAnimationFrame(resolve))')
      await page
        .getByRole('main')
        .getByText(isFailing ? CAUSE : /^Reading .* …$/)
        .first()
        .waitFor()
      const text: string = await page.evaluate(`{
        const main = document.querySelector('main').cloneNode(true)
        for (const part of main.querySelectorAll('${OF_STATUS}')) part.remove()
        for (const part of main.querySelectorAll('*')) part.append(' ')
        main.textContent
      }`)
      t.notRegex(text, CLAIM, view)
    }
    await context.unrouteAll({ behavior: 'ignoreErrors' })
    if (!isFailing) continue
    await openView(page, 'Users')
    await rowsOf(page, 'Users', 'user1').first().waitFor()
  }
})
