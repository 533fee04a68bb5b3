import { setTimeout as sleep } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import type { ControlClient, Environment } from '@hsmlab/adapter-node/local'
import type { BackupComparison, Item, ReturningAccess } from '@hsmlab/audit'
import type { ClusterId } from '@hsmlab/domain'
import type { AccountRegion, ControlPlane } from '@hsmlab/domain/cluster'
import type { AsyncResult, ClientMethods, LocalClient, Problem } from '@hsmlab/operator-api'
import type { AwsApiClient, AwsServiceName } from '../ready-made/aws-api-client.ts'

/** A change that a restore has made. `name` is that of AWS's operation or command. */
export type RestoreStep = Readonly<{ name: string; detail: string }>

export type RestoreRequest = Readonly<{
  /** A backup's id, or `latest`. */
  backup: string
  clusterId?: string | undefined
  /** The label or reference of the key to bring back. Without it, the cluster is replaced. */
  key?: string | undefined
  /** Has the logins of `cloudhsm-cli`, and the AWS credentials for an instance with IAM. */
  environment: Environment
  signal?: AbortSignal | undefined
  /** Asked after the checks, before the first change of a replacement. Resolves to the comparison that the user has confirmed. */
  confirm?: (comparison: BackupComparison) => AsyncResult<BackupComparison>
  /** Asked before a key returns with less protection than it last had, or if that is `unchecked`. */
  confirmKeys?: (access: ReadonlyArray<ReturningAccess>, unchecked: ReadonlyArray<string>) => AsyncResult<void>
  onStep?: (step: RestoreStep) => void
  /** Gets a sentence when the restore turns to cleaning up. */
  onNote?: (text: string) => void
  /** Gets a failure that does not change the result, with what remains to be done. */
  onWarning?: (text: string) => void
}>

/** A restore's access to a running instance. */
export type RestorePorts = Readonly<{
  control: Pick<ControlClient, 'call'>
  aws: (scope: AccountRegion) => Pick<AwsApiClient, 'ask'>
  /** Opens a connection as `cloudhsm-cli` does. */
  connect: () => AsyncResult<Pick<LocalClient<ClientMethods>, 'call' | 'close'>>
  /** The settings file of `cloudhsm-cli`, and the client certificate that it names. */
  cliSettings: () => Promise<
    Readonly<{ path: string; client_cert_path?: string | undefined; client_key_path?: string | undefined }>
  >
  /** Whether one of these trust anchors has signed that certificate. */
  isCliTrusted: (anchors: ReadonlyArray<string>) => Promise<boolean>
  /** These three read the logs. */
  plane: () => AsyncResult<ControlPlane>
  compare: (backup: string, clusterId: string | undefined) => AsyncResult<BackupComparison>
  lastContents: (clusterId: ClusterId, cloneId: ClusterId) => AsyncResult<ReadonlyArray<Item>>
}>

/** One restore in one account and Region. Without `signal`, the work cannot be interrupted. */
export type Session = AccountRegion &
  RestorePorts &
  Readonly<{
    environment: Environment
    signal: AbortSignal | undefined
    onStep: (name: string, detail: string) => void
    warn: (text: string) => void
  }>

export const sessionOf = (
  request: RestoreRequest,
  ports: RestorePorts,
  { account, region }: AccountRegion,
): Session => ({
  ...ports,
  account,
  region,
  environment: request.environment,
  signal: request.signal,
  onStep: (name, detail) => request.onStep?.({ name, detail }),
  warn: (text) => request.onWarning?.(text),
})

/** The steps of a restore throw this, so that one place cleans up after all of them. */
export class RestoreFailure extends Error {
  readonly code: string
  constructor(code: string, message: string) {
    super(message)
    this.code = code
  }
}

/** Any other error is a bug, and is thrown again. */
export const problemOf = (error: unknown): Problem => {
  if (error instanceof RestoreFailure) return { code: error.code, message: error.message }
  throw error
}

export const INTERRUPTED = 'Interrupted'

/** A step takes a second or less. The limit allows for a heavily loaded machine. */
const STEP_MILLIS_MAX = 60_000
/** The interval doubles, because CloudTrail records each poll. */
const POLL_MILLIS = { min: 20, max: 1000 }

export const orFail = <A>(result: E.Either<Problem, A>, step?: string): A => {
  if (E.isRight(result)) return result.right
  const { code, message } = result.left
  throw new RestoreFailure(code, step === undefined ? message : `${step} failed: ${message || code}`)
}

export const stopIfInterrupted = ({ signal }: Session): void => {
  if (signal?.aborted === true) throw new RestoreFailure(INTERRUPTED, 'The restore was interrupted.')
}

/** Calls an AWS operation. A change has a `detail`, and is reported as a step. */
export const callAws = async <Output = unknown>(
  session: Session,
  operation: string,
  input: object,
  detail?: string | ((output: Output) => string),
): Promise<Output> => {
  stopIfInterrupted(session)
  const service: AwsServiceName = operation.includes('KeyStore') ? 'kms' : 'cloudhsm'
  const output = orFail(await session.aws(session).ask(service, operation, input), operation) as Output
  if (detail !== undefined) session.onStep(operation, typeof detail === 'string' ? detail : detail(output))
  return output
}

/** Runs a step that the result does not depend on, twice if needed. Resolves to its last failure. */
export const failureOf = async (step: () => Promise<unknown>): Promise<Problem | undefined> =>
  step()
    .catch((error: unknown) => problemOf(error) && step())
    .then(() => undefined, problemOf)

/** Polls until `look` gives a Right. A Left says what is missing. */
export const waitFor = async <A>(session: Session, look: () => Promise<E.Either<string, A>>): Promise<A> => {
  const end = performance.now() + STEP_MILLIS_MAX
  for (let pause = POLL_MILLIS.min; ; pause = Math.min(2 * pause, POLL_MILLIS.max)) {
    stopIfInterrupted(session)
    const seen = await look()
    if (E.isRight(seen)) return seen.right
    if (performance.now() > end)
      throw new RestoreFailure('TimedOut', `After ${STEP_MILLIS_MAX / 1000} s, ${seen.left}. See: hsmlab status`)
    await sleep(pause)
  }
}
