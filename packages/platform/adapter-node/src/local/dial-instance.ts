import { existsSync } from 'node:fs'
import type { Socket } from 'node:net'
import { basename, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { shellWord, visible } from '@hsmlab/base'
import type { InstanceFile, LocalError } from '@hsmlab/operator-api'
import { NOT_RUNNING } from '../remote/connect-failure.ts'
import { type Crash, readCrash, WITHOUT_ERROR } from './crash.ts'
import { findInstance, readInstanceFile } from './instance.ts'
import { isOfContainers, upCommand } from './of-containers.ts'
import { systemReason } from './system-reason.ts'
import { dialUnixSocket } from './unix-socket.ts'

const crashText = (dataDirectory: string, { pid, error }: Crash): string =>
  error === undefined
    ? `Its process ${pid} ended without a clean stop, and left no error in that folder. ${WITHOUT_ERROR} `
    : `Its process ${pid} crashed at ${visible(error.time)}:\n  ${visible(error.stack.split('\n', 1).join())}\nSee the details: hsmlab logs --data ${shellWord(dataDirectory)}\n`

const notRunning = (dataDirectory: string, crash?: Crash): E.Either<LocalError, never> =>
  E.left({
    code: NOT_RUNNING,
    message: `hsmlab is not running on ${dataDirectory}. ${crash ? crashText(dataDirectory, crash) : ''}Start it with: ${upCommand(dataDirectory, '--data', shellWord(dataDirectory))}`,
  })

/** An instance may be running, but its files are damaged or belong to another user. */
const unavailable = (why: string, isOthers: boolean): E.Either<LocalError, never> =>
  E.left({
    code: 'InstanceUnavailable',
    message: `${why}. ${
      isOthers
        ? 'Run this as the user who started hsmlab. To let other users in, start it with: hsmlab up --share DIR'
        : 'Start hsmlab again to replace it.'
    }`,
  })

const isNoPermission = (why: string): boolean => /\(E(?:ACCES|PERM)\)/.test(why)

/** A container mounts the folder at a different path than its host. */
const dialIn = async (dataDirectory: string, socket: string): ReturnType<typeof dialUnixSocket> => {
  const connected = await dialUnixSocket(socket)
  return E.isLeft(connected) && connected.left._tag === 'NobodyListens' && !existsSync(socket)
    ? dialUnixSocket(join(dataDirectory, basename(socket)))
    : connected
}

/**
 * Returns why the last instance on `dataDirectory` has died, or `undefined` if it runs or was stopped. A stop removes the instance file
 * before it closes the sockets. The services of a composition log to their containers, so their folder does not tell.
 */
export const findCrash = async (dataDirectory: string): Promise<Crash | undefined> => {
  const instance = await readInstanceFile(dataDirectory)
  if (instance === undefined || isOfContainers(dataDirectory)) return undefined
  const operator = await dialIn(dataDirectory, instance.controlSocket)
  if (E.isRight(operator)) return void operator.right.destroy()
  // The instance may have stopped since its file was read.
  const hasDied = operator.left._tag === 'NobodyListens' && (await readInstanceFile(dataDirectory)) !== undefined
  return hasDied ? readCrash(dataDirectory, instance.pid) : undefined
}

/** The code stays that of a stopped instance, because clients connect again after it. */
const proxyDown = (dataDirectory: string): E.Either<LocalError, never> =>
  E.left({
    code: NOT_RUNNING,
    message: `hsmlab runs on ${dataDirectory}, but its client proxy is down. See: hsmlab status --data ${shellWord(dataDirectory)}`,
  })

/** Connects to a socket of the instance that runs on `dataDirectory`. */
export const dialInstance = async (
  dataDirectory: string,
  socketOf: (instance: InstanceFile) => string,
): Promise<E.Either<LocalError, Socket>> => {
  const instance = await findInstance(dataDirectory)
  if (E.isLeft(instance)) return unavailable(instance.left, isNoPermission(instance.left))
  if (instance.right === undefined) return notRunning(dataDirectory)
  const socket = socketOf(instance.right)
  const connected = await dialIn(dataDirectory, socket)
  if (E.isRight(connected)) return connected
  if (connected.left._tag === 'NobodyListens') {
    const { controlSocket } = instance.right
    const operator = socket === controlSocket ? connected : await dialIn(dataDirectory, controlSocket)
    if (E.isLeft(operator)) return notRunning(dataDirectory, await findCrash(dataDirectory))
    operator.right.destroy()
    return proxyDown(dataDirectory)
  }
  const why = `The socket ${socket} cannot be used: ${systemReason(connected.left.cause)}`
  return isNoPermission(why) ? unavailable(why, true) : E.left({ code: 'SocketUnavailable', message: why })
}
