import test from 'ava'
import { startInstance, USER1 } from '../support/instance.ts'
import { startOverNats } from '../support/nats.ts'
import { isTooWide, openPage, shareBrowser } from './browser.ts'

const browserFor = shareBrowser(test)

for (const mode of ['in one process', 'over NATS']) {
  test.serial(`Learn ticks the deletion of a pair only after both halves, ${mode}`, async (t) => {
    const browser = await browserFor(t)
    const instance = browser && (await (mode === 'over NATS' ? startOverNats(t) : startInstance(t)))
    if (browser === undefined || instance === undefined) return
    const cli = async (line: string) => t.is((await instance.cloudhsmCli(USER1, ...line.split(' '))).status, 0, line)
    const createPair = (label: string) =>
      cli(
        `key generate-asymmetric-pair ec --curve secp256r1 --public-label ${label} --private-label ${label} --private-attributes sign=true`,
      )
    const sign = (label: string) =>
      cli(
        `crypto sign ecdsa --key-filter attr.label=${label} attr.class=private-key --hash-function sha256 --data eA==`,
      )
    const { page, errors } = await openPage(browser, instance.ready.console)
    await page.goto(new URL('#learn/sign-a-file', page.url()).href)
    const exercise = (title: string) =>
      page.getByRole('navigation', { name: 'Exercises' }).getByRole('link', { name: title })
    await createPair('contract-1')
    await sign('contract-1')
    await exercise('Sign a file').getByText('3/4').waitFor()
    await cli('key delete --filter attr.label=contract-1 attr.class=private-key')
    // A later step of another exercise shows that the page has seen the deletion.
    await createPair('steady-1')
    await sign('steady-1')
    await exercise('Lose a zone')
      .getByText(/^[12]\//)
      .waitFor()
    t.regex(await exercise('Sign a file').innerText(), /3\/4/)
    await cli('key delete --filter attr.label=contract-1')
    await exercise('Sign a file').getByText('4/4').waitFor()

    await page.setViewportSize({ width: 390, height: 844 })
    await page.goto(new URL('#learn/sign-a-file?at=2099-01-01T00:00:00Z', page.url()).href)
    await page.getByText('in the future').first().waitFor()
    t.deepEqual([await isTooWide(page), errors], [false, []])
  })
}
