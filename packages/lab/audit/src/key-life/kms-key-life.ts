import * as E from 'fp-ts/lib/Either.js'
import { KMS, kmsKeyNamed, kmsStepOf } from '@hsmlab/aws-kms'
import type { AsyncResult } from '@hsmlab/operator-api'
import { type Reference, referenceTo } from '../keys/reference.ts'
import type { Logs } from '../logs/log-source.ts'

/** `atMicros`: microseconds of the Region's time. `position`: the record in KMS's log. */
export type KmsKeyStep = Readonly<{
  atMicros: number
  position: number
  reference: Reference
  what: string
  detail: string
}>
/** `arn` is missing if KMS never had such a key. */
export type KmsKeyLife = Readonly<{ arn?: string; steps: ReadonlyArray<KmsKeyStep> }>

/** All events of one KMS key. `name` is its ARN, its id or an alias. */
export const kmsKeyLifeIn = async (logs: Logs, name: string): AsyncResult<KmsKeyLife> => {
  const source = logs.sources.find(({ log }) => log === 'kms')
  if (source === undefined) return E.right({ steps: [] })
  let state = KMS.empty()
  const named = await source.read(undefined, (_position, payload) => {
    const fact = KMS.facts.decode(payload)
    if (E.isRight(fact)) state = KMS.evolve(state, fact.right)
    return E.isRight(fact)
  })
  if (E.isLeft(named)) return named
  const arn = kmsKeyNamed(state, name)
  if (arn === undefined) return E.right({ steps: [] })
  const steps: KmsKeyStep[] = []
  const read = await source.read(undefined, (position, payload) => {
    const fact = KMS.facts.decode(payload)
    if (E.isLeft(fact)) return false
    const step = kmsStepOf(fact.right, arn)
    if (step !== undefined)
      steps.push({ atMicros: fact.right.at, position, reference: referenceTo(KMS.name, position), ...step })
    return true
  })
  return E.isLeft(read) ? read : E.right({ ...(steps.length > 0 && { arn }), steps })
}
