import type { Fault, HsmStatus } from '@hsmlab/protocol/local'

export type Target = Pick<HsmStatus, 'hsmId' | 'availabilityZone'>
type Entry = Readonly<{ text: string; fault: (target: Target) => Fault }>

/** What can be done to an HSM from here. The command line has more. */
export const BREAKS: ReadonlyArray<Entry> = [
  { text: 'Kill', fault: ({ hsmId }) => ({ fault: 'kill-hsm', hsm: hsmId }) },
  { text: 'Pause', fault: ({ hsmId }) => ({ fault: 'pause-hsm', hsm: hsmId }) },
  { text: 'Kill the zone', fault: ({ availabilityZone: zone }) => ({ fault: 'kill-az', zone }) },
  { text: 'Cut off the zone', fault: ({ availabilityZone }) => ({ fault: 'cut', places: [availabilityZone] }) },
  {
    text: 'Slow down the way',
    fault: ({ availabilityZone }) => ({ fault: 'latency', places: [availabilityZone], millis: 40 }),
  },
  { text: 'Fill the disk', fault: ({ hsmId }) => ({ fault: 'disk-full', place: hsmId }) },
  { text: 'Slow down the processor', fault: ({ hsmId }) => ({ fault: 'slow-hsm', place: hsmId, millis: 50 }) },
  { text: 'Tamper', fault: ({ hsmId }) => ({ fault: 'tamper', hsm: hsmId }) },
]
