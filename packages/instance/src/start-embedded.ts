import * as E from 'fp-ts/lib/Either.js'
import { levelFolders } from '@hsmlab/adapter-leveldb'
import { systemClock, systemRandom } from '@hsmlab/adapter-node'
import { removeInstanceFile, serveUnixSocket, trackFileShortage, writeInstanceFile } from '@hsmlab/adapter-node/local'
import { faultHits, KIT_CALL } from '@hsmlab/faults'
import type { InstanceFile } from '@hsmlab/operator-api'
import { callProfiler } from '@hsmlab/profile'
import { abandon, closeAll, type Closers } from './closers.ts'
import { openMemoryLogs, writeMemoryLogs } from './data-folder/memory-logs.ts'
import { takeDataFolder } from './data-folder/take-data-folder.ts'
import { type EmbeddedOptions, type EmbeddedServices, openEmbeddedServices } from './embedded-services.ts'
import { openOperatorServer } from './operator/open-operator-server.ts'
import type { ReadyMade } from './ready-made/make-ready-made.ts'
import { dropCheckpoint } from './reset/checkpoint-folder.ts'
import { lastingSocket } from './reset/lasting-socket.ts'
import { logLengths } from './reset/log-lengths.ts'
import { removeRunMarkers } from './reset/remove-run-markers.ts'
import { resetControl } from './reset/reset-control.ts'
import { snapshotRequests } from './reset/snapshot-requests.ts'
import { openActivity } from './services/activity.ts'
import { nodeCallMemory } from './services/node-call-memory.ts'
import type { StartFailure } from './start-failure.ts'

/** The size that our module and the JCE provider expect. */
const RESET_ID_BYTES = 8

/** A running instance in this process. */
export interface EmbeddedInstance {
  readonly instance: InstanceFile
  readonly readyMade: ReadyMade | undefined
  /** Resolves when a stop is requested (`hsmlab down`). */
  readonly stopRequested: Promise<void>
  readonly stop: () => Promise<void>
}

/** An instance in this process, which can be called without its sockets. */
export type EmbeddedHere = EmbeddedInstance &
  Pick<EmbeddedServices, 'clients'> &
  Readonly<{
    /** Adds a listener for a reset or a kill of the client proxy, which close the clients. */
    onClientsEnded: (listener: () => void) => void
    /** Runs a call of one of these clients, which passes no listener, and reports it like a request. */
    runClientCall: <A>(method: string, run: () => Promise<A>) => Promise<A>
  }>

