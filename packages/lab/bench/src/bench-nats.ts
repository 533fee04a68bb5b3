import { findNatsServer, startNatsServer, withoutNatsCredentials } from '@hsmlab/adapter-nats/testing'
import type { NatsAccess } from '@hsmlab/operator-api'

/** The NATS servers of a run. `args` and `variables` pass the settings in `access` to a new `hsmlab` process. */
export type BenchNats = Readonly<{
  access: NatsAccess
  args: ReadonlyArray<string>
  variables: Readonly<Record<string, string>>
  /** Set if the run started the server itself. */
  serverPid?: number | undefined
}>

/** Starts a NATS server for the run. Returns `undefined` if none is installed. */
export const startBenchNats = async (): Promise<(BenchNats & Readonly<{ stop: () => Promise<void> }>) | undefined> => {
  const binary = findNatsServer()
  if (binary === undefined) return undefined
  const { url, monitor, pid, stop } = await startNatsServer({ binary })
  const args = ['--nats', url, '--nats-monitor', monitor]
  return {
    access: { servers: [url], monitors: [monitor] },
    args,
    variables: withoutNatsCredentials(),
    serverPid: pid(),
    stop,
  }
}
