import * as E from 'fp-ts/lib/Either.js'
import { type Input, openAccess } from '@hsmlab/aws-front'
import { openService } from '@hsmlab/aws-kit'
import { RSA_FIXTURES } from '@hsmlab/crypto/noble'
import { quickEngine } from '@hsmlab/crypto/testing'
import { LENIENT, STRICT } from '@hsmlab/ports'
import { memoryDisk, memoryLogger, seededRandom } from '@hsmlab/ports/memory'
import { KMS } from '../../src/definition.ts'
import type { KmsEnv } from '../../src/open-kms.ts'
import type { CallAws } from '../../src/stores/customer-cluster.ts'

export const OWNER = '111122223333'

const unused = (): never => {
  throw new Error('these tests use no key store')
}

/** KMS on an in-memory disk. Its clock is frozen, and `pass` advances it by microseconds. */
export const memoryKms = async (
  strict = false,
  readyMade: () => Promise<'unreachable' | undefined> = unused,
  callAws: CallAws = unused,
  observers: Pick<KmsEnv, 'strictness' | 'quotaMeter'> = {},
) => {
  let micros = 1_800_000_000_000_000
  const random = seededRandom('costs')
  const clock = { wallMicros: () => micros, monotonicMillis: () => 0, after: () => () => undefined }
  const env = {
    clock,
    random,
    logger: memoryLogger(),
    engine: quickEngine({ random, rsaKeys: RSA_FIXTURES }),
    rootKey: new Uint8Array(32),
    now: clock.wallMicros,
    strictness: strict ? STRICT : LENIENT,
    ...observers,
  }
  const stores = {
    callAws,
    openClient: unused,
    isIssuedBy: unused,
    readyMadeAdmin: { username: 'admin', password: 'password1' },
    readyMade,
  }
  const opened = await openService(KMS, { ...env, ...stores }, { disk: memoryDisk(), create: true })
  if (E.isLeft(opened)) throw new Error(opened.left._tag)
  const { services, close, due } = opened.right
  /** Authorizes and runs an operation as the front does. `meanwhile` runs between the two steps. */
  const ask = async (
    operation: string,
    input: Input,
    account = OWNER,
    meanwhile?: () => Promise<unknown>,
    region = 'us-east-1',
  ): Promise<Input> => {
    const head = { method: 'POST', path: '/', headers: {} }
    const holder = openAccess.holderOf({ accessKeyId: account, region, sessionToken: undefined }, head)
    if (E.isLeft(holder)) throw new Error(holder.left.message)
    const call = { caller: holder.right.caller, requestId: 'test', cause: () => undefined }
    const row = services[0]?.rows[operation]
    const asks = (await row?.asks?.(input, call)) ?? []
    if ('code' in asks || asks.some((one) => call.caller.refusalOf(one) !== undefined))
      throw new Error(`${operation} is refused${'code' in asks ? `: ${asks.code}` : ''}`)
    await meanwhile?.()
    const answer = await row?.run(input, { ...call, allowed: asks })
    if (answer === undefined) throw new Error(`there is no ${operation}`)
    if (E.isLeft(answer)) throw new Error(`${answer.left.code}: ${answer.left.message}`)
    return answer.right
  }
  const newKey = async (): Promise<string> =>
    ((await ask('CreateKey', {}))['KeyMetadata'] as Readonly<{ Arn: string }>).Arn
  return { ask, newKey, close, due, env, services, pass: (more: number): void => void (micros += more) }
}
