import type { ProgramName } from '../cluster/programs.ts'
import type { Rng } from '../random/rng.ts'
import { stepList } from './step-list.ts'
import type { Operation, Step } from './steps.ts'

/** Share of histories with certificates, and the number of certificates in them. */
const STORED = 0.35
const CERTIFICATES = [1, 4] as const
/** The most operations per certificate. Most of them happen soon after it is stored. */
const USES_MAX = 5
const SOON_MILLIS = 600
const DELETED = 0.4

export type CertificatePlanOptions = Readonly<{
  durationMillis: number
  programs: readonly [ProgramName, ...ReadonlyArray<ProgramName>]
  /** The id of the first step. Later steps get consecutive ids. */
  firstId: number
}>

/** Draws the operations with certificates. */
export const planCertificates = (
  rng: Rng,
  { durationMillis, programs, firstId }: CertificatePlanOptions,
): ReadonlyArray<Step> => {
  if (!rng.happens(STORED)) return []
  const list = stepList(firstId, durationMillis)
  const add = (at: number, operation: Operation): number => list.work(at, rng.pick(programs), operation)
  const count = Math.round(rng.between(CERTIFICATES[0], CERTIFICATES[1]))
  for (let i = 0; i < count; i += 1) {
    const storedAt = rng.between(0, durationMillis * 0.9)
    const key = add(storedAt, { type: 'make-certificate' })
    const later = (): number => storedAt + rng.between(10, rng.happens(0.5) ? SOON_MILLIS : durationMillis)
    const uses = rng.below(USES_MAX + 1)
    for (let use = 0; use < uses; use += 1) add(later(), { type: rng.happens(0.7) ? 'label' : 'get', key })
    if (rng.happens(DELETED)) {
      const deletedAt = later()
      add(deletedAt, { type: 'delete', key })
      add(deletedAt + rng.between(5, SOON_MILLIS), { type: 'get', key })
    }
  }
  return list.steps
}
