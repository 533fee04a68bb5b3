import { constants, createPublicKey, verify } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { setTimeout as after } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import type { Page } from 'playwright-core'
import { ADMIN, type CliLogin, dataOf, type Home, startInstance, up, USER1 } from '../support/instance.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { barriers, isTooWide, openPage, openView, shareBrowser } from './browser.ts'
import {
  button,
  OFFLINE,
  offlineState,
  openSigningForm,
  signatureIn,
  signInPage,
  untilLive,
  verifiesEcdsa,
} from './present.ts'

const browserFor = shareBrowser(test)

const BOB: CliLogin = { role: 'crypto-user', pin: 'bob:password2' }

const cli = async (home: Home, as: CliLogin, command: string) => {
  const result = await home.cloudhsmCli(as, ...command.split(' '))
  if (result.status !== 0) throw new Error(result.text)
  return result
}

const publicPem = async (home: Home, label: string, as = USER1): Promise<string> => {
  const path = home.file(`${label}.pem`)
  await cli(home, as, `key generate-file --encoding pem --path ${path} --filter attr.label=${label}.pub`)
  return readFile(path, 'utf8')
}

const generatePair = async (home: Home, label: string, kind: string, as = USER1): Promise<string> => {
  const labels = `--private-label ${label} --public-label ${label}.pub`
  await cli(
    home,
    as,
    `key generate-asymmetric-pair ${kind} ${labels} --private-attributes sign=true --public-attributes verify=true`,
  )
  return publicPem(home, label, as)
}

const chooseKey = async (page: Page, label: string): Promise<void> => {
  const select = page.getByLabel('Key to sign with')
  await select.selectOption({ label: await select.locator('option', { hasText: `${label} (` }).innerText() })
}

const open = async (t: ExecutionContext, args: ReadonlyArray<string>) => {
  const browser = await browserFor(t)
  if (browser === undefined || (args.includes('--nats') && !hasTools(t, 'nats-server'))) return undefined
  if (args.includes('--nats')) process.env['HSMLAB_NATS_SERVER'] = toolOf(t, 'nats-server')
  const instance = await startInstance(t, { permanent: true, args })
  return { instance, browser, ...(await openPage(browser, instance.ready.console, { width: 1280 })) }
}

