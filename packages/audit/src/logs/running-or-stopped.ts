import * as E from 'fp-ts/lib/Either.js'
import {
  connectControl,
  type ControlClient,
  isRemote,
  lostLogsProblem,
  NOT_RUNNING,
  type InstanceAddress,
} from '@hsmlab/adapter-node/local'
import type { AsyncResult } from '@hsmlab/protocol/local'

/** Calls `running` if the instance is running. Calls `stopped` only for a data folder whose instance is stopped. */
export const withRunningOrStopped = async <A>(
  instance: InstanceAddress,
  running: (control: ControlClient) => AsyncResult<A>,
  stopped: (dataDirectory: string) => AsyncResult<A>,
): AsyncResult<A> => {
  const control = await connectControl(instance)
  if (E.isLeft(control)) {
    if (control.left.code !== NOT_RUNNING || isRemote(instance)) return control
    const lost = lostLogsProblem(instance)
    return lost === undefined ? stopped(instance) : E.left(lost)
  }
  try {
    return await running(control.right)
  } finally {
    control.right.close()
  }
}
