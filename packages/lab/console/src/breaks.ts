import type { Fault, HsmStatus } from '@hsmlab/operator-api'

export type Target = Pick<HsmStatus, 'hsmId' | 'availabilityZone'>
/** The `effect` text must be true for every duration that the menu offers. */
type Entry = Readonly<{ text: string; effect: string; fault: (target: Target) => Fault }>

/** The faults that the console can inject into an HSM. The command line offers more. */
export const BREAKS: ReadonlyArray<Entry> = [
  { text: 'Kill the HSM', effect: 'It loses its power', fault: ({ hsmId }) => ({ fault: 'kill-hsm', hsm: hsmId }) },
  {
    text: 'Pause the HSM',
    effect: 'It freezes, and keeps its state',
    fault: ({ hsmId }) => ({ fault: 'pause-hsm', hsm: hsmId }),
  },
  {
    text: 'Kill the zone',
    effect: 'All its HSMs lose their power',
    fault: ({ availabilityZone: zone }) => ({ fault: 'kill-az', zone }),
  },
  {
    text: 'Cut off the zone',
    effect: 'No message gets in or out',
    fault: ({ availabilityZone }) => ({ fault: 'cut', places: [availabilityZone] }),
  },
  {
    text: 'Slow down the network',
    effect: '40 ms more to and from the zone',
    fault: ({ availabilityZone }) => ({ fault: 'latency', places: [availabilityZone], millis: 40 }),
  },
  {
    text: 'Slow down the processor',
    effect: 'Each operation takes 50 ms',
    fault: ({ hsmId }) => ({ fault: 'slow-hsm', place: hsmId, millis: 50 }),
  },
  { text: 'Fill the disk', effect: 'Every write fails', fault: ({ hsmId }) => ({ fault: 'disk-full', place: hsmId }) },
  {
    text: 'Tamper',
    effect: 'It destroys its keys for good',
    fault: ({ hsmId }) => ({ fault: 'tamper', hsm: hsmId }),
  },
]
