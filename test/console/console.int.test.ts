import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text as wholeText } from 'node:stream/consumers'
import test from 'ava'
import { type Diagnosis, InstanceStatus } from '@hsmlab/operator-api'
import { NODE } from '@hsmlab/ports/programs'
import { makeKey } from '../support/make-key.ts'
import { until } from '../support/until.ts'
import { bin, type Instance, startInstance, USER1 } from '../support/instance.ts'
import { killGroup, launch } from '../support/run.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { barriers, isTooWide, openPage, shareBrowser } from './browser.ts'

const browserFor = shareBrowser(test)
const owner = sharedOwner(test)

let instance: Instance
test.before(async () => {
  // With this rule off, the console also shows calls that another HSM has taken over.
  instance = await startInstance(owner, { args: ['--allow-rule', 'failover'] })
})

const HOSTILE = '<img src=x onerror=alert(1)>'

const SCENARIO = `
name: signing
description: Programs sign while somebody breaks the cluster by hand.
duration: 10m
load:
  - { name: signers, kind: sign-p256, sessions: 2, rate: 100/s }
`

test.serial('a zone can be killed and healed with the mouse while signing continues', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return

  await writeFile(instance.file('signing.yaml'), SCENARIO)
  const args = ['chaos', 'run', instance.file('signing.yaml'), '--data', instance.data]
  const signing = launch(NODE, [bin('hsmlab'), ...args], { cwd: instance.folder })
  t.teardown(() => killGroup(signing))
  const report = wholeText(signing.stdout)
  signing.stderr.resume()
  const { page, errors } = await openPage(browser, instance.ready.console)
  await page.getByText('No call fails.').waitFor()
  await page.getByText('A default rule is off (failover)').waitFor()
  const zone = page.getByRole('region', { name: 'us-east-1b', exact: true })
  await zone.getByRole('button', { name: /^Break/ }).click()
  await page.getByRole('button', { name: /^Kill the zone/ }).hover()
  await page.getByText('hsmlab chaos kill-az us-east-1b --for 30s').waitFor()
  await page.getByRole('button', { name: 'until healed' }).click()
  await page.getByRole('button', { name: /^Kill the zone/ }).click()
  await zone.getByText('zone down').waitFor()
  await page.getByText('2 of 3 HSMs answer').waitFor()
  await page.getByText('No call fails.').waitFor()
  await zone.getByRole('button', { name: /^Heal/ }).click()
  await page.getByText('3 of 3 HSMs answer').waitFor()
  // On a busy machine, no call may have been in flight to the HSM.
  await until(async () => {
    const isSeen = (await instance.hsmlab('calls')).text.includes('Another HSM was asked')
    if (!isSeen) await instance.hsmlab('chaos', 'restart-az', 'us-east-1b')
    return isSeen
  }, Boolean)
  signing.kill('SIGINT')
  t.regex(await report, /, 0 failed/)

  await page.getByRole('link', { name: 'HSM calls', exact: true }).click()
  await page.getByRole('cell', { name: /^Signs with CKM_ECDSA/ }).waitFor()
  await page
    .getByRole('button', { name: /Another HSM was asked/ })
    .first()
    .click()
  await page.getByRole('cell', { name: /is silent, and gives no answer/ }).waitFor()
  t.deepEqual(errors, [])
})

test.serial('faults and the time slider can be operated with the keyboard', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const { page, errors } = await openPage(browser, instance.ready.console)
  const zone = page.getByRole('region', { name: 'us-east-1a', exact: true })
  await zone.getByText('subnet 10.0.1.0/24').waitFor()
  await zone.getByRole('button', { name: /^Break/ }).press('Enter')
  await page.getByRole('dialog').locator(':focus').waitFor()
  await page.getByRole('button', { name: 'until healed' }).press('Enter')
  await page.getByRole('button', { name: /^Slow down the processor/ }).press('Enter')
  await zone.getByText('slow-hsm').waitFor()
  await zone.getByRole('button', { name: /^Heal/ }).press('Enter')
  await page.getByText('healed: slow-hsm').waitFor()

  await page.getByRole('slider').press('ArrowLeft')
  await page.getByText('The cluster as it was.').waitFor()
  await page.getByRole('slider').press('Home')
  await page.getByText('There is no HSM.').waitFor()
  t.is(await page.getByRole('article').count(), 0)
  t.deepEqual(errors, [])
})

