import * as E from 'fp-ts/lib/Either.js'
import { canonicalHsmStateParts } from '@hsmlab/domain/hsm'
import { type Hsm, refusal } from '../device/hsm.ts'
import type { HsmLog } from './hsm-log.ts'

/** The live state of an HSM, for comparisons with a replay of its log. */
export const stateReaders = (log: HsmLog): Pick<Hsm, 'canonicalState' | 'canonicalStateParts'> => {
  const canonicalStateParts: Hsm['canonicalStateParts'] = async () => {
    // A busy HSM always has pending writes, so this waits only for the records that the captured state includes.
    const live = { revision: log.revision(), parts: canonicalHsmStateParts(log.state) }
    return (await log.settled()) === false ? refusal('damaged', 'The HSM could not write its log.') : E.right(live)
  }
  return {
    canonicalStateParts,
    canonicalState: async () => {
      const live = await canonicalStateParts()
      return E.isLeft(live) ? live : E.right({ revision: live.right.revision, state: [...live.right.parts].join('') })
    },
  }
}
