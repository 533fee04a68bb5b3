import type { Commands } from '../command/commands.ts'
import { plainLine } from '../command/output.ts'
import { TIMEOUT_MILLIS, withPort } from '../file/own-programs.ts'
import type { LoadClient } from '../file/scenario.ts'
import { keepPace, pacesOf } from './pace.ts'
import { request } from './request.ts'
import type { RunningClient } from './run-client.ts'
import type { Result } from './samples.ts'

/** `port`: the port of the scenario's program. `signal`: interrupts the run. */
export type OwnTarget = Readonly<{ commands: Commands; port: number; signal: AbortSignal }>

/** Runs a client of the kind `command` or `http`. When the load ends, the client waits for calls in progress. */
export const ownClient = (client: LoadClient, index: number, { commands, port, signal }: OwnTarget): RunningClient => {
  const { name, command, url = '', timeout = TIMEOUT_MILLIS, connections = 1 } = client
  const call = async (): Promise<Result> => {
    if (command !== undefined) return commands.run(name, command, timeout)
    const { code, why } = await request({ ...client, url: withPort(url, port), timeout }, signal)
    return { code, ...(why !== undefined && { why: plainLine(commands.masked(why)) }) }
  }
  return {
    prepare: async () => undefined,
    run: async (paced) => {
      await Promise.all(pacesOf(client, index, connections).map((pace) => keepPace(pace, call, paced)))
    },
  }
}
