import type * as E from 'fp-ts/lib/Either.js'
import { refuse, type Rejection } from '@hsmlab/pkcs11'
import { LOG_STOPPED } from './crypto-refusal.ts'
import type { HsmCore } from '../device/hsm-core.ts'

const STOPPED = refuse('CKR_DEVICE_ERROR', LOG_STOPPED)

/** Reads the state now, and returns the result once that state is durable. */
export const whenSettled = async <A>(
  core: HsmCore,
  read: () => E.Either<Rejection, A>,
): Promise<E.Either<Rejection, A>> => {
  const answer = read()
  const settled = core.log.settled()
  return settled === undefined || (await settled) ? answer : STOPPED
}
