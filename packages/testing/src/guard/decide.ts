/**
 * Decides where a signed request may go. Variables are not enough: tests restore the environment, clients keep their first endpoint, and
 * old SDKs ignore them.
 *
 * - The guard is never removed, because no runner reports when a suite's last timer has fired.
 * - A request during the start fails instead of waiting, because its client has already chosen the shell's Region and credentials.
 * - Only known addresses are intercepted, because a suite may sign requests for its own servers, such as MinIO.
 */

import { type ConfiguredEndpoint, SERVICE_ENDPOINTS } from '@hsmlab/instance'
import { addressOf, isAws, isLoopback, isWithin, type SignedRequest } from './signed-request.ts'

/** The cluster of `isolateTests`. `services`: the only ones that it serves, by their names in the AWS CLI. */
export type GuardTarget = Readonly<{ services?: ReadonlyArray<string> | undefined }> &
  (Readonly<{ _tag: 'starting' | 'failed' }> | Readonly<{ _tag: 'started'; endpoint: string }>)

export type GuardState = Readonly<{
  target: GuardTarget
  /** The addresses of all running clusters of this process. */
  running: ReadonlySet<string>
  /** The addresses of all targets so far. A client keeps the endpoint of its first call. */
  ofTargets: ReadonlySet<string>
  /** The endpoints in the user's variables and AWS config file. */
  ofShell: ReadonlyArray<ConfiguredEndpoint>
  /** The profiles that the variables select at the time of the request. */
  profiles: ReadonlyArray<string>
}>

/** A request that must not reach its address. It goes to `endpoint` if there is one and its transport allows that, or fails with `refusal`. */
export type Interception = Readonly<{ refusal: string; endpoint?: string }>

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
    "hsmlab does not have this service. Mock it, or start the tests with an emulator's address in the service's own variable, such as AWS_ENDPOINT_URL_SQS.",
}

/**
 * Says why the address of a request is guarded. `undefined` if it is not.
 *
 * A loopback address in a profile that nothing selects is usually a local emulator. It can also be a tunnel to AWS, and a client can select
 * its profile in code. The address therefore stays guarded for the access keys that AWS could accept.
 */
const originOf = (
  { ofShell, profiles }: GuardState,
  { address, hasAwsKey }: SignedRequest,
  isSimulated: boolean,
): string | undefined => {
  const endpoints = ofShell.filter(({ url }) => isWithin(address, [addressOf(url)]))
  if (!isAws(address) && !isSimulated && endpoints.some((each) => each.isOfAbsentService)) return undefined
  const selected = endpoints.find((each) => each.unselectedProfiles?.some((name) => profiles.includes(name)) ?? true)
  const source = (selected ?? endpoints[0])?.source
  if (source === undefined) return isAws(address) ? "The address is one of AWS's own hosts." : undefined
  if (selected !== undefined || !isLoopback(address)) return `The address comes from ${source}.`
  return hasAwsKey ? `The address comes from ${source}, and the access key looks like a real one.` : undefined
}

/** Decides whether a request may leave the process. `undefined` if it may. */
export const decide = (state: GuardState, request: SignedRequest): Interception | undefined => {
  const [{ target, running, ofTargets }, { address, service }] = [state, request]
  const name = S3_CONTROL_HOST.test(address) ? 's3control' : (SIGNING_NAMES[service] ?? service)
  const isSimulated = Object.hasOwn(SERVICE_ENDPOINTS, name)
  if (isWithin(address, running)) return undefined
  const isOfTarget = isWithin(address, ofTargets)
  if (!isOfTarget && target.services?.includes(name) === false) return undefined
  const origin = isOfTarget ? 'The address belongs to a stopped cluster.' : originOf(state, request, isSimulated)
  if (origin === undefined) return undefined
  const refused = (reason: keyof typeof REASONS): Interception => ({
    refusal: `hsmlab: A request of the ${name} client to ${address} was not sent. ${origin} ${REASONS[reason]}`,
  })
  if (target._tag !== 'started') return refused(target._tag)
  if (!running.has(addressOf(target.endpoint))) return refused('stopped')
  return isSimulated ? { ...refused('transport'), endpoint: target.endpoint } : refused('absent')
}
