import { subjects } from '@hsmlab/protocol'
import { ANY, anyHsm } from './any-subject.ts'
import type { Service } from './service.ts'

/** The bus permissions of a service that is a client of HSMs. */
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
