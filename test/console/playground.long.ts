import { once } from 'node:events'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import test from 'ava'
import type { Browser, Page } from 'playwright-core'
import { execute, NODE } from '@hsmlab/ports/programs'
import { root } from '../support/repository.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { barriers, isTooWide, openPage, shareBrowser, timesOfText } from './browser.ts'

/** All tests use the files of one build, served by a static file server. */
const FILES = join(root, 'packages/lab/console/dist/playground')
const FOLDER = '/some/folder/'
const BYTES_MAX = 520 * 1024
const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.json': 'application/json',
}

const browserFor = shareBrowser(test)
const owner = sharedOwner(test)
let address = ''

test.before(async () => {
  await execute(NODE, [join(root, 'scripts/build/build-playground.mjs')])
  const server = createServer(({ url = '' }, response) => {
    const name = new URL(url, 'http://localhost').pathname.slice(FOLDER.length) || 'index.html'
    const isThere = existsSync(join(FILES, name))
    response.writeHead(isThere ? 200 : 404, { 'content-type': TYPES[extname(name)] ?? 'text/plain' })
    response.end(isThere ? readFileSync(join(FILES, name)) : '')
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  owner.teardown(() => server.close())
  address = `http://127.0.0.1:${(server.address() as AddressInfo).port}${FOLDER}`
})

test.serial('a visitor loads at most 520 KiB', (t) => {
  const sizes = readdirSync(FILES).map((name) => [name, gzipSync(readFileSync(join(FILES, name))).length] as const)
  const bytes = sizes.reduce((sum, [, size]) => sum + size, 0)
  t.log(`${Math.round(bytes / 1024)} KiB: ${sizes.map(([name, size]) => `${name} ${size}`).join(', ')}`)
  t.true(bytes <= BYTES_MAX, `${bytes} bytes`)
})

const zoneOf = (page: Page, name: string) => page.getByRole('region', { name, exact: true })

test.serial('a link shows how a zone is lost, and signing goes on', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const { page, errors } = await openPage(browser, `${address}?seed=7&do=1s+kill-az+us-east-1b`)
  await zoneOf(page, 'us-east-1b').getByText('zone down').waitFor()
  await page.getByText('2 of 3 HSMs answer').waitFor()
  await page.getByText('No call fails.').waitFor()
  t.deepEqual(errors, [])
})

/** The target is three seconds. The result depends on the machine's load, so it is printed but not asserted. */
test.serial('a visitor without a link sees a zone fail', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const { page, errors } = await openPage(browser, address)
  const shown = await timesOfText(page, 'zone down')
  await page.getByText('zone down').waitFor()
  const [millis = 0] = await shown()
  t.log(`${Math.round(millis - (await page.evaluate<number>('performance.timeOrigin')))} ms after the page was opened`)
  t.deepEqual(errors, [])
})

/** The microsecond at which the controller noticed the lost zone: a click on the event writes it into the address. */
const noticedAt = async (browser: Browser): Promise<string> => {
  const { page } = await openPage(browser, `${address}?seed=9&do=0.5s+kill-az+us-east-1b`)
  await page.getByRole('button', { name: /The controller cannot reach or use/ }).click()
  await page.getByText('The cluster as it was.').waitFor()
  const { hash } = new URL(page.url())
  await page.close()
  return hash
}

test.serial('a link gives the same history twice', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const first = await noticedAt(browser)
  t.regex(first, /^#region\?at=2026-01-01T00:00:0\d\.\d{6}Z$/)
  t.is(await noticedAt(browser), first)
})

test.serial('faults injected and healed with the mouse are added to the link', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const { page, errors } = await openPage(browser, `${address}?seed=7`)
  const zone = zoneOf(page, 'us-east-1c')
  await zone.getByRole('button', { name: /^Break/ }).click()
  await page.getByRole('button', { name: /^Kill the zone/ }).click()
  await zone.getByText('zone down').waitFor()
  await zone.getByRole('button', { name: /^Heal/ }).click()
  await page.getByText('3 of 3 HSMs answer').waitFor()
  t.regex(page.url(), /\?seed=7&speed=1&do=[\d.]+s\+kill-az\+us-east-1c\+--for\+30s&do=[\d.]+s\+heal\+f1#region$/)
  t.deepEqual(errors, [])
})

test.serial(
  'the key page and the actions work without a server, and the findings view explains that it needs one',
  async (t) => {
    const browser = await browserFor(t)
    if (browser === undefined) return
    const { page, errors } = await openPage(browser, `${address}?seed=7#keys`)
    await page.getByRole('link', { name: 'orders' }).first().click()
    await page.getByText(/^EC secp256r1 private key$/).waitFor()
    await page
      .getByRole('region', { name: 'History' })
      .getByRole('button', { name: /^hsm-\w+\/\d+$/ })
      .first()
      .waitFor()
    await page.getByRole('link', { name: 'Audit' }).click()
    await page.getByRole('region', { name: 'Actions' }).getByRole('link', { name: 'orders' }).first().waitFor()
    await page.getByRole('link', { name: 'Findings' }).click()
    await page.getByText('This page has no server').waitFor()
    t.deepEqual(errors, [])
  },
)

test.serial('the playground passes the accessibility checks in a wide and a narrow window', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  for (const sizes of [{}, { scheme: 'dark', width: 390, height: 844 }] as const) {
    const { page } = await openPage(browser, `${address}?seed=2&do=never`, sizes)
    await page.getByText('“never” was left out.').waitFor()
    await page.getByText('3 of 3 HSMs answer').waitFor()
    t.deepEqual(await barriers(page), [])
    t.false(await isTooWide(page), `fits ${sizes.width ?? 1440} pixels`)
    await page.close()
  }
})
