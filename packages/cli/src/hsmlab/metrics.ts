import * as E from 'fp-ts/lib/Either.js'
import { type InstanceAddress, withControl } from '@hsmlab/adapter-node/local'
import { metricsText } from '@hsmlab/operator-api'
import { type Outcome, exactResult } from './outcome.ts'

/** Implements `hsmlab metrics`: prints the metrics of all services in Prometheus's text format. */
export const showMetrics = (instance: InstanceAddress): Promise<Outcome> =>
  withControl(instance, async (control): Promise<Outcome> => {
    const answer = await control.call('metrics', {})
    return E.isLeft(answer) ? answer : E.right(exactResult(answer.right, metricsText(answer.right.metrics).trimEnd()))
  })