/** Starts all services in this process. Data that cannot be opened is reported and left unchanged. */
export const startEmbedded = async (options: EmbeddedOptions): Promise<E.Either<StartFailure, EmbeddedHere>> => {
  const held = await takeDataFolder(options.dataDirectory)
  if (E.isLeft(held)) return held
  const ofServices: Closers = []
  const closeServices = (): Promise<void> => closeAll(ofServices)
  const programs = lastingSocket()
  const closers: Closers = [held.right, () => dropCheckpoint(options.dataDirectory), closeServices, programs.close]
  await dropCheckpoint(options.dataDirectory)

  const inMemory = options.isTemporary === true ? openMemoryLogs(options.dataDirectory) : E.right(undefined)
  if (E.isLeft(inMemory)) return abandon(closers, inMemory.left)
  const memory = inMemory.right
  const writeLogs = memory && (() => writeMemoryLogs(memory, options.dataDirectory))

  let isStarting = true
  let isDiscarding = false
  let resetId: Uint8Array | undefined
  const profiler = () => callProfiler(systemClock, () => isStarting)
  const { logs, takeSnapshots } = snapshotRequests(memory ?? levelFolders)
  // Counting slows the calls until a fault is hit, so only instances for tests do it.
  const hits = options.allowReset === true || options.requireHit === true ? faultHits(() => isStarting) : undefined
  const activity = openActivity((event) => hits?.note(event))
  const endListeners: Array<() => void> = []
  const endClients = (): void => endListeners.forEach((listener) => listener())
  const dropPrograms = (): Promise<void> => {
    endClients()
    return programs.close()
  }
  const lasting = {
    dropPrograms,
    writeLogs,
    activity,
    logs,
    isStarting: () => isStarting,
    isDiscarding: () => isDiscarding,
    resetId: () => resetId,
    servePrograms: options.allowReset === true ? programs.serve : serveUnixSocket,
    profilers: { pkcs11: profiler(), aws: profiler() },
    callMemories: {
      pkcs11: nodeCallMemory('pkcs11', systemClock, () => isStarting, hits),
      aws: nodeCallMemory('aws', systemClock, () => isStarting, hits),
    },
  }
  const opened = await openEmbeddedServices(options, lasting, ofServices)
  if (E.isLeft(opened)) return abandon(closers, opened.left)
  let current = opened.right
  const { root, file } = current

  let isStopRequested = false
  let requestStop = (): void => undefined
  const stopRequested = new Promise<void>((resolve) => {
    requestStop = () => {
      isStopRequested = true
      resolve()
    }
  })
  // After `hsmlab down`, the data folder of a temporary instance can be read and started like any other.
  closers.push(async () => {
    isDiscarding = memory !== undefined && !isStopRequested
    const written = isDiscarding ? undefined : await writeLogs?.()
    if (written !== undefined && E.isLeft(written)) options.logger.log('error', written.left.message)
  })
  const resets = resetControl(options.allowReset === true, options.requireHit === true)
  const operator = await openOperatorServer({
    ...current.controlled,
    logs,
    onCall: activity.noteOperatorCall,
    requestCount: activity.count,
    onUserFault: hits?.add,
    logger: options.logger,
    runMode: 'embedded',
    root,
    console: options.console,
    controlSocket: file.controlSocket,
    dataDirectory: root,
    file: () => file,
    version: options.version,
    strict: options.strict,
    allowedRules: options.allowedRules,
    hasIam: options.iam !== undefined,
    stop: requestStop,
    resetHandlers: resets.handlers,
    isTemporary: options.isTemporary,
    writeLogs,
  })
  if (E.isLeft(operator)) return abandon(closers, operator.left)
  closers.push(operator.right.close)

  const findFileShortage = trackFileShortage()
  const created = await current.makeReady(options)
  // The set-up takes a refused connection for a stopped controller, and goes on without a cluster.
  const files = findFileShortage()
  if (files !== undefined) return abandon(closers, { _tag: 'TooManyOpenFiles', files })
  if (E.isLeft(created)) return abandon(closers, created.left)
  resets.open({
    root,
    logger: options.logger,
    operator: operator.right,
    requestStop,
    memory,
    logLengths: (cut = false) => logLengths(root, cut),
    takeSnapshots,
    activity,
    hits,
    release: () => {
      activity.noteChange()
      current.release()
    },
    closeServices: async (scope, continued) => {
      isDiscarding = true
      await (scope === 'all' ? closeServices() : current.closeRegion())
      isDiscarding = false
      if (scope === 'all') await removeRunMarkers(root)
      for (const { counts } of Object.values(lasting.callMemories)) {
        for (const text of counts.keys()) if (!continued.includes(text)) counts.delete(text)
      }
    },
    openServices: async (scope) => {
      if (scope === 'region') return E.map(() => current.controlled)(await current.openRegion())
      isStarting = true
      resetId = systemRandom.bytes(RESET_ID_BYTES)
      endClients()
      const port = options.port || Number(new URL(file.endpoint).port)
      const next = await openEmbeddedServices({ ...options, port }, lasting, ofServices)
      if (E.isLeft(next)) return next
      current = next.right
      // Fixtures and switches are part of the checkpoint.
      const check = () => current.makeReady({ empty: options.empty })
      const remade = await (options.empty ? check() : activity.ignoringOwn(check))
      return E.isLeft(remade) ? remade : E.right(current.controlled)
    },
    untilReady: (wait) => wait(current.ready()).finally(() => (isStarting = false)),
  })
  await writeInstanceFile(root, file)
  closers.push(() => removeInstanceFile(root), resets.close)
  isStarting = false

  let stopping: Promise<void> | undefined
  return E.right({
    instance: file,
    readyMade: created.right,
    stopRequested,
    clients: () => current.clients(),
    onClientsEnded: (listener) => void endListeners.push(listener),
    runClientCall: (method, run) => {
      activity.noteChange()
      hits?.noteCall(KIT_CALL + method)
      // A fault may have begun during the call.
      return run().finally(() => hits?.note('hsm'))
    },
    stop: () => (stopping ??= closeAll(closers)),
  })
}
