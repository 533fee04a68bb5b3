import type { ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, type Caller, type CallService, type Input } from '@hsmlab/aws-front'
import { openService } from '@hsmlab/aws-kit'
import { nobleEngine } from '@hsmlab/crypto/noble'
import type { AuditReader } from '@hsmlab/operator-api'
import { memoryDisk, memoryLogger, seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { LOG_GROUPS } from '../../src/logs/definition.ts'
import { logs } from '../../src/logs/service.ts'

export const ACCOUNT = '111122223333'

const callerIn = (account: string): Caller => ({
  accountRegion: { account, region: 'us-east-1' },
  identity: { account, kind: 'root', name: 'root' },
  isTemporary: false,
  refusalOf: () => undefined,
})

/** CloudWatch Logs on an in-memory disk, without clusters. Its stub KMS records each call, and fails it with `kms.error`. */
export const memoryLogs = async (t: ExecutionContext) => {
  const random = seededRandom('logs')
  const clock = virtualClock({ settle: () => new Promise((resolve) => void setImmediate(resolve)) })
  const kms: { readonly calls: Input[]; error?: AwsError } = { calls: [] }
  const callService: CallService = async (_service, operation, input, { caller }) => {
    kms.calls.push({ operation, caller: caller.identity.name, ...input })
    return kms.error === undefined ? E.right({}) : E.left(kms.error)
  }
  const clusterGroups = async () => E.right([])
  const ports = { clock, random, logger: memoryLogger(), engine: nobleEngine({ random }) }
  const env = {
    ...ports,
    rootKey: new Uint8Array(32),
    now: clock.wallMicros,
    callService,
    clusterGroups,
    updateFilterCounts: async () => {},
  }
  const opened = await openService(LOG_GROUPS, env, { disk: memoryDisk(), create: true })
  if (E.isLeft(opened)) throw new Error(opened.left._tag)
  const { services, log, close } = opened.right
  t.teardown(close)
  // Only the groups of clusters have events, so nothing reads the audit log.
  const reading = logs({
    clock,
    audit: {} as AuditReader,
    clusterGroups,
    madeGroups: log.state,
  })
  const rows = { ...reading.rows, ...services[0]?.rows }
  /** Returns the output, or the code of the error. */
  const call = async (operation: string, input: Input = {}, account = ACCOUNT): Promise<Input | string> => {
    const outcome = await rows[operation]?.run(input, { caller: callerIn(account), requestId: 'test' })
    if (outcome === undefined) throw new Error(`there is no ${operation}`)
    return E.isLeft(outcome) ? outcome.left.code : outcome.right
  }
  return { call, kms }
}
