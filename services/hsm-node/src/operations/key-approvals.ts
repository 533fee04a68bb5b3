import * as E from 'fp-ts/lib/Either.js'
import { type Approval, keyClearance, type KeyService } from '@hsmlab/domain/hsm'
import type { KeyHandle } from '@hsmlab/domain'
import type { Rejection } from '@hsmlab/pkcs11'
import type { HsmCore } from '../device/hsm-core.ts'
import { approvedCaller, spend } from './quorum-tokens.ts'
import type { Session } from '../channel/session-table.ts'

/** The approvals that an operation on these keys uses up; `Left`: an approval is missing. */
export const keyApprovals = (
  core: HsmCore,
  session: Session,
  service: KeyService,
  handles: ReadonlyArray<number>,
): E.Either<Rejection, ReadonlyArray<Approval>> => {
  const uses: Approval[] = []
  for (const handle of handles) {
    const key = core.openKeys.find(session, handle)
    if (E.isLeft(key)) return key
    const cleared = keyClearance(key.right.fixed, approvedCaller(core, session), service, handle as KeyHandle)
    if (E.isLeft(cleared)) return cleared
    if (cleared.right !== undefined) uses.push(cleared.right)
  }
  return E.right(uses)
}

export const spendAll = (session: Session, uses: ReadonlyArray<Approval>): void => {
  for (const approval of uses) spend(session, approval)
}
