import test from 'ava'
import { openBrowser, openPage, timesOfText } from './browser.ts'
import { startInstance } from '../support/instance.ts'
import { requireTool } from '../support/tools.ts'

const ROUNDS = 11

/** The target is under 200 ms. The results depend on the machine's load, so they are printed but not asserted. */
test('the console shows each lost zone, and the test prints how long that took', async (t) => {
  const path = requireTool(t, 'chromium')
  if (path === undefined) return
  const instance = await startInstance(t, { permanent: true })
  const { page } = await openPage(await openBrowser(t, path), instance.ready.console)
  const shown = await timesOfText(page, 'zone down')
  const began: number[] = []
  for (let round = 0; round < ROUNDS; round += 1) {
    await page.getByText('3 of 3 HSMs answer').waitFor()
    await instance.hsmlab('chaos', 'kill-az', 'us-east-1b')
    await page.getByText('zone down').waitFor()
    began.push(((await instance.status()).faults[0]?.sinceMicros ?? 0) / 1000)
    await instance.hsmlab('chaos', 'heal')
  }
  const delays = (await shown()).map((millis, i) => Math.round(millis - (began[i] ?? 0))).sort((a, b) => a - b)
  t.log(`from the fault to the screen, in ms: ${delays.join(', ')}`)
  t.is(delays.length, ROUNDS)
})
