import * as E from 'fp-ts/lib/Either.js'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { KeyHandle } from '../identifiers.ts'
import type { FixedAttributes } from '../key/attributes.ts'
import type { AdminService, KeyService } from '../quorum/quorum-service.ts'
import type { Approval, Caller } from './messages.ts'
import { type HsmState, quorumPolicyOf } from './state.ts'

/** The approval that a command consumes, if it needs one. `Left` if the caller lacks a required approval. */
export type Clearance = E.Either<Rejection, Approval | undefined>

const approvalHint = (what: string): string =>
  `Other users must approve ${what}. A token lasts for one login, so use: cloudhsm-cli interactive. There, run quorum token-sign generate, let them sign, and give --approval FILE.`

/** The exact text from "User management with quorum authentication enabled". */
export const APPROVAL_REQUIRED = rejection(
  'CKR_FUNCTION_FAILED',
  'Quorum approval is required for this operation',
  approvalHint('the operation'),
)
/** The exact text from "Key management and usage with quorum authentication enabled". */
const QUORUM_FAILED = rejection('CKR_FUNCTION_FAILED', 'Quorum Failed', approvalHint('this use of the key'))

const NONE_NEEDED: Clearance = E.right(undefined)

const clearance = ({ approvals = [] }: Caller, wanted: Approval, refusal: Rejection): Clearance =>
  approvals.some(({ service, key }) => service === wanted.service && key === wanted.key)
    ? E.right(wanted)
    : E.left(refusal)

export const adminClearance = (state: HsmState, caller: Caller, service: AdminService): Clearance =>
  quorumPolicyOf(state).values[service] < 2 ? NONE_NEEDED : clearance(caller, { service, key: 0 }, APPROVAL_REQUIRED)

export const keyClearance = (
  { quorum }: Pick<FixedAttributes, 'quorum'>,
  caller: Caller,
  service: KeyService,
  key: KeyHandle,
): Clearance => (quorum === undefined ? NONE_NEEDED : clearance(caller, { service, key }, QUORUM_FAILED))
