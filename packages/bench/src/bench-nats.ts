import { findNatsServer, startNatsServer, withoutNatsCredentials } from '@hsmlab/adapter-nats/testing'
import type { NatsAccess } from '@hsmlab/protocol/local'

/** The NATS servers of a run. `words` and `variables` tell the same as `access` to an `hsmlab` that is started. */
export type BenchNats = Readonly<{
  access: NatsAccess
  words: ReadonlyArray<string>
  variables: Readonly<Record<string, string>>
  /** Of a server that the run has started. */
  serverPid?: number | undefined
}>

/** Starts a server for the run. `undefined`: none is installed. */
export const startBenchNats = async (): Promise<(BenchNats & Readonly<{ stop: () => Promise<void> }>) | undefined> => {
  const binary = findNatsServer()
  if (binary === undefined) return undefined
  const { url, monitor, pid, stop } = await startNatsServer({ binary })
  const words = ['--nats', url, '--nats-monitor', monitor]
  return {
    access: { servers: [url], monitors: [monitor] },
    words,
    variables: withoutNatsCredentials(),
    serverPid: pid(),
    stop,
  }
}
