import { TIMEOUT_MILLIS, withPort } from '../file/own-programs.ts'
import type { LoadClient } from '../file/scenario.ts'
import { keepPace, pacesOf } from '../load/pace.ts'
import type { RunningClient } from '../load/run-client.ts'
import { OK, type Result } from '../load/samples.ts'
import type { Commands } from './commands.ts'
import { plainLine } from './output.ts'
import { request } from './request.ts'

export type OwnTarget = Readonly<{
  commands: Commands
  /** The port of the scenario's program, which changes at a restart. */
  port: () => number
  /** Runs before each command. Its failure is the failure of that run. */
  beforeStart?: () => Promise<Result>
  /** Wraps each run or request. */
  around?: ((call: () => Promise<Result>) => Promise<Result>) | undefined
  /** Interrupts the run. */
  signal: AbortSignal
}>

const plainCall = async (client: LoadClient, target: OwnTarget): Promise<Result> => {
  const { name, command, url = '', timeout = TIMEOUT_MILLIS } = client
  const { commands, port, beforeStart, signal } = target
  if (command !== undefined) {
    const before = await beforeStart?.()
    return before === undefined || before.code === OK
      ? commands.run(name, command, timeout, { keepsContainers: false })
      : before
  }
  const { code, why } = await request({ ...client, url: withPort(url, port()), timeout }, signal)
  return { code, ...(why !== undefined && { why: plainLine(commands.masked(why)) }) }
}

/** Runs the command of a client once, or sends its request. */
export const ownCall = (client: LoadClient, target: OwnTarget): Promise<Result> =>
  target.around?.(() => plainCall(client, target)) ?? plainCall(client, target)

/** Runs a client of the kind `command` or `http`. When the load ends, the client waits for calls in progress. */
export const ownClient = (client: LoadClient, index: number, target: OwnTarget): RunningClient => ({
  prepare: async () => undefined,
  disconnect: () => undefined,
  probe: () => ownCall(client, target),
  run: async (paced) => {
    const paces = pacesOf(client, index, client.connections ?? 1)
    await Promise.all(paces.map((pace) => keepPace(pace, () => ownCall(client, target), paced)))
  },
})
