import * as E from 'fp-ts/lib/Either.js'
import type { HsmId } from '@hsmlab/domain'
import type { CallResult, ControllerHandle, HsmReplacement } from '@hsmlab/operator-api'
import { type Clock, sleep } from '@hsmlab/ports'
import type { InjectionResult } from './injection.ts'

/** The controller waits 30 seconds for an old HSM that does not answer. Other faults can block a replacement until they are healed. */
const REPLACEMENT_MILLIS_MAX = 45_000
const POLL_MILLIS = 20

export const describeReplacement = (hsmId: HsmId, { successor, stage }: HsmReplacement): InjectionResult => {
  const named = `${successor.hsmId} at ${successor.eniIp}`
  const text =
    stage === 'complete'
      ? `${hsmId} was replaced by ${named}.`
      : `${hsmId} is being replaced by ${named}. hsmlab status shows the progress.`
  return { hsmIds: [hsmId, successor.hsmId], text }
}

/** Resolves when the replacement is complete or deliberately delayed, or after `REPLACEMENT_MILLIS_MAX`. */
export const untilReplaced = async (
  clock: Clock,
  controller: Pick<ControllerHandle, 'hsmReplacement'>,
  hsmId: HsmId,
  isClosed: () => boolean,
): CallResult<InjectionResult> => {
  const end = clock.monotonicMillis() + REPLACEMENT_MILLIS_MAX
  for (;;) {
    const replacement = await controller.hsmReplacement({ hsmId })
    if (E.isLeft(replacement)) return replacement
    if (replacement.right.stage !== 'running' || clock.monotonicMillis() >= end || isClosed()) {
      return E.right(describeReplacement(hsmId, replacement.right))
    }
    await sleep(clock, POLL_MILLIS)
  }
}
