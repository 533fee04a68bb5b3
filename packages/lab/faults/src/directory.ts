import { type FaultTarget, type HsmAddress, isServiceName } from '@hsmlab/operator-api'
import type { Subject } from '@hsmlab/ports'
import { KMS_PROXY_ID_PREFIX } from '@hsmlab/protocol'

/** One end of a link, as all the places that it belongs to, such as an HSM and its zone. */
export type End = ReadonlyArray<FaultTarget>

const NOWHERE: End = []

/**
 * Finds the end that serves a subject. Subjects name HSMs and hsm-nodes (`rack`), and `hsms` maps addresses to HSMs. Unknown subjects and
 * the feed belong to no place, so only faults between a place and everything else affect them.
 */
export const directoryOf = (hsms: ReadonlyArray<HsmAddress>): ((at: Subject) => End) => {
  const byAddress = new Map<string, End>(
    hsms.map(({ hsmId, availabilityZone, eniIp }) => [`eni.${eniIp}.hello`, [availabilityZone, hsmId]]),
  )
  return (at) => {
    const [kind, zone, id = ''] = at.split('.')
    switch (kind) {
      case 'hsm':
        return [zone as FaultTarget, id as FaultTarget]
      case 'eni':
        return byAddress.get(at) ?? NOWHERE
      case 'rack':
        return [zone as FaultTarget]
      case 'proxy':
        return [id.startsWith(KMS_PROXY_ID_PREFIX) ? 'region' : 'proxy']
      default:
        return isServiceName(kind) ? [kind] : NOWHERE
    }
  }
}
