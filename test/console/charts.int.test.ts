import { CloudHSMV2 } from '@aws-sdk/client-cloudhsm-v2'
import { CloudWatch } from '@aws-sdk/client-cloudwatch'
import test from 'ava'
import type { ChartMethods, ResultOf } from '@hsmlab/operator-api'
import { type Running, startInstance, up } from '../support/instance.ts'
import { until } from '../support/until.ts'
import { barriers, isTooWide, openPage, openView, shareBrowser } from './browser.ts'

const browserFor = shareBrowser(test)

test.serial(
  'a lost zone appears in the charts, also after a reload and only for its cluster, and a misconfigured alarm shows a hint',
  async (t) => {
    const browser = await browserFor(t)
    if (browser === undefined) return
    const instance = await startInstance(t)
    const credentials = { accessKeyId: 'test', secretAccessKey: 'test' }
    const cloudwatch = new CloudWatch({ endpoint: instance.ready.endpoint, region: 'us-east-1', credentials })
    const rule = {
      Namespace: 'AWS/CloudHSM',
      Statistic: 'Maximum',
      Period: 60,
      EvaluationPeriods: 1,
      Threshold: 1,
      ComparisonOperator: 'GreaterThanOrEqualToThreshold',
    } as const
    await cloudwatch.putMetricAlarm({ ...rule, AlarmName: 'right', MetricName: 'HsmUnhealthy' })
    await cloudwatch.putMetricAlarm({ ...rule, AlarmName: 'wrong', MetricName: 'HSMUnhealthy' })
    await instance.hsmlab('chaos', 'kill-az', 'us-east-1c')
    const { page, errors } = await openPage(browser, instance.ready.console)
    await page.getByText('zone down').waitFor()

    await openView(page, 'Alarms')
    const alarm = page.getByRole('region', { name: 'Alarm', exact: true })
    await alarm.getByText('Threshold 1', { exact: true }).waitFor()
    await page.getByRole('button', { name: 'wrong' }).click()
    await alarm.getByText(/HsmUnhealthy/).waitFor()
    t.deepEqual(await barriers(page), [])

    await openView(page, 'Metrics')
    const linesOf = (name: string) => page.getByRole('region', { name, exact: true }).getByRole('listitem')
    await linesOf('HsmUnhealthy')
      .filter({ hasText: /hsm-\S+ 1$/ })
      .waitFor()
    await page.reload()
    await until(
      () => linesOf('Client sessions').filter({ hasText: / \d+$/ }).allTextContents(),
      (lines) => lines.length === 2 && !lines.join().includes('us-east-1c'),
    )
    const enlarge = page.getByRole('button', { name: 'Enlarge: Client sessions' })
    await enlarge.press('Enter')
    await page.getByRole('dialog', { name: 'Client sessions' }).locator('canvas').waitFor()
    await page.keyboard.press('Escape')
    await page.getByRole('dialog').waitFor({ state: 'detached' })
    await enlarge.and(page.locator(':focus')).waitFor()
    await page.setViewportSize({ width: 390, height: 844 })
    t.false(await isTooWide(page))

    const cloudhsm = new CloudHSMV2({ endpoint: instance.ready.endpoint, region: 'us-east-1', credentials })
    const [first] = (await cloudhsm.describeClusters({})).Clusters ?? []
    const SubnetIds = Object.values(first?.SubnetMapping ?? {})
    const { Cluster: second } = await cloudhsm.createCluster({ HsmType: 'hsm2m.medium', Mode: 'FIPS', SubnetIds })
    const selector = page.getByRole('combobox', { name: 'Cluster' })
    await selector.selectOption(second?.ClusterId ?? '')
    await page.getByRole('region', { name: 'Client sessions' }).getByText('None in this time.').waitFor()
    await selector.selectOption(first?.ClusterId ?? '')
    await linesOf('Client sessions').first().waitFor()
    t.deepEqual(errors, [])
  },
)

const PERIOD_SECONDS = 5
const PERIODS = 200

/** Fetches the first series of the key chart, as the page does. */
const keysFrom = async ({ ready }: Running, from: number): Promise<ReadonlyArray<number | null>> => {
  const { origin, hash } = new URL(ready.console)
  const queries = [{ name: 'keys', statistic: 'Maximum' }]
  const params = { queries, spans: [{ from, periods: PERIODS }], periodSeconds: PERIOD_SECONDS }
  const answer = await fetch(`${origin}/door`, {
    method: 'POST',
    headers: { authorization: `Bearer ${hash.split('=')[1]}` },
    body: JSON.stringify({ id: 1, method: 'charts', params }),
  })
  const { result } = (await answer.json()) as Readonly<{ result: ResultOf<ChartMethods['charts']> }>
  return result.results[0]?.lines[0]?.values ?? []
}

test.serial('chart history survives a restart, and a timed fault does not delay shutdown', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const from = Math.floor(Date.now() / 1000 / PERIOD_SECONDS) * PERIOD_SECONDS
  const before = await until(
    () => keysFrom(instance, from),
    (values) => values.includes(0),
  )
  await instance.hsmlab('chaos', 'kill-az', 'us-east-1c', '--for', '1h')
  t.is((await instance.hsmlab('down')).status, 0)
  const after = await keysFrom(await up(t, instance), from)
  t.is(after[before.indexOf(0)], 0)
})
