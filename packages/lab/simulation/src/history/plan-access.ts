import type { ProgramName } from '../cluster/programs.ts'
import type { Rng } from '../random/rng.ts'
import { stepList } from './step-list.ts'
import { type Operation, PROBE_CALLS, STEADY_AES, type Step } from './steps.ts'

/** Share of histories that test access to keys, the most keys in them, and the number of changes of each key. */
const TESTED = 0.6
const KEYS_MAX = 2
const CHANGES = [2, 6] as const
/** Share of changes that concern the export of the key. The others share and unshare it in turn. */
const EXPORTS = 0.3
/** The delay of the attempt that shows the effect of a change. */
const EFFECT_MILLIS = [15, 250] as const
const FORBIDDEN_PER_KEY = 3

export type AccessPlanOptions = Readonly<{
  durationMillis: number
  /** The programs of the user who owns the keys. */
  owners: readonly [ProgramName, ...ReadonlyArray<ProgramName>]
  firstId: number
}>

/** Draws an operation that a user may not execute with another user's key, even if the key is shared. */
const forbiddenAttempt = (rng: Rng, key: number): readonly [ProgramName, Operation] =>
  rng.pick<readonly [ProgramName, Operation]>([
    ['friend', { type: 'delete', key }],
    ['friend', { type: 'label', key }],
    ['friend', { type: 'share', key, shared: true }],
    ['friend', { type: 'wrap', key, under: key }],
    ['admin', { type: 'crypt', key }],
    ['admin', { type: 'delete', key }],
    ['admin', { type: 'share', key, shared: true }],
  ])

/** Draws keys whose owner grants and revokes access. An attempt to use that access follows each change. */
export const planAccess = (rng: Rng, { durationMillis, owners, firstId }: AccessPlanOptions): ReadonlyArray<Step> => {
  if (!rng.happens(TESTED)) return []
  const { steps, work } = stepList(firstId, durationMillis)
  for (let keys = 1 + rng.below(KEYS_MAX); keys > 0; keys -= 1) {
    const createdAt = rng.between(0, durationMillis * 0.3)
    let shared = rng.happens(0.5)
    const key = work(createdAt, rng.pick(owners), { type: 'make-aes', isShared: shared })
    const later = (): number => rng.between(createdAt + EFFECT_MILLIS[0], durationMillis)
    const times = Array.from({ length: Math.round(rng.between(...CHANGES)) }, later).sort((a, b) => a - b)
    for (const at of times) {
      const effectAt = at + rng.between(...EFFECT_MILLIS)
      if (rng.happens(EXPORTS)) {
        work(at, rng.pick(owners), { type: 'set-extractable', key, extractable: rng.happens(0.5) })
        work(effectAt, rng.pick(owners), { type: 'wrap', key, under: STEADY_AES })
      } else {
        shared = !shared
        work(at, rng.pick(owners), { type: 'share', key, shared })
        work(effectAt, 'friend', { type: 'probe-share', target: key, call: rng.pick(PROBE_CALLS) })
      }
    }
    for (let i = 0; i < FORBIDDEN_PER_KEY; i += 1) {
      const [program, attempt] = forbiddenAttempt(rng, key)
      work(later(), program, { type: 'forbidden', attempt })
    }
  }
  return steps
}
