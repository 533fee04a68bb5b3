import * as E from 'fp-ts/lib/Either.js'
import { nextStamp } from '@hsmlab/domain/hsm'
import type { Stamp } from '@hsmlab/domain'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { HsmCore } from '../device/hsm-core.ts'

/** The stamp of a change made now. It is higher than `seen`, the highest stamp that the client knows. */
export const stampNow = (core: HsmCore, seen?: Stamp): E.Either<Rejection, Stamp> => {
  const { identity, lastStamp } = core.log.state
  if (identity === undefined) return E.left(rejection('CKR_DEVICE_ERROR', 'The HSM has no identity.'))
  const stamp = nextStamp(lastStamp, core.clock.wallMicros(), identity.hsmId, seen)
  return E.isRight(stamp)
    ? stamp
    : E.left(rejection('CKR_FUNCTION_FAILED', 'The clocks of the HSMs are too far apart to order the change.'))
}