for (const [mode, args] of Object.entries({ 'in one process': [], 'over NATS': ['--nats', 'local'] })) {
  test.serial(`a suspended or killed instance stops the whole page until it answers again, ${mode}`, async (t) => {
    const opened = await open(t, args)
    if (opened === undefined) return
    const { instance, browser, page } = opened
    const hidden = (await openPage(browser, instance.ready.console)).page
    await untilLive(hidden)
    await hidden.evaluate(`Object.defineProperty(document, 'hidden', { value: true })
      document.dispatchEvent(new Event('visibilitychange'))`)
    await instance.hsmlab('chaos', 'kill-az', 'us-east-1b')
    const heal = button(page, 'Heal kill-az us-east-1b')
    await heal.waitFor()

    instance.process.kill('SIGSTOP')
    t.teardown(() => void instance.process.kill('SIGCONT'))
    t.deepEqual([await offlineState(page), await offlineState(hidden)], [OFFLINE, OFFLINE])
    t.true(await heal.isDisabled())
    t.true(await page.getByRole('button', { name: /^Copy/ }).first().isEnabled())
    const drawn = () =>
      page.evaluate("document.querySelector('main').innerHTML + document.querySelector('footer').innerHTML")
    await heal.click({ force: true })
    const before = await drawn()
    await after(2500)
    t.is(await drawn(), before)
    t.deepEqual(await barriers(page), [])
    await openSigningForm(page)
    t.true(await button(page, 'Create key').isDisabled())

    instance.process.kill('SIGCONT')
    await Promise.all([untilLive(page), untilLive(hidden)])
    t.true(await button(page, 'Create key').isEnabled())
    await openView(page, 'Region')
    t.true(await heal.isEnabled())

    // The request fails while the status still arrives.
    await page.route('**/door', (route) =>
      route.request().postData()?.includes('"chaosHeal"') === true ? route.abort() : route.continue(),
    )
    const healError = page.getByText('The fault was not healed')
    await heal.click()
    await healError.waitFor()
    await instance.hsmlab('chaos', 'heal')
    await healError.waitFor({ state: 'hidden' })

    await instance.hsmlab('chaos', 'kill-az', 'us-east-1b')
    await heal.click()
    await healError.waitFor()
    await instance.kill()
    t.deepEqual(await offlineState(page), OFFLINE)
    t.regex(await page.getByRole('alert').innerText(), /hsmlab open/)
    t.true(await heal.isDisabled())
    await openView(page, 'Metrics')
    await page.getByText('Cannot read the charts without a connection.').waitFor()
    await up(t, instance, ...args, '--console-port', new URL(instance.ready.console).port)
    await page.getByText('One point for').waitFor()
    await page.getByRole('alert').waitFor({ state: 'hidden' })
  })

  test.serial(
    `the console signs during outages, shows a failed call and its retry, and remembers its key, ${mode}`,
    async (t) => {
      const opened = await open(t, args)
      if (opened === undefined) return
      const { instance, browser, page } = opened
      await openSigningForm(page)
      await button(page, 'Create key').click()
      await page.getByText('The key pair is in the HSMs.').waitFor()
      const pem = await publicPem(instance, 'my-first-key')
      const signs = async (message: string, tab = page) =>
        t.true(verifiesEcdsa(pem, message, await signInPage(tab, message)), message)
      await signs('healthy')
      await page.getByLabel('Message').fill('edited')
      await signatureIn(page).waitFor({ state: 'hidden' })

      await instance.hsmlab('chaos', 'call', 'cloudhsm-cli:sign', '--error', 'CKR_DEVICE_ERROR', '--nth', '1')
      await button(page, 'Sign').click()
      t.regex(await page.getByRole('alert').innerText(), /^Attempt 1 at \S+ failed: \S/)
      t.log(await page.getByRole('alert').innerText())
      await button(page, 'Sign again').click()
      await signatureIn(page).waitFor()
      t.regex(
        await page.getByRole('form', { name: 'Sign' }).innerText(),
        /Attempt 1 .* failed[^]*Attempt 2 .* succeeded/,
      )
      t.is(await page.getByRole('alert').count(), 0)

      await openView(page, 'Region')
      await instance.hsmlab('chaos', 'kill-az', 'us-east-1b')
      await until(instance.status, ({ clusters }) => clusters[0]?.state === 'DEGRADED')
      await openView(page, 'Keys')
      await signs('without a zone')

      await page.reload()
      t.is(await page.getByLabel('Password', { exact: true }).inputValue(), '')
      t.notRegex(await page.evaluate('JSON.stringify([localStorage, sessionStorage])'), /password1/)
      await openSigningForm(page)
      await signs('after a reload')
      await button(page, 'Create key').click()
      await page.getByText('is in use').waitFor()

      await instance.hsmlab('chaos', 'kill-service', 'controller')
      await until(instance.status, ({ controllerAway }) => controllerAway === true)
      await signs('without the controller')
      const other = (await openPage(browser, instance.ready.console)).page
      await openSigningForm(other)
      await button(other, 'List my keys').click()
      await other.getByText('1 key can sign.').waitFor()
      await signs('in a new browser without the controller', other)
    },
  )
}

