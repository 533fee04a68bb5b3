import type { ProgramName } from '../cluster/programs.ts'
import type { Rng } from '../random/rng.ts'
import { STEADY_AES, type Operation, type WorkStep } from './steps.ts'

/** Share of histories that change attributes and shares, and the number of changes. They use few keys, so that changes collide. */
const CHANGED = 0.6
const CHANGES = [3, 14] as const
const KEYS_MAX = 2
/** Share of changes that closely follow another change, and the longest delay between the two. */
const HASTY = 0.5
const HASTE_MILLIS = 40
const LABELS = 0.5

/** Draws changes of the keys that `work` creates. */
export const planChanges = (
  rng: Rng,
  work: ReadonlyArray<WorkStep>,
  durationMillis: number,
): ReadonlyArray<Omit<WorkStep, 'id'>> => {
  if (!rng.happens(CHANGED)) return []
  const created = work.filter(({ operation }) => operation.type === 'make-aes')
  const keys = Array.from({ length: 1 + rng.below(KEYS_MAX) }, () => created[rng.below(created.length)])
  let last = 0
  return Array.from({ length: Math.round(rng.between(CHANGES[0], CHANGES[1])) }, () => {
    const maker = rng.happens(0.2) ? undefined : keys[rng.below(keys.length)]
    const key = maker?.id ?? STEADY_AES
    const madeAt = maker?.at ?? 0
    const at = rng.happens(HASTY) ? last + rng.between(0, HASTE_MILLIS) : rng.between(madeAt, durationMillis)
    last = Math.max(madeAt, at)
    const program: ProgramName = rng.pick(['app-1', 'app-2'])
    const operation: Operation = rng.happens(LABELS)
      ? { type: 'label', key }
      : { type: 'share', key, shared: rng.happens(0.5) }
    return { kind: 'work', at: Math.round(Math.min(last, durationMillis)), program, operation }
  })
}
