import { mkdir, rm } from 'node:fs/promises'
import * as E from 'fp-ts/lib/Either.js'
import { connectControl } from '@hsmlab/adapter-node/local'
import { readOptions, startHere } from '@hsmlab/cli/from-code'
import type { Application } from '@hsmlab/client'
import type { Embedded, EmbeddedHere } from '@hsmlab/product'
import { moduleForPrograms } from '@hsmlab/pkcs11-module'
import type { CONTROL_METHODS, WorkDone } from '@hsmlab/protocol/local'
import type { Answer, Call, ClusterOptions, Failure, Question } from './messages.ts'

/**
 * The process of one test cluster. The test process forks it and controls it over IPC. It ends with the test process.
 */

const say = (answer: Answer): void => {
  if (process.connected) process.send?.(answer)
}

const [, , folder = '', given = '{}'] = process.argv

const start = async (): Promise<
  E.Either<string, Readonly<{ product: Embedded | EmbeddedHere; data: string; keyAvailabilityCheck: boolean }>>
> => {
  // The other variables of `hsmlab up` name addresses and folders, which two clusters cannot share.
  const environment = { HSMLAB_STRICT: process.env['HSMLAB_STRICT'], HSMLAB_MODE: process.env['HSMLAB_MODE'] }
  const options = await readOptions(JSON.parse(given) as ClusterOptions, folder, environment)
  if (E.isLeft(options)) return options
  await mkdir(folder, { mode: 0o700 })
  const begun = await startHere(options.right)
  return E.isLeft(begun)
    ? E.left(begun.left.message)
    : E.right({
        product: begun.right,
        data: options.right.dataDirectory,
        keyAvailabilityCheck: options.right.switches?.keyAvailabilityCheck !== false,
      })
}
/** The test process may have ended while this module was loading. Then nothing is started. */
const starting = process.connected ? start() : undefined

let ending: Promise<void> | undefined
const end = async (): Promise<void> => {
  const begun = await starting
  if (begun !== undefined && E.isRight(begun)) await begun.right.product.stop()
  await rm(folder, { recursive: true, force: true })
  process.exit()
}
const endOnce = (): void => void (ending ??= end())
// Registered before the first await, so that an early end of the test process is noticed.
process.on('disconnect', endOnce)
// Ctrl-C also reaches the tests, which may still need the cluster.
process.on('SIGINT', () => undefined)

const started = (await starting) ?? process.exit()

if (E.isLeft(started)) {
  say({ type: 'failed', why: started.left })
  endOnce()
} else {
  const { product, data, keyAvailabilityCheck } = started.right
  const { instance } = product
  const connected = await connectControl(data)
  if (E.isLeft(connected)) {
    // If the tests have ended meanwhile, the product is stopping, and its folder is still to be removed.
    await ending
    throw new Error(connected.left.message)
  }
  const control = connected.right
  const status = await control.call('status', {})
  const strict = E.isRight(status) && status.right.strict
  const applications: Application[] = []
  type Result = E.Either<Failure, unknown>

  const openClient = async (): Promise<Result> => {
    if (!('clients' in product)) {
      return E.left({ code: 'NotEmbedded', message: 'With nats there is no login(). Use PKCS#11 or cloudhsm-cli.' })
    }
    const [cluster] = await product.clients()
    if (cluster === undefined) return E.left({ code: 'NoCluster', message: 'There is no cluster.' })
    return E.right(applications.push(cluster.openApplication('tests', { keyAvailabilityCheck, strict })) - 1)
  }

  const forwardClock = async (params: { millis: number }): Promise<Result> => {
    const work: WorkDone[] = []
    const moved = await control.call('clockForward', params, (done) => void work.push(done))
    if (E.isLeft(moved) || moved.right.isComplete) return E.map(() => work)(moved)
    return E.left({
      code: 'TooMuchWork',
      message: 'There is too much work for one call. Move the time in shorter steps.',
    })
  }

  const perform = async ({ target, method, args }: Call): Promise<Result> => {
    if (method === 'openClient') return openClient()
    if (method === 'clockForward') return forwardClock(args[0] as { millis: number })
    if (target === 'operator') {
      return control.call(method as keyof typeof CONTROL_METHODS, args[0] as never)
    }
    const application = applications[target] as unknown as Record<
      string,
      (...args: ReadonlyArray<unknown>) => Promise<unknown>
    >
    const answer = (await application[method]?.(...args)) as
      E.Either<Readonly<{ _tag: string; message: string }>, unknown> | undefined
    if (answer === undefined) return E.right(undefined)
    return E.mapLeft(({ _tag: code, message }: Readonly<{ _tag: string; message: string }>) => ({ code, message }))(
      answer,
    )
  }

  const answer = async (call: Call): Promise<void> => {
    const result = await perform(call).catch((cause: unknown) =>
      E.left({ code: 'CKR_GENERAL_ERROR', message: String(cause) }),
    )
    if (E.isLeft(result))
      say({ type: 'refused', id: call.id, failure: { code: result.left.code, message: result.left.message } })
    else say({ type: 'result', id: call.id, result: result.right })
  }
  process.on('message', (question: Question) => {
    if (question.type === 'stop') endOnce()
    else void answer(question)
  })

  const env = await control.call('env', {})
  const module = moduleForPrograms()
  const variables = E.isLeft(env) ? [] : env.right.variables.map(({ name, value }) => [name, value] as const)
  say({
    type: 'ready',
    facts: {
      clusterId: E.isLeft(status) ? '' : (status.right.clusters[0]?.clusterId ?? ''),
      endpoint: instance.endpoint,
      region: instance.region,
      dataDirectory: data,
      pkcs11Socket: instance.pkcs11Socket,
      pkcs11Module: module,
      variables: Object.fromEntries([
        ...variables,
        ...(module === undefined ? [] : [['HSMLAB_PKCS11_MODULE', module] as const]),
      ]),
    },
  })
}
