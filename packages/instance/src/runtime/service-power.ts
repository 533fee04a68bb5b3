/**
 * Kills and starts one service while the others of its process go on.
 *
 * A kill must not be an orderly stop, or a test would pass without the recovery from a crash. So the service first loses its disk and
 * its bus, through its own faults. It then closes only to free its memory, sockets and locks: its buffered records are lost, and the HSMs
 * get no logout.
 */

import * as E from 'fp-ts/lib/Either.js'
import { mutex } from '@hsmlab/base'
import type { FaultState, LocalError, ServiceHandle, ServiceName, ServicePower } from '@hsmlab/operator-api'
import type { Logger } from '@hsmlab/ports'
import type { OpenService } from '../services/open-service.ts'

export const NO_FAULTS: FaultState = { faults: [], hsms: [] }

type PowerDeps = Readonly<{
  place: ServiceName
  logger: Logger
  /** The error of calls to the killed service. */
  away: LocalError
  /** `undefined` while the service is killed. */
  running: () => Pick<OpenService, 'setFaults'> | undefined
  prepareKill?: ServicePower['prepareKill']
  kill: () => Promise<void>
  /** Opens the service from its logs, and applies these faults before it listens. Left: the cause. */
  start: (faults: FaultState) => Promise<E.Either<string, unknown>>
}>

/** `close` resolves when no kill or start is under way, and refuses later ones. */
export const servicePower = ({
  place,
  logger,
  away,
  running,
  prepareKill,
  kill,
  start,
}: PowerDeps): Readonly<{ handle: ServiceHandle; close: () => Promise<void> }> => {
  const inTurn = mutex()
  let state = NO_FAULTS
  let isClosed = false
  /** The operator repeats a failed start, so each cause is logged once. */
  let lastFailure: string | undefined

  const killNow = async (): Promise<void> => {
    const service = running()
    if (service === undefined || isClosed) return
    const faults = [...state.faults, { fault: 'disk-error', place }, { fault: 'cut', places: [place] }] as const
    service.setFaults({ ...state, faults })
    await kill()
  }
  const startNow = async (): Promise<E.Either<LocalError, Record<string, never>>> => {
    if (isClosed) return E.left(away)
    const started = running() === undefined ? await start(state) : E.right(undefined)
    const failure = E.isLeft(started) ? started.left : undefined
    if (failure !== undefined && failure !== lastFailure)
      logger.log('error', 'the service cannot start', { cause: failure })
    lastFailure = failure
    if (failure !== undefined) return E.left({ code: away.code, message: failure })
    running()?.setFaults(state)
    return E.right({})
  }
  return {
    handle: {
      name: place,
      setFaults: async (next) => {
        state = next
        running()?.setFaults(next)
        return E.right({})
      },
      power: { prepareKill, kill: () => inTurn(killNow), start: () => inTurn(startNow), resume: async () => undefined },
    },
    close: () => {
      isClosed = true
      return inTurn(async () => undefined)
    },
  }
}
