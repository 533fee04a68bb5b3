import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import { type Cluster, proxyNamed } from '../cluster/cluster.ts'
import { perform } from './perform.ts'
import { type CreatedKey, newJournal } from './record.ts'
import { STEADY_AES, STEADY_PAIR } from './steps.ts'

const STEPS = [
  { kind: 'work', id: STEADY_AES, at: 0, program: 'app-1', operation: { type: 'make-aes' } },
  { kind: 'work', id: STEADY_PAIR, at: 0, program: 'app-1', operation: { type: 'make-pair' } },
] as const

/** Creates keys on all HSMs before the faults begin. */
export const makeSteadyKeys = async (cluster: Cluster): Promise<ReadonlyMap<number, CreatedKey>> => {
  const application = proxyNamed(cluster, 'proxy')?.application('app-1')
  invariant(application !== undefined, 'the proxy runs')
  const journal = newJournal()
  for (const step of STEPS) {
    const created = await perform({ application, cluster, step, journal, now: () => 0 })
    invariant(E.isRight(created), 'keys are made before the faults begin')
  }
  return journal.keys
}
