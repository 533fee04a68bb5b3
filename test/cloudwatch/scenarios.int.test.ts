import { readFile, writeFile } from 'node:fs/promises'
import { CloudWatch, type PutMetricAlarmInput } from '@aws-sdk/client-cloudwatch'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import type { Report } from '@hsmlab/scenario'
import { runScenario } from '../faults/scenarios-setup.ts'
import { startOverNats } from '../support/nats.ts'
import { bin, type Instance, startInstance } from '../support/instance.ts'
import { run } from '../support/run.ts'

const ALARMS: Readonly<Record<string, Partial<PutMetricAlarmInput>>> = {
  'hsm-lost': {},
  'lost-for-long': { Period: 300, EvaluationPeriods: 3 },
  'many-keys': { MetricName: 'HsmKeysTokenOccupied', Threshold: 2500 },
  invented: { MetricName: 'HsmState' },
  'upside-down': { Statistic: 'Minimum', ComparisonOperator: 'LessThanThreshold' },
}

const putAlarms = async ({ ready: { endpoint } }: Instance): Promise<void> => {
  const credentials = { accessKeyId: 'test', secretAccessKey: 'test' }
  const cloudwatch = new CloudWatch({ endpoint, region: 'us-east-1', credentials })
  for (const [AlarmName, changes] of Object.entries(ALARMS)) {
    await cloudwatch.putMetricAlarm({
      AlarmName,
      Namespace: 'AWS/CloudHSM',
      MetricName: 'HsmUnhealthy',
      Statistic: 'Maximum',
      Period: 60,
      EvaluationPeriods: 2,
      Threshold: 1,
      ComparisonOperator: 'GreaterThanOrEqualToThreshold',
      ...changes,
    })
  }
}

/** The fault ends before the controller can detect the HSM's failure. */
const RIGHT = `name: alarms
duration: 2s
load: [{ name: signers, kind: sign-p256, rate: 5/s }]
timeline: [{ at: 0s, fault: kill-az, zone: zone-2, for: 1s }]
assertions:
  - alarmFires: { name: hsm-lost, within: 3m, clearsWithin: 3m }
  - alarmFires: { name: lost-for-long, within: 15m, clearsWithin: 10m }
  - alarmQuiet: { name: many-keys }
  - successRate: { atLeast: 100% }
`

const WRONG = `${RIGHT}  - alarmFires: { name: invented, within: 3m }
  - alarmFires: { name: upside-down, within: 3m }
  - alarmFires: { name: hsm-lots, within: 3m }
  - alarmFires: { name: lost-for-long, within: 5m }
  - alarmFires: { name: hsm-lost, within: 3m, clearsWithin: 30s }
  - alarmQuiet: {}
`

const passes = (t: ExecutionContext, { assertions }: Report): void =>
  void t.deepEqual(
    assertions.slice(0, 4).filter(({ holds }) => !holds),
    [],
  )

test.serial('a scenario reports which alarms fire and clear, and explains why defective alarms fail', async (t) => {
  const instance = await startInstance(t)
  await putAlarms(instance)
  const junit = instance.file('junit.xml')
  const { status, report, page } = await runScenario(t, instance, WRONG, '--move-time', '--junit', junit)
  t.is(status, 1)
  passes(t, report)
  const [invented, upsideDown, unknown, slow, stuck, noisy] = report.assertions
    .slice(4)
    .map(({ holds, found }) => (holds ? '' : found))
  t.regex(
    invented ?? '',
    /^it was INSUFFICIENT_DATA after 3 min\. AWS\/CloudHSM has no metric HsmState\. Did you mean HsmUnhealthy\?.* Its rule: Maximum of HsmState >= 1/,
  )
  t.regex(
    upsideDown ?? '',
    /^it was in ALARM before the fault\..*holds while all HSMs are healthy.*Its last reason: Threshold Crossed/,
  )
  t.is(unknown, 'there is no alarm hsm-lots. Did you mean hsm-lost?')
  t.regex(slow ?? '', /^it was OK after 5 min\. .*\. Its state did not change\.$/)
  t.regex(
    stuck ?? '',
    /^it fired after .*, but was still in ALARM 30 s after the healing\. .*\. Its state did not change\.$/,
  )
  t.regex(noisy ?? '', /^upside-down was in ALARM before any fault/)

  const timeline = report.events.filter(
    ({ kind, alarm }) => ['fault', 'heal'].includes(kind) || alarm?.name === 'hsm-lost',
  )
  t.deepEqual(timeline.map(({ kind, alarm }) => alarm?.state ?? kind).slice(-4), ['fault', 'ALARM', 'heal', 'OK'])
  t.true(report.calls.listed.every(({ at }) => at <= (report.events.at(-1)?.at ?? 0)))
  t.regex(page, /<title>hsm-lost in ALARM, /)
  t.regex(
    await readFile(junit, 'utf8'),
    /<failure message="[^"]*has no metric HsmState[^]*alarm: alarm hsm-lost is in ALARM/,
  )
})

test.serial(
  'a scenario run against the URL of an instance over NATS advances the clock only with permission',
  async (t) => {
    const instance = await startOverNats(t)
    if (instance === undefined) return
    await putAlarms(instance)
    await writeFile(instance.file('alarms.yaml'), RIGHT)
    const { HSMLAB_API_URL: HSMLAB_URL, HSMLAB_API_TOKEN } = instance.env
    const options = { cwd: instance.folder, env: { ...process.env, HSMLAB_URL, HSMLAB_API_TOKEN } }
    const chaosRun = (...args: ReadonlyArray<string>) =>
      run(NODE, [bin('hsmlab'), 'chaos', 'run', 'alarms.yaml', ...args], options)

    const refused = await chaosRun()
    t.is(refused.status, 2)
    t.regex(refused.text, /cannot be undone.*--move-time/)
    const allowed = await chaosRun('--move-time')
    t.is(allowed.status, 0, allowed.text)
    passes(t, JSON.parse(await readFile(instance.file('hsmlab-reports/alarms.json'), 'utf8')) as Report)
  },
)
