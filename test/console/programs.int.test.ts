import { join } from 'node:path'
import { KMS } from '@aws-sdk/client-kms'
import test from 'ava'
import { sdkOptions } from '../audit/under-faults/rounds.ts'
import { startInstance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { killGroup, launch } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { barriers, openPage, openView, shareBrowser } from './browser.ts'

const browserFor = shareBrowser(test)

const SIGNER = `
import time
from cryptoki import *
from retry import retry
session = open_session(); log_in(session); key = ensure_key(session, b'orders')
while True: retry(lambda: sign(session, key, b'x')); time.sleep(0.2)`

test.serial('a laptop shows a healthy signer and a failing KMS client while a zone is broken', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined || !hasTools(t, 'python3', 'libhsmlab_pkcs11.so')) return
  const instance = await startInstance(t)
  const signer = launch(toolOf(t, 'python3'), ['-B', '-c', SIGNER], {
    cwd: join(root, 'examples/signers'),
    env: instance.env,
  })
  t.teardown(() => killGroup(signer))
  const kms = new KMS({ ...sdkOptions(instance), userAgentAppId: 'billing' })
  let ask: () => Promise<unknown> = () => kms.describeKey({ KeyId: 'alias/missing' })
  const timer = setInterval(() => void ask().catch(() => undefined), 300)
  t.teardown(() => clearInterval(timer))

  const { page, errors } = await openPage(browser, instance.ready.console, { width: 1366, height: 768 })
  const programs = page.getByRole('region', { name: 'Programs' })
  await programs.getByText(/AWS client, as root: \d+ calls, none failed/).waitFor()
  await page.getByText('No call fails.').waitFor()
  await page.getByText('All services run in one process.').waitFor()
  const top = async () => (await page.locator('.region').boundingBox())?.y ?? t.fail()
  const healthyTop = await top()
  ask = () => kms.encrypt({ KeyId: 'alias/missing', Plaintext: Buffer.from('x') })
  const verdict = page.getByText(/calls failed in the last/)
  await programs.getByText('kms:Encrypt: NotFoundException').waitFor()
  await page.locator('.marks .refused').first().waitFor()
  await page
    .getByRole('button', { name: /^Break/ })
    .last()
    .click()
  await page.getByRole('button', { name: /^Kill the zone/ }).click()
  await page.getByText('zone down').waitFor()
  await page
    .getByRole('banner')
    .getByText(/us-east-1c is down/)
    .waitFor()
  t.is(await top(), healthyTop, 'the outage does not move the view')
  const frame = (await page.getByRole('main').boundingBox()) ?? t.fail()
  for (const part of [verdict, programs, page.getByRole('region', { name: 'us-east-1c', exact: true })]) {
    const { y, height } = (await part.boundingBox()) ?? t.fail()
    t.true(y >= frame.y && y + height <= frame.y + frame.height, `${y} + ${height}`)
  }
  t.deepEqual(await barriers(page), [])

  // A second fault adds no copy of the diagnosis, so both faults stay in view.
  await instance.hsmlab('chaos', 'kill-service', 'audit-sink')
  await page.getByRole('banner').getByText('2 outages').waitFor()
  t.is(await page.getByRole('region', { name: 'Outage' }).count(), 0)
  t.is(await page.getByText('New HSMs cannot start in us-east-1c.').count(), 1)
  const heal = (await page.getByRole('button', { name: 'Heal kill-service audit-sink' }).boundingBox()) ?? t.fail()
  t.true(heal.y + heal.height <= frame.y + frame.height)
  await instance.hsmlab('chaos', 'heal', 'audit-sink')

  await openView(page, 'HSM calls')
  await page
    .getByRole('row', { name: /C_Sign orders hsm-\S+ OK/ })
    .first()
    .waitFor()
  await page.getByRole('button', { name: /^Failed/ }).click()
  await page
    .getByRole('region', { name: 'Selected call' })
    .getByText(/alias\/missing is not found/)
    .waitFor()
  t.deepEqual([await barriers(page), errors], [[], []])

  await page.goto(new URL('#audit/records', page.url()).href)
  await page.getByRole('cell', { name: 'CN_EXTRACT_MASKED_OBJECT_USER' }).first().waitFor()
  t.false(
    await page.evaluate("[...document.querySelectorAll('.list')].some((box) => box.scrollWidth > box.clientWidth)"),
  )
})
