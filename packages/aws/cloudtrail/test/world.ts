import * as E from 'fp-ts/lib/Either.js'
import {
  type AwsError,
  type CallRecord,
  type Caller,
  type Input,
  type Outcome,
  type Service,
  type ServiceModel,
} from '@hsmlab/aws-front'
import { openService } from '@hsmlab/aws-kit'
import { RSA_FIXTURES } from '@hsmlab/crypto/noble'
import { quickEngine } from '@hsmlab/crypto/testing'
import { LENIENT, STRICT } from '@hsmlab/ports'
import { memoryDisk, memoryLogger, seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { CLOUDTRAIL } from '../src/definition.ts'
import type { RunningCloudTrail } from '../src/open-cloudtrail.ts'

export const ACCOUNT = '111122223333'
const accountRegion = { account: ACCOUNT, region: 'us-east-1' }

export const alice: Caller = {
  accountRegion,
  identity: { account: ACCOUNT, kind: 'user', name: 'alice' },
  accessKeyId: 'AKIAEXAMPLE000000001',
  isTemporary: false,
  refusalOf: () => undefined,
}

const operation = { method: 'POST', path: '/' }
const MODEL: ServiceModel = {
  title: 'Safes',
  signingName: 'safes',
  serviceId: 'Safes',
  apiVersion: '2026-01-01',
  endpointPrefix: 'safes',
  protocol: 'json',
  operations: { OpenSafe: operation, ListSafes: operation, ReadSafe: operation },
  shapes: {},
}
const safes: Service = { model: MODEL, rows: {}, trail: { data: new Set(['ReadSafe']) } }

const bytesOf = async (body: unknown): Promise<Buffer> => {
  const chunks: Uint8Array[] = []
  for await (const chunk of body as AsyncIterable<Uint8Array>) chunks.push(chunk)
  return Buffer.concat(chunks)
}

export type Put = Readonly<{ text: string; input: Input }>

type Options = Readonly<{
  isRealTime?: boolean
  strict?: boolean
  /** Answers a call to another service instead of the default stubs. */
  intercept?: (operation: string, input: Input) => Outcome<Input> | undefined
}>

/** CloudTrail on in-memory disks, with a stub S3 that stores every object. Files are not compressed. */
export const world = ({ isRealTime = false, strict = false, intercept }: Options = {}) => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => void setImmediate(resolve)) })
  const random = seededRandom('cloudtrail')
  const engine = quickEngine({ random, rsaKeys: RSA_FIXTURES })
  const disks = { disk: memoryDisk(), eventDisk: memoryDisk() }
  const bucket = new Map<string, Put>()
  let refusal: AwsError | undefined
  let [aheadMicros, unpackCalls] = [0, 0]
  let close = async (): Promise<void> => undefined
  let running: RunningCloudTrail | undefined

  const trail = (): RunningCloudTrail => {
    if (running === undefined) throw new Error('CloudTrail is not open')
    return running
  }
  const callService = async (service: string, name: string, input: Input): Promise<Outcome<Input>> => {
    const intercepted = intercept?.(name, input)
    if (intercepted !== undefined) return intercepted
    if (service === 'KMS')
      return E.right({ KeyMetadata: { Arn: 'arn:key', KeyState: 'Enabled', KeySpec: 'SYMMETRIC_DEFAULT' } })
    if (refusal !== undefined) return E.left(refusal)
    if (name === 'PutObject') {
      bucket.set(String(input['Key']), { text: (await bytesOf(input['Body'])).toString(), input })
    }
    return E.right({})
  }
  const open = async (create: boolean): Promise<void> => {
    const opened = await openService(
      CLOUDTRAIL,
      {
        clock,
        random,
        logger: memoryLogger(),
        engine,
        compression: {
          gzip: async (bytes) => bytes,
          gunzipEach: async (members) => {
            unpackCalls += 1
            return members
          },
        },
        storageOf: () => ({ disk: disks.eventDisk, create }),
        rootKey: new Uint8Array(32),
        isRealTime,
        strictness: strict ? STRICT : LENIENT,
        causes: [],
        controllerCauses: async () => [],
        now: () => clock.wallMicros() + aheadMicros,
        uniqueId: (prefix) => `${prefix}EXAMPLE`,
        callService,
      },
      { disk: disks.disk, create },
    )
    if (E.isLeft(opened)) throw new Error(opened.left._tag)
    ;({ running, close } = opened.right)
    opened.right.start()
  }

  const record = (name = 'OpenSafe', more: Partial<CallRecord> = {}): Promise<void> | void =>
    trail().record({
      service: safes,
      operation: name,
      requestId: 'r1',
      caller: alice,
      input: {},
      outcome: E.right({}),
      asks: [],
      ...more,
    })

  return {
    clock,
    random,
    engine,
    /** The objects written to S3, by key. */
    bucket,
    open,
    close: () => close(),
    record,
    trail,
    unpackCalls: () => unpackCalls,
    refuse: (error: AwsError | undefined) => void (refusal = error),
    forward: (micros: number) => void (aheadMicros += micros),
    /** Calls a CloudTrail operation. Returns the output, or the error code. */
    ask: async (name: string, input: Input = {}, caller = alice): Promise<Input | string> => {
      const answer = await trail().services[0]?.rows[name]?.run(input, { caller, requestId: 'r2' })
      if (answer === undefined) throw new Error(`there is no ${name}`)
      return E.isLeft(answer) ? answer.left.code : answer.right
    },
  }
}

export type World = ReturnType<typeof world>
