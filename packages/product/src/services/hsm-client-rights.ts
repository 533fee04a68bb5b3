import { subjects } from '@hsmlab/protocol'
import { ANY, anyHsm } from './any-subject.ts'
import type { Service } from './service.ts'

/** What a service may do on the bus that uses HSMs as a client. */
export const HSM_CLIENT_RIGHTS: Service['rights'] = {
  receives: [subjects.proxyFrames(ANY, ANY)],
  sends: [
    subjects.memberships,
    subjects.reach,
    subjects.hello(anyHsm),
    subjects.helloAt('*.*.*.*'),
    subjects.handshake(anyHsm),
    subjects.hsmFrames(anyHsm),
  ],
}