test.serial('a refused login is counted in the metrics, and listed with its fix', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const { page, errors } = await openPage(browser, instance.ready.console)
  await page.getByRole('link', { name: 'Metrics' }).click()
  t.is((await instance.cloudhsmCli({ ...USER1, pin: 'user1:wrong' }, 'key', 'list')).status, 1)
  const refused = page.getByRole('region', { name: 'Refused calls of programs' })
  await refused.getByRole('listitem').filter({ hasText: 'cloudhsm-cli login CKR_PIN_INCORRECT' }).waitFor()
  const { text } = await instance.hsmlab('metrics')
  t.regex(text, /^hsmlab_calls_refused_total\{call="cloudhsm-cli login",code="CKR_PIN_INCORRECT"\} 1$/m)
  t.regex(text, /^hsmlab_aws_requests_total\{service="CloudHSM V2",operation="DescribeClusters",error=""\} \d+$/m)
  await page.getByRole('link', { name: 'Refusals' }).click()
  await page.getByRole('button', { name: 'login' }).click()
  await page
    .getByRole('region', { name: 'Reason' })
    .getByText(/^Fix: Check the password/)
    .waitFor()
  t.deepEqual(errors, [])
})

test.serial(
  'seven services and three NATS servers fit one row, and the views name the cause of an outage',
  async (t) => {
    const browser = await browserFor(t)
    if (browser === undefined) return
    const status = await instance.status()
    const { services, hsms } = status.diagnosis ?? t.fail()
    const servers = ['nats-us-east-1a', 'nats-us-east-1b', 'nats-us-east-1c']
    const [sinceMicros, missedBy] = [Date.now() * 1000 - 600e6, services.map(({ name }) => name)]
    const nats = servers.map((server) => ({ server, isConnected: false }))
    const cause = { components: servers, summary: 'NATS does not answer', text: 'NATS does not answer any service.' }
    const diagnosis: Diagnosis = {
      causes: [cause],
      capabilities: [{ name: 'useHsmKeys', verdict: 'no' }],
      services: missedBy.map((name) => ({ name, state: 'waiting', sinceMicros, nats })),
      natsServers: servers.map((name) => ({ name, state: 'silent', sinceMicros, reachedBy: [], missedBy })),
      hsms: hsms.map(({ hsmId }) => ({ hsmId, state: 'waiting' })),
      auditLag: { records: 1234, isEstimate: true },
    }
    const refusal = {
      atMicros: sinceMicros,
      client: 'AWS',
      call: 'kms:Encrypt',
      code: 'Failed',
      count: 1,
      cause: 'No connection.',
    }
    const { page, errors } = await openPage(browser, 'about:blank', { width: 1366, height: 768 })
    await page.route('**/door', (route) => {
      const { id, method } = JSON.parse(route.request().postData() ?? '{}') as { id: number; method: string }
      const lines = {
        watch: [{ event: InstanceStatus.encode({ ...status, services: [], diagnosis }) }, { result: {} }],
        refusals: [{ result: { refusals: [{ ...refusal, outages: [cause.text] }], silent: [], outages: [cause] } }],
      }[method]
      const body = lines?.map((line) => `${JSON.stringify({ id, ...line })}\n`).join('')
      return body === undefined ? route.continue() : route.fulfill({ body })
    })
    await page.goto(instance.ready.console)
    await page.getByRole('banner').getByText(cause.summary).waitFor()
    await page.getByText('Outage: NATS does not answer. Fails: using HSM keys.').waitFor()
    const row = page.getByRole('region', { name: 'Services' })
    t.is((await row.innerText()).match(/waiting \d+ min\s+not connected/g)?.length, 7)
    t.true(((await row.boundingBox()) ?? t.fail()).height < 60)
    t.deepEqual(await barriers(page), [])
    await page.setViewportSize({ width: 390, height: 844 })
    t.false(await isTooWide(page))

    await page.goto(new URL('#refusals', page.url()).href)
    await page.getByRole('region', { name: 'Reason' }).getByText(`Outage: ${cause.text}`).waitFor()
    await page.getByRole('listitem').getByText(cause.text).waitFor()
    t.deepEqual(errors, [])
  },
)

