import test from 'ava'
import type { HsmId } from '@hsmlab/domain'
import { latencyBin } from '@hsmlab/operator-api'
import { proxyMetrics } from '../src/operator-api/proxy-metrics.ts'

test('latencies by operation become a histogram in seconds whose buckets add up', (t) => {
  const latencies = Array.from({ length: latencyBin(9) + 1 }, () => 0)
  latencies[latencyBin(0.1)] = 3
  latencies[latencyBin(9)] = 1
  const operation = { hsmId: 'hsm-aaaaaaaaaaa' as HsmId, operation: 'sign', failed: 2, millis: 9.5, latencies } as const
  const [histogram, failed] = proxyMetrics([operation], [])
  const upTo = (le: string) =>
    histogram?.samples.find(({ part, labels }) => part === 'bucket' && labels['le'] === le)?.value
  t.deepEqual([upTo('0.0000625'), upTo('0.000125'), upTo('0.008'), upTo('0.016'), upTo('+Inf')], [0, 3, 3, 4, 4])
  t.deepEqual(
    histogram?.samples.slice(-2).map(({ part, value }) => [part, value]),
    [
      ['sum', 0.0095],
      ['count', 4],
    ],
  )
  t.deepEqual(failed?.samples, [{ labels: { hsm_id: 'hsm-aaaaaaaaaaa', operation: 'sign' }, value: 2 }])
})
