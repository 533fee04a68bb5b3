import * as E from 'fp-ts/lib/Either.js'
import type { Call, CallService, Caller, Input } from '@hsmlab/aws-front'
import { openService } from '@hsmlab/aws-kit'
import { quickEngine } from '@hsmlab/crypto/testing'
import type { Clock, Disk } from '@hsmlab/ports'
import { memoryDisk, memoryFiles, memoryLogger, seededRandom } from '@hsmlab/ports/memory'
import { S3 } from '../../src/definition.ts'
import { startChecksum } from './checksums.ts'

const clock: Clock = {
  wallMicros: () => Date.now() * 1000,
  monotonicMillis: () => performance.now(),
  after: (millis, run) => {
    const timer = setTimeout(run, millis).unref()
    return () => clearTimeout(timer)
  },
}

const ACCOUNT = '111122223333'
const owner: Caller = {
  accountRegion: { account: ACCOUNT, region: 'us-east-1' },
  identity: { account: ACCOUNT, kind: 'user', name: 'alice' },
  isTemporary: false,
  refusalOf: () => undefined,
}

/** S3 with an in-memory disk and files. Its stub KMS has one key and counts its calls. */
export const memoryS3 = () => {
  const [disk, files, random] = [memoryDisk(), memoryFiles(), seededRandom('s3')]
  const asked: string[] = []
  let isFull = false
  let aheadMicros = 0

  const fillable: Disk = {
    nvram: disk.nvram,
    open: async (create) => {
      const opened = await disk.open(create)
      if (E.isLeft(opened)) return opened
      const { batch, ...store } = opened.right
      return E.right({
        ...store,
        batch: async (operations) => (isFull ? E.left({ _tag: 'StoreFull' }) : batch(operations)),
      })
    },
  }
  const callService: CallService = async (_service, operation, input) => {
    asked.push(operation)
    return E.right({
      Plaintext: new Uint8Array(32).fill(7),
      CiphertextBlob: Uint8Array.of(1, 2, 3),
      KeyId: input['KeyId'],
    })
  }
  const open = async (create: boolean) => {
    const env = {
      clock,
      random,
      logger: memoryLogger(),
      engine: quickEngine({ random }),
      startChecksum,
      rootKey: new Uint8Array(32),
      files,
      callService,
      now: () => clock.wallMicros() + aheadMicros,
    }
    const opened = await openService(S3, env, { disk: fillable, create })
    if (E.isLeft(opened)) throw new Error(opened.left._tag)
    const { services, close, due } = opened.right
    const service = services[0]!
    /** Returns the output, or the error code. */
    const ask = async (operation: string, input: Input, caller: Caller = owner): Promise<string | Input> => {
      const call: Call = { caller, requestId: 'test' }
      const row = service.rows[operation]
      const asks = (await row?.asks?.(input, call)) ?? []
      if ('code' in asks) return asks.code
      if (asks.some((one) => caller.refusalOf(one) !== undefined)) return 'AccessDenied'
      const answer = await row?.run(input, call)
      if (answer === undefined) throw new Error(`there is no ${operation}`)
      return E.isLeft(answer) ? answer.left.code : answer.right
    }
    /** Advances the Region's clock, and runs the lifecycle rules that are due. */
    const forwardDays = async (days: number): Promise<void> => {
      aheadMicros += days * 86_400_000_000
      await due?.run()
    }
    return { ask, close, forwardDays, env, services }
  }
  return {
    open,
    files,
    asked,
    account: ACCOUNT,
    setFull: (next: boolean): void => {
      isFull = next
    },
  }
}
