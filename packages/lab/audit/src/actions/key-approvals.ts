import { isKeyService } from '@hsmlab/domain/hsm'
import type { HsmKey } from '../keys/hsm-key.ts'
import { type HsmUserActions, hsmUserActions } from './hsm-user-actions.ts'

const UNRECORDED =
  'Some quorum approvals were recorded without their key and their approvers. They are listed only by: hsmlab audit user'

/** Collects the quorum approvals for all keys. `blindSpots` has a note if older approvals may concern one of `keys`. */
export const keyApprovals = (): HsmUserActions &
  Readonly<{ blindSpots: (keys: ReadonlyArray<HsmKey>) => ReadonlyArray<string> }> => {
  const { watch, actions } = hsmUserActions()
  return {
    actions,
    watch: (hsmId, fact, ref) => {
      const { event } = fact
      if (event.type === 'HsmProvisioned' || (event.type === 'QuorumTokenApproved' && isKeyService(event.service)))
        watch(hsmId, fact, ref)
    },
    blindSpots: (keys) => {
      const last = actions().findLast(({ key }) => key === '')?.atMicros ?? 0
      return keys.some(({ record, made }) => record?.fixed.quorum !== undefined && (made?.atMicros ?? 0) < last)
        ? [UNRECORDED]
        : []
    },
  }
}
