import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import {
  composeCommandOf,
  connectControl,
  connectToUnixSocket,
  systemReason,
  takePidFile,
} from '@hsmlab/adapter-node/local'
import { shellWord } from '@hsmlab/base'
import { isDataFolder, isOfContainers, PID_FILE, startCommand } from '@hsmlab/instance'
import { CONTROL_METHODS, localClient, type Problem } from '@hsmlab/operator-api'
import { down } from './down.ts'
import type { Outcome } from './outcome.ts'

/** The options of a command that changes the data folder. */
export type ChangeOptions = Readonly<{
  dataDirectory: string
  /** Do not ask for confirmation. */
  yes: boolean
  /** Stop hsmlab first. */
  stop: boolean
  /** Asks a question at the terminal. Missing when there is no terminal. */
  ask?: ((question: string) => Promise<string | undefined>) | undefined
}>

export const refuse = (code: string, message: string): E.Either<Problem, never> => E.left({ code, message })

const howToStop = (dataDirectory: string): string =>
  isOfContainers(dataDirectory)
    ? composeCommandOf(dataDirectory, 'down')
    : `hsmlab down --data ${shellWord(dataDirectory)}, or add --stop`

const isRunning = async (dataDirectory: string): Promise<boolean> => {
  const control = await connectControl(dataDirectory)
  if (E.isRight(control)) control.right.close()
  return E.isRight(control)
}

/** Probes the sockets of the services, because the pid in a container's pid file is meaningless on this machine. */
const containersRun = async (dataDirectory: string): Promise<boolean> => {
  const services = join(dataDirectory, 'services')
  for (const name of existsSync(services) && statSync(services).isDirectory() ? readdirSync(services) : []) {
    const socket = join(services, name, 'door.sock')
    const opened = await connectToUnixSocket(socket, (connection) => localClient(CONTROL_METHODS, connection))
    if (E.isLeft(opened)) continue
    opened.right.close()
    return true
  }
  return false
}

/** Asks `question` at the terminal, unless `--yes` was given. `refusal` is the error message if there is no terminal. */
export const confirmed = async (
  { yes, ask }: Pick<ChangeOptions, 'yes' | 'ask'>,
  texts: Readonly<{ question: string; refusal: string; declined: string }>,
): Promise<E.Either<Problem, void>> => {
  if (yes) return E.right(undefined)
  if (ask === undefined) return refuse('NotConfirmed', `${texts.refusal} Add --yes to do it.`)
  const answer = await ask(`${texts.question} [y/N] `)
  return /^\s*y(es)?\s*$/i.test(answer ?? '') ? E.right(undefined) : refuse('NotConfirmed', texts.declined)
}

const holding = async (dataDirectory: string, change: () => Promise<Outcome>): Promise<Outcome> => {
  const held = await takePidFile(join(dataDirectory, PID_FILE))
  if (E.isRight(held)) {
    try {
      return await change()
    } finally {
      await held.right.release()
    }
  }
  return held.left._tag === 'PidFileHeld'
    ? refuse('StillRunning', `Process ${held.left.pid} is starting or stopping hsmlab on ${dataDirectory}. Try again.`)
    : refuse('NotRemoved', `The file ${held.left.path} cannot be written: ${systemReason(held.left.cause)}.`)
}

/**
 * Runs `change` while no instance runs in the folder and none can start. `beforeStop` can refuse the change before the instance is stopped.
 * A later failure says that it was stopped.
 */
export const whileStopped = async (
  { dataDirectory, stop }: ChangeOptions,
  change: (wasRunning: boolean) => Promise<Outcome>,
  beforeStop?: (runs: boolean) => Promise<E.Either<Problem, void>>,
): Promise<Outcome> => {
  if (!isDataFolder(dataDirectory)) {
    return refuse('NoDataFolder', `${dataDirectory} is not a data folder of hsmlab. Choose one with --data.`)
  }
  const runs = await isRunning(dataDirectory)
  if ((runs && !stop) || (await containersRun(dataDirectory))) {
    return refuse('StillRunning', `hsmlab runs on ${dataDirectory}. Stop it first: ${howToStop(dataDirectory)}`)
  }
  const allowed = await beforeStop?.(runs)
  if (allowed !== undefined && E.isLeft(allowed)) return allowed
  const stopped = runs ? await down(dataDirectory) : undefined
  if (stopped !== undefined && E.isLeft(stopped)) return stopped
  const outcome = await holding(dataDirectory, () => change(runs))
  if (!runs || E.isRight(outcome)) return outcome
  const message = `${outcome.left.message}\nhsmlab was stopped. Start it again with: ${startCommand(dataDirectory)}`
  return E.left({ ...outcome.left, message })
}
