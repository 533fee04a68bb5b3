import { CLOUDTRAIL } from '@hsmlab/aws-cloudtrail'
import { describeOpenFailure, logProblem, type StateLog } from '@hsmlab/event-store'
import type { LogStatus } from '@hsmlab/operator-api'
import type { StateLogSource } from './local-state-logs.ts'
import type { Services } from './open-services.ts'

type Log = Pick<StateLog<unknown, unknown>, 'store' | 'trouble'>
type NamedLog = Readonly<{ name: string; title: string; log: Log }> & Pick<StateLogSource, 'live' | 'flush'>

const logsOf = ({ logs, running }: Services): ReadonlyArray<NamedLog> =>
  [...logs].flatMap(([definition, log]) => [
    {
      name: definition.name,
      title: definition.title,
      log,
      live: async () => {
        // Read the state and the length together, because other commands change both while this function waits for the disk.
        const live = { length: log.length(), state: definition.canonical(log.state()) }
        return (await log.readable()) ? live : undefined
      },
      flush: undefined,
    },
    ...Object.entries(running(definition)?.otherLogs ?? {}).map(([name, log]) => ({
      name,
      title: definition.title,
      log,
      live: async () => ({ length: log.store.durableHead().revision, state: '' }),
      flush: running(definition)?.flush,
    })),
  ])

/** The logs of the Region, for `hsmlab replay` and `hsmlab audit`. */
export const logSources = (services: Services): ReadonlyMap<string, StateLogSource> =>
  new Map(
    logsOf(services).map(({ name, log, live, flush }): readonly [string, StateLogSource] => [
      name,
      {
        store: log.store,
        live,
        flush,
        damage: () => {
          const trouble = log.trouble()
          return trouble?.kind === 'damaged' ? describeOpenFailure(trouble.cause, name) : undefined
        },
      },
    ]),
  )

/** The lost records and current problems of the Region's logs. */
export const logStatus = (services: Services): LogStatus => {
  const { losses = [], repairs = [] } = services.logOf(CLOUDTRAIL)?.state() ?? {}
  const problems = logsOf(services).flatMap(({ name, title, log }) => {
    const trouble = log.trouble()
    return trouble === undefined ? [] : [logProblem(trouble, name, title)]
  })
  return { losses, repairs, problems }
}
