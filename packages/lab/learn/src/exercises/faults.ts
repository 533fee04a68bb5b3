import type { Fault } from '@hsmlab/operator-api'

/** Whether the faults power off all of these zones. */
export const areKilled = (faults: ReadonlyArray<Fault>, ...zones: ReadonlyArray<string>): boolean =>
  zones.every((zone) => faults.some((fault) => fault.fault === 'kill-az' && fault.zone === zone))
