import test from 'ava'
import { shareOverNats } from '../support/nats.ts'
import { sharedOwner, shareInstance } from '../support/shared-instance.ts'
import { checkMetrics, faultCases } from './fault-metrics.ts'

const [inOneProcess, overNats] = [shareInstance(test), shareOverNats(sharedOwner(test))]

for (const each of faultCases())
  test.serial(`the metrics under ${each.command} show the HSM as ${each.effect}, in both modes`, async (t) => {
    const instances = [await inOneProcess(), await overNats(t)].filter((instance) => instance !== undefined)
    await Promise.all(instances.map((instance) => checkMetrics(t, instance, each)))
  })
