import * as E from 'fp-ts/lib/Either.js'
import { refuse } from '@hsmlab/pkcs11'
import { hardwareOf } from '../device/hardware.ts'
import type { Handler } from './handler.ts'
import { whenSettled } from './when-settled.ts'

const FIPS_STATES = {
  FIPS: '2 [FIPS mode with single factor authentication]',
  NON_FIPS: '0 [non-FIPS mode with single factor authentication]',
} as const

const NO_IDENTITY = refuse('CKR_DEVICE_ERROR', 'The HSM has no identity.')

export const hsmInfo: Handler<'hsmInfo'> = (core) => {
  const { identity } = core.log.state
  if (identity === undefined) return NO_IDENTITY
  return E.right({
    hsmId: identity.hsmId,
    serialNumber: identity.serialNumber,
    fipsState: FIPS_STATES[identity.mode],
    ...hardwareOf(identity.hsmType),
  })
}

/** The newest membership that the controller installed. */
export const membership: Handler<'membership'> = (core) =>
  whenSettled(core, () => {
    const installed = core.log.state.membership
    if (installed === undefined) return refuse('CKR_DEVICE_ERROR', 'The HSM knows no membership.')
    const { document, signature } = installed
    return E.right({ document, signature })
  })
