import test from 'ava'
import { openBrowser, openPage } from '../console/browser.ts'
import {
  button,
  OFFLINE,
  offlineState,
  openSigningForm,
  signInPage,
  untilLive,
  verifiesEcdsa,
} from '../console/present.ts'
import { container, startContainers } from '../support/compose/composition.ts'
import { requireTool } from '../support/tools.ts'
import { until } from '../support/until.ts'

test('under Compose, the console signs without a zone, and turns grey while the operator is paused', async (t) => {
  const chromium = requireTool(t, 'chromium')
  const containers = chromium === undefined ? undefined : await startContainers(t, {})
  if (chromium === undefined || containers === undefined) return
  const { docker } = containers.dockerd
  const operator = container('operator')
  await until(
    () => docker('inspect', '--format', '{{.State.Health.Status}}', operator),
    ({ text }) => text.trim() === 'healthy',
  )
  const url = (await docker('exec', operator, 'hsmlab', 'open', '--print')).stdout.toString().trim()
  const { page } = await openPage(await openBrowser(t, chromium), url)
  await openSigningForm(page)
  await button(page, 'Create key').click()
  await page.getByText('The key pair is in the HSMs.').waitFor()
  const login = ['-e', 'CLOUDHSM_ROLE=crypto-user', '-e', 'CLOUDHSM_PIN=user1:password1']
  const write = 'cloudhsm-cli key generate-file --encoding pem --path /tmp/key.pem --filter attr.label=my-first-key.pub'
  await docker('exec', ...login, operator, ...write.split(' '))
  const pem = (await docker('exec', operator, 'cat', '/tmp/key.pem')).stdout.toString()

  await docker('kill', container('hsm-node-us-east-1a'), container('nats-us-east-1a'))
  await page.locator('.health .dot.bad, .health .dot.mid').waitFor()
  t.true(verifiesEcdsa(pem, 'without a zone', await signInPage(page, 'without a zone')))

  await docker('pause', operator)
  t.deepEqual(await offlineState(page), OFFLINE)
  t.true(await button(page, 'Sign').isDisabled())
  await docker('unpause', operator)
  await untilLive(page)
  t.true(verifiesEcdsa(pem, 'after the pause', await signInPage(page, 'after the pause')))
})
