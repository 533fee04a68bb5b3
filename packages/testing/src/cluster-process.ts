import { rmdir } from 'node:fs/promises'
import { dirname } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { connectControl, giveUpDurability, readInstanceFile } from '@hsmlab/adapter-node/local'
import { type CodeOptions, noticesInRun, ownOptionsOf, readOptions } from '@hsmlab/cli/from-code'
import type { Problem } from '@hsmlab/operator-api'
import { moduleForPrograms } from '@hsmlab/pkcs11-module'
import {
  byName,
  clientCalls,
  type HostedInstance,
  INSTANCE_ENDED,
  kitVariables,
  type Loan,
  passOnCrash,
  serveHost,
  startHere,
  surroundingRun,
  variablesOf,
  withBoundProfile,
} from '@hsmlab/instance'
import type { ClusterFacts, ClusterOptions } from './messages.ts'
import { serveCalls } from './serve-calls.ts'

/** The program that `startCluster` launches. It runs or borrows one cluster, and exits with the test process. */

type Result<A> = Promise<E.Either<Problem, A>>
/** A running instance. `ready` is its data folder, and `serve` handles the calls of typed clients. */
type StartedCluster = HostedInstance<string> & Readonly<{ loan?: Loan }>
type Borrow = Awaited<ReturnType<typeof surroundingRun>>

const warn = (text: string): void => void process.stderr.write(`hsmlab: ${text}\n`)

/** Borrows an instance from the surrounding run. Without a run, the instance starts in this process. */
const start = async (
  { dataDirectory, isTemporary, services: _services, ...options }: CodeOptions,
  folder: string,
  borrow: Borrow,
): Result<StartedCluster> => {
  if (borrow !== undefined) {
    // This process may be killed with the run's command, and could then not remove the folder that it does not need.
    await rmdir(dirname(folder))
    const own = await ownOptionsOf({ ...options, keptFolder: isTemporary ? undefined : dataDirectory })
    const loan = await borrow(own, warn)
    if (E.isLeft(loan)) return loan
    const { end, call } = loan.right
    const ended = loan.right.ended.then((crash) => crash && passOnCrash(crash))
    return E.right({
      instance: { stop: () => end().then(() => ended), stopRequested: ended },
      ready: loan.right.dataDirectory,
      serve: call,
      loan: loan.right,
    })
  }
  if (isTemporary === true) giveUpDurability()
  const started = await startHere({ ...options, dataDirectory, isTemporary: isTemporary === true })
  if (E.isLeft(started)) return started
  return E.right({ instance: started.right, ready: dataDirectory, serve: clientCalls(started.right, options) })
}

/** Connects to the operator of a started instance. */
const connect = async (
  { instance, ready: dataDirectory, serve, loan }: StartedCluster,
  { services, requireHit = false }: CodeOptions,
  earlier: ReadonlyArray<string>,
): Result<HostedInstance<ClusterFacts>> => {
  const control = await connectControl(dataDirectory)
  if (E.isLeft(control)) return control
  const [status, own] = await Promise.all([
    control.right.call('status', {}),
    loan === undefined ? variablesOf(dataDirectory) : Promise.resolve(E.right(loan.variables)),
  ])
  if (E.isLeft(status)) return status
  if (E.isLeft(own)) return own
  const file = await readInstanceFile(dataDirectory)
  if (file === undefined) return INSTANCE_ENDED
  const { endpoint, region, pkcs11Socket } = file
  const notices = [...earlier]
  const kit = await kitVariables(
    { dataDirectory, variables: own.right },
    process.env,
    (text) => void notices.push(text),
    services,
  )
  if (E.isLeft(kit)) return kit
  // Tests copy the variables into `process.env`, which unsets none.
  const changes = await withBoundProfile(kit.right.variables, dataDirectory)
  if (E.isLeft(changes)) return changes
  const [variables, pkcs11Module] = [byName(changes.right), kit.right.module ?? moduleForPrograms()]
  const clusterId = status.right.clusters[0]?.clusterId ?? ''
  const ready = {
    clusterId,
    endpoint,
    region,
    dataDirectory,
    pkcs11Socket,
    pkcs11Module,
    variables,
    changes: byName(kit.right.variables),
    isHitRequired: requireHit,
    notices,
  }
  return E.right({ instance, ready, serve: serveCalls(control.right, dataDirectory, serve) })
}

serveHost(async (given: ClusterOptions, folder): Result<HostedInstance<ClusterFacts>> => {
  // The other variables of `hsmlab up` name addresses and folders, which two clusters cannot share.
  const environment = {
    HSMLAB_STRICT: process.env['HSMLAB_STRICT'],
    HSMLAB_ALLOW_RULE: process.env['HSMLAB_ALLOW_RULE'],
    HSMLAB_MODE: process.env['HSMLAB_MODE'],
    HSMLAB_REGION: process.env['HSMLAB_REGION'],
  }
  const borrow = await surroundingRun(process.env)
  const notices: string[] = []
  // The run has read the settings file already.
  const chosen = { ...(borrow !== undefined && { config: false }), ...given }
  const options = await readOptions(chosen, folder, environment, { warn: (text) => void notices.push(text) })
  if (E.isLeft(options)) return E.left({ code: 'InvalidArgument', message: options.left })
  const started = await start(options.right, folder, borrow)
  if (E.isLeft(started)) return started
  const { loan } = started.right
  if (loan !== undefined && given.config === undefined) notices.push(...(await noticesInRun(loan.settingsFile)))
  const hosted = await connect(started.right, options.right, notices)
  if (E.isLeft(hosted)) await started.right.instance.stop()
  return hosted
})
