import * as E from 'fp-ts/lib/Either.js'
import type { CryptoResult } from '@hsmlab/crypto'
import type { KeyHandle } from '@hsmlab/domain'
import { keyClearance, mayUse } from '@hsmlab/domain/hsm'
import { refuse } from '@hsmlab/pkcs11'
import type { CryptoRequest } from '@hsmlab/protocol'
import { LOG_STOPPED } from './crypto-refusal.ts'
import type { HsmCore } from '../device/hsm-core.ts'
import { useRefusal } from '../keys/key-use-checks.ts'
import type { UsableKey } from '../keys/open-keys.ts'
import { approvedCaller, spend } from './quorum-tokens.ts'
import type { Handler } from './handler.ts'
import type { Answer } from './reply.ts'
import { timeWork } from '../channel/request-times.ts'
import type { Session } from '../channel/session-table.ts'
import { goneSince } from './still-there.ts'

/** The maximum number of random bytes in one reply. */
const RANDOM_BYTES_MAX = 65_536

type CryptoFunction = 'sign' | 'verify' | 'encrypt' | 'decrypt'

const compute = (
  core: HsmCore,
  { open }: UsableKey,
  fn: CryptoFunction,
  { mechanism, input, signature }: CryptoRequest,
): CryptoResult | Promise<CryptoResult> => {
  switch (fn) {
    case 'sign':
      return core.engine.sign(open, mechanism, input)
    case 'verify':
      return core.engine.verify(open, mechanism, input, signature)
    case 'encrypt':
      return core.engine.encrypt(open, mechanism, input)
    case 'decrypt':
      return core.engine.decrypt(open, mechanism, input)
  }
}

/** Why this session may not use the key for this function, or `undefined` if it may. */
const refusal = (core: HsmCore, session: Session, key: UsableKey, fn: CryptoFunction, request: CryptoRequest) => {
  const refused = useRefusal(core, key, request.mechanism, fn, mayUse(key, session.user, fn))
  if (refused !== undefined) return E.left(refused)
  if (!asksForApproval(key, fn)) return undefined
  const cleared = keyClearance(key.fixed, approvedCaller(core, session), 'key-usage', request.handle as KeyHandle)
  return E.isLeft(cleared) ? cleared : undefined
}

const asksForApproval = ({ fixed }: UsableKey, fn: CryptoFunction): boolean =>
  fn === 'sign' && fixed.quorum !== undefined

/** Builds the reply, and consumes the quorum approval, if any. */
const buildReply = (
  session: Session,
  key: UsableKey,
  fn: CryptoFunction,
  { handle }: CryptoRequest,
  result: CryptoResult,
): Answer => {
  if (asksForApproval(key, fn) && E.isRight(result)) spend(session, { service: 'key-usage', key: handle })
  return result
}

/**
 * Handles a single-part operation. It does not touch the log, and does not unseal a key that is already cached. An asynchronous result is
 * checked again before it is returned, because the key may have been deleted or the session closed meanwhile.
 */
const operation =
  (fn: CryptoFunction) =>
  (core: HsmCore, session: Session, request: CryptoRequest): Answer | Promise<Answer> => {
    const key = core.openKeys.find(session, request.handle)
    if (E.isLeft(key)) return key
    const refused = refusal(core, session, key.right, fn, request)
    if (refused !== undefined) return refused
    const { times } = core.atWork
    const result =
      times === undefined
        ? compute(core, key.right, fn, request)
        : timeWork(core.clock, times, () => compute(core, key.right, fn, request))
    const settled = core.log.settled()
    if (settled === undefined && !(result instanceof Promise))
      return buildReply(session, key.right, fn, request, result)
    return recheckAndReply(core, session, session.user, request, fn, result, settled)
  }

const recheckAndReply = async (
  core: HsmCore,
  session: Session,
  user: Session['user'],
  request: CryptoRequest,
  fn: CryptoFunction,
  result: CryptoResult | Promise<CryptoResult>,
  settled: Promise<boolean> | undefined,
): Promise<Answer> => {
  const computed = await result
  if (settled !== undefined && !(await settled)) return refuse('CKR_DEVICE_ERROR', LOG_STOPPED)
  const gone = goneSince(core, session, user)
  if (gone !== undefined) return gone
  const key = core.openKeys.find(session, request.handle)
  if (E.isLeft(key)) return key
  return refusal(core, session, key.right, fn, request) ?? buildReply(session, key.right, fn, request, computed)
}

export const sign = operation('sign')
export const verify = operation('verify')
export const encrypt = operation('encrypt')
export const decrypt = operation('decrypt')

export const random: Handler<'random'> = (core, _session, count) =>
  count > RANDOM_BYTES_MAX
    ? refuse('CKR_DATA_LEN_RANGE', `One request gets at most ${RANDOM_BYTES_MAX} random bytes.`)
    : E.right(core.random.bytes(count))
