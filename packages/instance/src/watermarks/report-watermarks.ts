import { isDeepStrictEqual } from 'node:util'
import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { systemReason } from '@hsmlab/adapter-node/local'
import type { FolderReport, LinkMethods, LocalHandlers, ServiceCredentials } from '@hsmlab/operator-api'
import { inTime } from '@hsmlab/ports'
import { writeCredentials } from '../link/credentials.ts'
import { greetOperator } from '../link/greet-operator.ts'
import { isRefusal, storedRefusal, storeRefusal } from '../link/refusal.ts'
import type { Service } from '../services/service.ts'
import { beginRun, type FolderRun } from './folder-watermarks.ts'
import { watchHeads } from './log-heads.ts'

export type WatermarkReporter = Readonly<{
  report: () => FolderReport
  /** Answers the operator's polls. */
  answerPoll: LocalHandlers<LinkMethods>['checkpoint']
  /** Reports the end of the run. Call it after the logs are closed. */
  close: () => Promise<void>
}>

/** The longest time that an unresponsive operator can delay a stop. */
const LAST_REPORT_MILLIS_MAX = 3000
/** How long a poll with `afterStep` waits for a change. */
const IDLE_POLL_MILLIS = 30_000

/**
 * Begins the run of a service with its own folder or volume, and announces it to the operator before any log is opened. Left: why the
 * service must not start. An unreachable operator does not prevent the start.
 */
export const reportWatermarks = async (
  root: string,
  service: Service,
  credentials: ServiceCredentials,
): Promise<E.Either<string, WatermarkReporter>> => {
  let run: FolderRun
  try {
    // Docker restarts a refused container without end. These starts must not push the earlier runs out of the folder's list.
    const refused = credentials.hasOwnVolume === true ? await storedRefusal(root) : undefined
    if (refused !== undefined) return E.left(refused.message)
    run = await beginRun(root, [service])
  } catch (cause) {
    return E.left(`The data folder ${root} cannot be written: ${systemReason(cause)}.`)
  }
  const { title, secret, operator } = credentials
  const send = async (isStopped: boolean) => {
    const folder = { ...run.report(), isStopped }
    const greeted = await greetOperator({ operator, hello: { purpose: 'report', title, secret, folder } })
    if (E.isRight(greeted)) greeted.right.close()
    return greeted
  }
  const announced = await send(false)
  if (E.isLeft(announced) && isRefusal(announced.left)) {
    await storeRefusal(root, announced.left)
    return E.left(announced.left.message)
  }

  let storedShell = credentials.shell
  return E.right({
    report: run.report,
    answerPoll: async ({ shell, afterStep, ...copies }) => {
      const heads = afterStep === undefined ? undefined : await watchHeads(root, service, IDLE_POLL_MILLIS)
      let watermark = await run.watermark(copies)
      const isKnown = watermark.step === afterStep
      if (isKnown) await heads?.changed
      heads?.close()
      if (isKnown) watermark = await run.watermark()
      if (shell === undefined || isDeepStrictEqual(shell, storedShell)) return E.right(watermark)
      // `hsmlab env` on this host reads the endpoint from the credentials. After a failure, the next poll writes them again.
      await writeCredentials(root, service, { ...credentials, shell }).then(
        () => (storedShell = shell),
        () => undefined,
      )
      return E.right(watermark)
    },
    close: async () => {
      await run.watermark()
      // The service must be able to stop without its operator. It reports the same watermark at its next start.
      void (await inTime(systemClock, LAST_REPORT_MILLIS_MAX, send(true)))
    },
  })
}