test.serial('the console signs with every kind of key, also with a shared one', async (t) => {
  const opened = await open(t, ['--mode', 'NON_FIPS'])
  if (opened === undefined) return
  const { instance, page, errors } = opened
  await cli(instance, ADMIN, 'user create --username bob --role crypto-user --password password2')
  const shared = await generatePair(instance, 'of-bob', 'ec --curve secp384r1', BOB)
  await cli(instance, BOB, 'key share --filter attr.label=of-bob --username user1 --role crypto-user')
  await generatePair(instance, 'unshared', 'ec --curve secp256r1', BOB)
  const p521 = await generatePair(instance, 'p521', 'ec --curve secp521r1')
  const rsa = await generatePair(instance, 'rsa', 'rsa --modulus-size-bits 2048 --public-exponent 65537')
  const edwards = await generatePair(instance, 'edwards', 'ec --curve ed25519')
  const lattice = await generatePair(instance, 'lattice', 'ml-dsa --mldsa-algorithm ML-DSA-44')
  await openSigningForm(page)
  await button(page, 'List my keys').click()
  await page.getByText('5 keys can sign.').waitFor()
  const sign = async (label: string, method?: string): Promise<Buffer> => {
    await chooseKey(page, label)
    if (method !== undefined) await page.getByLabel('Method').selectOption({ label: method })
    await signatureIn(page).waitFor({ state: 'hidden' })
    return signInPage(page, 'Grüße')
  }
  const data = Buffer.from('Grüße')
  t.true(verifiesEcdsa(shared, 'Grüße', await sign('of-bob'), 'sha384'))
  t.true(verifiesEcdsa(p521, 'Grüße', await sign('p521'), 'sha512'))
  t.true(verify('sha256', data, rsa, await sign('rsa')))
  t.true(
    verify('sha256', data, { key: rsa, padding: constants.RSA_PKCS1_PSS_PADDING }, await sign('rsa', 'rsa-pss-sha256')),
  )
  t.true(verify(null, data, createPublicKey(lattice), await sign('lattice')))
  t.true(verify(null, data, edwards, await sign('edwards', 'ed25519')))
  // Neither Node nor OpenSSL 3.0 can verify Ed25519ph.
  const check = 'crypto verify ed25519ph --data-type raw --hash-function sha512 --key-filter attr.label=edwards.pub'
  const prehashed = await sign('edwards', 'ed25519ph')
  await cli(instance, USER1, `${check} --data ${data.toString('base64')} --signature ${prehashed.toString('base64')}`)

  await page.getByLabel('Label of the new key').fill('rsa')
  await button(page, 'Create key').click()
  await page.getByText('is in use').waitFor()
  t.regex(await page.getByLabel('Key to sign with').locator('option:checked').innerText(), /^rsa \(RSA-2048/)
  const count = async () =>
    dataOf<{ total_key_count: number }>(await cli(instance, USER1, 'key list --filter attr.label=rsa')).total_key_count
  t.is(await count(), 1)
  await button(page, 'Create another with this label').click()
  await page.getByText('The key pair is in the HSMs.').waitFor()
  t.is(await count(), 2)
  await page.setViewportSize({ width: 390, height: 800 })
  t.deepEqual([await isTooWide(page), await barriers(page), errors], [false, [], []])
})

test.serial('every view calls a future moment so, and waiting or empty views say why', async (t) => {
  const opened = await open(t, [])
  if (opened === undefined) return
  const { page } = opened
  await openView(page, 'Alarms')
  await page.getByText('There is no alarm yet.').waitFor()

  await openView(page, 'Region')
  const { promise: isSeen, resolve: see } = Promise.withResolvers<void>()
  await page.route('**/door', async (route) => {
    if (route.request().postData()?.includes('"faultLosses"') === true) await isSeen
    await route.continue()
  })
  await page
    .getByRole('button', { name: /^Break hsm/ })
    .first()
    .click()
  await page.getByRole('button', { name: 'Tamper' }).click()
  await page.getByText('Working on tamper').waitFor()
  see()
  await page.getByText('Working on tamper').waitFor({ state: 'hidden' })

  await page.evaluate("location.hash = '#region?at=2090-01-01T00:00:00Z'")
  await page.locator('footer').getByText('in the future').waitFor()
  for (const name of await page.getByRole('navigation', { name: 'Views' }).getByRole('link').allInnerTexts()) {
    await openView(page, name)
    await page.getByText(/This moment lies \d+ days in the future/).waitFor()
    t.notRegex(await page.locator('body').innerText(), /as it was|\d s ago/, name)
  }
  await openView(page, 'Region')
  await page.setViewportSize({ width: 390, height: 800 })
  await page.getByText('This is the last state in the logs.').waitFor()
  t.false(await isTooWide(page))
})
