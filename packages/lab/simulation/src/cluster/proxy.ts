import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import {
  type Application,
  type ClusterClient,
  type ClusterFollower,
  connectCluster,
  followClusters,
} from '@hsmlab/client'
import type { HsmId } from '@hsmlab/domain'
import type { Strictness } from '@hsmlab/ports'
import type { Role } from '@hsmlab/protocol'
import type { Zone } from '../bus/network.ts'
import { type Between, nothingBetween } from './between.ts'
import { type Process, startProcess } from './process.ts'
import type { ProxyName } from './programs.ts'
import type { World } from './world.ts'

/** A program, and the user that it logs in as. */
export type Program = Readonly<{
  name: string
  role: Role
  username: string
  password: string
  keyAvailabilityCheck: boolean
  strictness?: Strictness
}>

export type ProxyOptions = Readonly<{
  name: ProxyName
  zone: Zone
  clusterId: string
  /** PEM of the customer's CA. */
  trustAnchor: string
  /** The controller's Ed25519 key, raw. */
  controllerKey: Uint8Array
  programs: ReadonlyArray<Program>
  between?: Between | undefined
}>

/** A client proxy that can be killed and restarted. Its programs log in by themselves. */
export interface Proxy {
  readonly name: ProxyName
  /** Counts the starts of the proxy. */
  readonly incarnation: () => number
  readonly start: () => void
  readonly kill: () => void
  /** Pauses the process. Returns a function that resumes it. */
  readonly pause: () => () => void
  readonly client: () => ClusterClient | undefined
  /** `undefined` while the program or the proxy does not run. */
  readonly application: (program: string) => Application | undefined
  /** Names the program's current process. */
  readonly processOf: (program: string) => string | undefined
  /** Stops a program. Returns a function that starts it again. */
  readonly stopProgram: (program: string) => () => void
  /** Starts `count` more programs at once. Each logs in, lists all keys and exits. */
  readonly herd: (count: number) => () => void
  /** The settings of a program of this proxy. */
  readonly settingsOf: (program: string) => Program | undefined
  /** Connects one more client, as the proxy does for a program with its own addresses. The caller closes it. */
  readonly connectThrough: (address: string) => ClusterClient | undefined
  /** The newest members that the proxy has learned of. Its client may not have applied them yet. */
  readonly knownMembers: () => ReadonlyArray<HsmId> | undefined
  /** Counts the warnings to its programs about successful changes that missed an HSM. */
  readonly warnings: () => number
  /** Whether all programs of the proxy are logged in. */
  readonly isLoggedIn: () => boolean
}

type RunningProgram = Readonly<{ application: Application; process: string }>
type RunningProxy = Readonly<{
  process: Process
  client: ClusterClient
  clusters: ClusterFollower
  connect: (servers: ReadonlyArray<string>) => ClusterClient
  programs: Map<string, RunningProgram>
}>

/** Retries the login until it succeeds. Each attempt times out after 10 s. */
const logIn = async (application: Application, program: Program, isWanted: () => boolean): Promise<void> => {
  while (isWanted()) {
    const result = await application.login(program.role, program.username, utf8Bytes(program.password))
    if (E.isRight(result)) return
  }
}

export const newProxy = (world: World, options: ProxyOptions): Proxy => {
  let running: RunningProxy | undefined
  let incarnation = 0
  let programStarts = 0
  let warnings = 0
  const lastKnown = new Map<string, string>()

  const startProgram = (program: Program): void => {
    if (running === undefined || running.programs.has(program.name)) return
    const { client, process, programs } = running
    programStarts += 1
    const warn = (text: string): void => {
      warnings += 1
      process.logger.log('warn', text)
    }
    const started = {
      application: client.openApplication(program.name, { ...program, warn }),
      process: `${program.name}/${programStarts}`,
    }
    programs.set(program.name, started)
    void logIn(started.application, program, () => process.isAlive() && programs.get(program.name) === started)
  }

  const stopProgram = (name: string): (() => void) => {
    void running?.programs.get(name)?.application.close()
    running?.programs.delete(name)
    return () => options.programs.filter((program) => program.name === name).forEach(startProgram)
  }

  const start = (): void => {
    if (running !== undefined) return
    incarnation += 1
    const process = startProcess(world, options.name, options.zone, { incarnation, wallShiftMicros: () => 0 })
    const env = { ...process, ...(options.between ?? nothingBetween).proxy(process), lastKnown }
    const clusters = followClusters(env, options.controllerKey)
    const connect: RunningProxy['connect'] = (servers) =>
      connectCluster(
        { ...env, certificates: world.certificates, clusters },
        {
          servers,
          hsmCaCertificate: options.trustAnchor,
          retryMode: 'standard',
          controllerKey: options.controllerKey,
          clusterId: options.clusterId,
        },
      )
    running = { process, client: connect([]), clusters, connect, programs: new Map() }
    options.programs.forEach(startProgram)
  }

  const herd = (count: number): (() => void) => {
    let isOver = false
    const [program] = options.programs
    const member = async (application: Application, { isAlive }: Process): Promise<void> => {
      if (program !== undefined) await logIn(application, program, () => isAlive() && !isOver)
      // The call only generates load.
      if (!isOver) void (await application.findKeys({}))
      await application.close()
    }
    for (let i = 0; running !== undefined && i < count; i += 1) {
      void member(running.client.openApplication(`herd-${i}`, { keyAvailabilityCheck: true }), running.process)
    }
    return () => {
      isOver = true
    }
  }

  return {
    name: options.name,
    herd,
    stopProgram,
    incarnation: () => incarnation,
    start,
    kill: () => {
      running?.process.kill()
      running = undefined
    },
    pause: () => running?.process.pause() ?? (() => undefined),
    client: () => running?.client,
    application: (program) => running?.programs.get(program)?.application,
    processOf: (program) => running?.programs.get(program)?.process,
    settingsOf: (program) => options.programs.find(({ name }) => name === program),
    connectThrough: (address) => running?.connect([address]),
    knownMembers: () =>
      running?.clusters
        .list()
        ?.clusters.get(options.clusterId)
        ?.membership.members.map(({ hsmId }) => hsmId),
    warnings: () => warnings,
    isLoggedIn: () =>
      options.programs.every(({ name }) => running?.programs.get(name)?.application.loggedIn() !== undefined),
  }
}
