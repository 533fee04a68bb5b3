import * as E from 'fp-ts/lib/Either.js'
import type { CallRecord } from '@hsmlab/aws-front'
import type { MetricSource } from '@hsmlab/ports'

type LabelledCount = { readonly labels: Readonly<Record<string, string>>; value: number }

/** Counts the calls of the AWS endpoint by service, operation and error. */
export const awsCallMetrics = (): Readonly<{ count: (call: CallRecord) => void; metrics: MetricSource }> => {
  const counted = new Map<string, LabelledCount>()
  return {
    count: ({ service, operation = '', outcome }) => {
      const labels = {
        service: service.model.serviceId,
        operation,
        error: E.isLeft(outcome) ? outcome.left.code : '',
      }
      const key = Object.values(labels).join(' ')
      const known = counted.get(key)
      if (known === undefined) counted.set(key, { labels, value: 1 })
      else known.value += 1
    },
    metrics: () => [
      {
        name: 'hsmlab_aws_requests_total',
        help: 'Calls of AWS services. The label error is empty for those that succeeded.',
        type: 'counter',
        samples: [...counted.values()].map(({ labels, value }) => ({ labels, value })),
      },
    ],
  }
}
