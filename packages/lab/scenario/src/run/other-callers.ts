import * as E from 'fp-ts/lib/Either.js'
import { composeCommand } from '@hsmlab/base'
import type { AsyncResult } from '@hsmlab/operator-api'
import { byDocker, type Container, stopContainers } from '../docker/containers.ts'
import type { Docker } from '../docker/docker.ts'
import { reachesHsm } from '../evaluate/hits.ts'
import { pause, poll } from '../ports/clock.ts'
import type { RunningInstance } from '../ports/instance.ts'
import { notRun } from './prepare.ts'

/** How long the cluster is watched for the calls of other programs. */
const QUIET_MILLIS = 2000
const HEALTHY_MILLIS_MAX = 120_000
const DISABLE_HINT = 'Turn it off for this run with `healthcheck: { disable: true }`, and run'

const requireNoCall = async (
  instance: RunningInstance,
  during: () => Promise<unknown>,
  refusal: (call: string) => string,
): AsyncResult<void> => {
  const stopRecording = await instance.record()
  await during()
  const recording = await stopRecording()
  if (E.isLeft(recording)) return recording
  const call = recording.right.calls.find(reachesHsm)
  return call === undefined ? E.right(undefined) : notRun(refusal(call.name))
}

/**
 * Refuses the run if another program uses the HSMs, or the health check of `own` does. Such a call could take a fault, and the service
 * would seem to survive it. `own` is stopped before and after.
 */
export const requireNoOtherCallers = async (
  docker: Docker,
  own: Container | undefined,
  instance: RunningInstance,
  signal: AbortSignal,
): AsyncResult<void> => {
  const quiet = await requireNoCall(
    instance,
    () => pause(QUIET_MILLIS, signal),
    (call) =>
      `Another program uses the HSMs (${call}), and its calls would count as those of your service. Stop it for this run.`,
  )
  if (E.isLeft(quiet) || own === undefined || own.healthCheck.length === 0) return quiet
  const { id, service, project, healthCheck } = own
  const started = await byDocker(() => docker(['start', id]))
  if (E.isLeft(started)) return started
  const passes = async (): Promise<true | undefined> =>
    E.isRight(await byDocker(() => docker(['exec', id, ...healthCheck]))) || undefined
  if ((await poll(HEALTHY_MILLIS_MAX, signal, passes)) === undefined)
    return notRun(`The health check of ${service} did not pass. See: ${composeCommand(project, 'logs')} ${service}`)
  // A server may pass its check before it has finished its login.
  await pause(QUIET_MILLIS, signal)
  const checked = await requireNoCall(
    instance,
    passes,
    (call) =>
      `${service} used the HSMs (${call}) during its health check, which could take a fault in the place of a request. ${DISABLE_HINT} ${composeCommand(project, 'up')} again.`,
  )
  const stopped = await byDocker(() => stopContainers(docker, [{ ...own, isRunning: true }]))
  return E.isLeft(checked) ? checked : stopped
}