test.serial('the line to each HSM starts at the client proxy, also if the zones need several rows', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const { page } = await openPage(browser, instance.ready.console)
  await page.getByRole('region', { name: 'us-east-1c', exact: true }).waitFor()
  for (const width of [390, 600, 760, 1440]) {
    await page.setViewportSize({ width, height: 3000 })
    const starts: string[] =
      await page.evaluate(`[...document.querySelectorAll('.links:not(.of-store) i')].map((line) => {
      const { x, y } = line.getBoundingClientRect()
      const above = document.elementFromPoint(x, y - 4)
      return above.closest('.proxy') ? above.closest('.proxy').innerText : getComputedStyle(above, '::before').content
    })`)
    t.is(starts.filter((text) => text.includes('Client proxy')).length, 3, `${width} pixels: ${starts.join()}`)
  }
})

test.serial('HTML in a key label is shown as text', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  await makeKey(t, instance, HOSTILE)
  const { page, errors } = await openPage(browser, instance.ready.console)
  await page.getByText(`Key ${HOSTILE} created`).waitFor()
  await page.getByRole('link', { name: 'Keys' }).click()
  await page.getByRole('heading', { name: HOSTILE }).waitFor()
  t.is(await page.locator('img').count(), 0)
  t.deepEqual(errors, [])
})

test.serial('a page from another origin can neither read nor change anything', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const stranger = createServer((_request, response) => response.end('<!doctype html><title>stranger</title>'))
  stranger.listen(0, '127.0.0.1')
  await once(stranger, 'listening')
  t.teardown(() => stranger.close())
  const { port } = stranger.address() as AddressInfo
  const { page } = await openPage(browser, `http://127.0.0.1:${port}/`)
  const { origin, hash } = new URL(instance.ready.console)
  const result = await page.evaluate(
    async ([url, token]) => {
      const body = '{"id":1,"method":"down","params":{}}'
      const headers = { authorization: `Bearer ${token}` }
      const open = await fetch(`${url}/door`, { method: 'POST', headers, body }).catch(() => 'refused')
      const blind = await fetch(`${url}/door`, { method: 'POST', mode: 'no-cors', body }).catch(() => 'refused')
      return [open, blind].map((answer) => (typeof answer === 'string' ? answer : answer.type))
    },
    [origin, hash.slice('#token='.length)] as const,
  )
  // The second request needs no CORS preflight, but its response is opaque.
  t.deepEqual(result, ['refused', 'opaque'])
  t.is((await instance.hsmlab('status')).status, 0, 'the instance still runs')
})

test.serial(
  'the link of the start screen opens the console, also at a second click, but not in another browser',
  async (t) => {
    const browser = await browserFor(t)
    if (browser === undefined) return
    const own = await startInstance(t, { permanent: true })
    const link = (JSON.parse(own.said().output) as Readonly<{ console: string }>).console
    const { page } = await openPage(browser, link)
    await page.getByText('3 of 3 HSMs answer').waitFor()
    t.notRegex(page.url(), /code|token/)
    await page.goto('about:blank')
    await page.goto(link)
    await page.getByText('3 of 3 HSMs answer').waitFor()
    const other = await openPage(browser, link)
    await other.page.getByText('works only once').waitFor()
  },
)

test.serial('hsmlab open --print prints the URL, and the page shows nothing without its token', async (t) => {
  const { text } = await instance.hsmlab('open', '--print')
  t.is(text.trim(), instance.ready.console)
  const browser = await browserFor(t)
  if (browser === undefined) return
  const { page } = await openPage(browser, new URL('/', instance.ready.console).href)
  await page.getByText('hsmlab open --print').waitFor()
  t.is(
    await page.getByRole('region', { name: 'us-east-1a', exact: true }).count(),
    0,
    'nothing of the cluster is shown',
  )
  await page.goto(instance.ready.console)
  await page.getByText('3 of 3 HSMs answer').waitFor()
  t.false(page.url().includes('token'), 'the same tab takes the token')
})
