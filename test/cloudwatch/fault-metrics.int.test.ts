import test from 'ava'
import { shareInstance } from '../support/shared-instance.ts'
import { checkMetrics, faultCases } from './fault-metrics.ts'

/** One case for each way in which the controller learns of a failure. `fault-metrics.long.ts` runs all, also over NATS. */
const COMMANDS = new Set(['pause-hsm HSM', 'cut HSM', 'self-test-failure HSM', 'tamper HSM', 'replace-hsm HSM'])

const instance = shareInstance(test)

for (const each of faultCases().filter(({ command }) => COMMANDS.has(command)))
  test.serial(`the metrics under ${each.command} show the HSM as ${each.effect}`, async (t) =>
    checkMetrics(t, await instance(), each),
  )
