import { SERVICE_ENDPOINTS } from '@hsmlab/instance'
import { addressOf, isAws, isWithin, type SignedRequest } from './signed-request.ts'

/** The cluster of `isolateTests`. `services`: the only ones that it serves, by their names in the AWS CLI. */
export type GuardTarget = Readonly<{ services?: ReadonlyArray<string> | undefined }> &
  (Readonly<{ _tag: 'starting' | 'failed' }> | Readonly<{ _tag: 'started'; endpoint: string }>)

export type GuardState = Readonly<{
  target: GuardTarget
  /** The addresses of all running clusters of this process. */
  running: ReadonlySet<string>
  /** The addresses of all targets so far. A client keeps the endpoint of its first call. */
  ofTargets: ReadonlySet<string>
  /** The addresses in the user's variables and AWS config file. */
  ofShell: ReadonlySet<string>
  /** The addresses to which a service's own variable sends a service that hsmlab lacks. */
  emulators: ReadonlySet<string>
}>

/** A request that must not reach its address. It goes to `endpoint` if there is one and its transport allows that, or fails with `refusal`. */
export type Interception = Readonly<{ refusal: string; endpoint?: string; isSimulated: boolean }>

/** The services whose names in a signature differ from those in the AWS CLI. */
const SIGNING_NAMES: Readonly<Record<string, string>> = { cloudhsm: 'cloudhsmv2', monitoring: 'cloudwatch' }

/** S3 Control signs as S3. Its hosts begin with the account. */
const S3_CONTROL_HOST = /^\d{12}\.s3-control[.-]/

const REASONS = {
  starting:
    'The cluster is still starting. Await the result of startCluster() first. If a module calls AWS while it is loaded, import it after that.',
  failed: 'The cluster did not start. The error of startCluster() has the cause.',
  stopped:
    'The cluster of isolateTests has stopped. Make the call before cluster.stop(), or remove it: a temporary cluster needs no clean-up. Run tests that need another endpoint in their own process.',
  transport:
    'This client does not use the address of the cluster, and cannot be redirected. Create it in a test, or give it cluster.clientConfig or cluster.endpoint.',
  absent:
    "hsmlab does not have this service. Mock it, or list the services that hsmlab should serve: startCluster({ services: ['kms'] }).",
}

/** Decides whether a request may leave the process. `undefined` if it may. */
export const decide = (
  { target, running, ofTargets, ofShell, emulators }: GuardState,
  { address, service }: SignedRequest,
): Interception | undefined => {
  const name = S3_CONTROL_HOST.test(address) ? 's3control' : (SIGNING_NAMES[service] ?? service)
  const isSimulated = Object.hasOwn(SERVICE_ENDPOINTS, name)
  if (isWithin(address, running)) return undefined
  if (!isWithin(address, ofTargets)) {
    if (target.services?.includes(name) === false) return undefined
    const isOfShell = isWithin(address, ofShell) && (isSimulated || !isWithin(address, emulators))
    if (!isAws(address) && !isOfShell) return undefined
  }
  const refused = (reason: keyof typeof REASONS): Interception => ({
    refusal: `hsmlab: A request of the ${name} client to ${address} was not sent. ${REASONS[reason]}`,
    isSimulated,
  })
  if (target._tag !== 'started') return refused(target._tag)
  if (!running.has(addressOf(target.endpoint))) return refused('stopped')
  return { ...refused(isSimulated ? 'transport' : 'absent'), endpoint: target.endpoint }
}
