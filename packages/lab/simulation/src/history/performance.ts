import * as E from 'fp-ts/lib/Either.js'
import type { Application } from '@hsmlab/client'
import type { Rejection } from '@hsmlab/pkcs11'
import type { Cluster } from '../cluster/cluster.ts'
import type { Journal } from './record.ts'
import type { WorkStep } from './steps.ts'

export type Result = E.Either<Rejection | 'nothing to do', undefined>

export const DONE: Result = E.right(undefined)
export const NOTHING_TO_DO: Result = E.left('nothing to do')
export const nothingOf = E.map((): undefined => undefined)

/** Everything that the execution of one step needs. */
export type Performance = Readonly<{
  /** The program that executes the step. */
  application: Application
  cluster: Cluster
  step: WorkStep
  /** Records the results. */
  journal: Journal
  /** Milliseconds since the cluster was ready. */
  now: () => number
}>

export type Performer = (performance: Performance) => Promise<Result>
