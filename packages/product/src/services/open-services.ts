import * as E from 'fp-ts/lib/Either.js'
import {
  nodeCertificateVerifier,
  type OpensslEngine,
  processMetrics,
  systemClock,
  systemRandom,
  turnWhenStuck,
} from '@hsmlab/adapter-node'
import type { AvailabilityZone } from '@hsmlab/domain'
import { fromBase64, invariant } from '@hsmlab/event-sourcing'
import type { Logger, MetricSource, Tracer } from '@hsmlab/ports'
import { memoryBus } from '@hsmlab/ports/memory'
import { type FaultState, HsmNodeKeys } from '@hsmlab/protocol/local'
import type { Closers } from '../closers.ts'
import { type Instance, openInstance } from '../instance/instance-folder.ts'
import { describeStartFailure, type StartFailure } from '../start-failure.ts'
import type { Part } from './service.ts'
import { type PartHost, type PartOptions, type OpenPart, readPartKeys } from './open-service.ts'
import { allShown } from './views.ts'

/** Who follows the feed is in this process and keeps up; what it misses it asks the HSMs for. */
const FEED_RETENTION = { entriesMax: 1024, bytesMax: 2 * 1024 * 1024, lasting: false } as const

export type PartsToOpen = Readonly<{
  instance: Instance
  options: PartOptions
  engine: OpensslEngine
  logger: Logger
  tracer: Tracer | undefined
  faults: FaultState
  /** Path of a socket by the name that it has in the data folder. */
  socket: (name: string) => string
  isStarting: () => boolean
  /** Told of each part that opens later: the HSM node of a zone that gets its first HSM. */
  onAdded: (part: OpenPart) => void
}>

/** Parts that run in this process. */
export type OpenParts = ReadonlyMap<Part, OpenPart>

/** Groups the parts by service. */
const byService = (parts: ReadonlyArray<Part>): ReadonlyArray<ReadonlyArray<Part>> =>
  [...new Set(parts.map(({ name }) => name))].map((name) => parts.filter((part) => part.name === name))

/** Opens every part of an instance in this process, in the order of their list. They meet on a bus in memory. */
export const openParts = async (
  { instance, options, engine, logger, tracer, faults, socket, isStarting, onAdded }: PartsToOpen,
  closers: Closers,
): Promise<E.Either<StartFailure, OpenParts>> => {
  const { paths, logsToMake } = instance
  const clock = systemClock
  const bus = memoryBus({ clock, turn: turnWhenStuck(), feedRetention: FEED_RETENTION })
  const open = new Map<Part, OpenPart>()
  const sources: MetricSource[] = [processMetrics()]
  const common = {
    env: { bus, clock, random: systemRandom, logger, tracer, engine, certificates: nodeCertificateVerifier },
    paths,
    options,
    faults,
    loseFeed: async () => bus.loseFeed(),
    hardware: instance.roots,
    neighbours: {
      audit: () => allShown([...open.values()].map(({ shows }) => shows)).audit,
      controllerSide: () => {
        const found = [...open.values()].find((part) => part.controllerSide !== undefined)?.controllerSide
        if (found === undefined) throw new Error('no part in the list has a controller')
        return found
      },
    },
    metrics: () => sources,
    isStarting,
  }
  const hostOf = (part: Part, { keys }: Instance = instance): PartHost => ({
    ...common,
    startHsmNode,
    keys: { path: paths.keyFile(part.keyFile), content: keys.get(part) },
    isLogToMake: (folder) => logsToMake.some((log) => log.folder === folder),
    socketAt: (variable) => socket(part.sockets?.[variable] ?? ''),
  })

  const keep = (part: Part, running: OpenPart): void => {
    open.set(part, running)
    sources.push(running.metrics)
    closers.push(running.close)
  }

  /** The zone's keys are written first, so that every later start has its HSM node. */
  const startHsmNode = async (zone: AvailabilityZone): Promise<E.Either<string, Uint8Array>> => {
    const failed = (failure: StartFailure) => E.left(describeStartFailure(failure, paths.root))
    const grown = await openInstance(paths.root, engine, systemRandom, [zone])
    if (E.isLeft(grown)) return failed(grown.left)
    const part = grown.right.parts.find((each) => each.zone === zone)
    invariant(part !== undefined, 'an instance has the zones that it is opened with')
    const host = hostOf(part, grown.right)
    const keys = readPartKeys(host, HsmNodeKeys)
    if (E.isLeft(keys)) return failed(keys.left)
    const running = await part.open(host)
    if (E.isLeft(running)) return failed(running.left)
    keep(part, running.right)
    onAdded(running.right)
    return E.right(fromBase64(keys.right.channelKey.publicKey))
  }

  for (const parts of byService(instance.parts)) {
    const opened = await Promise.all(parts.map(async (part) => [part, await part.open(hostOf(part))] as const))
    let failure: E.Either<StartFailure, never> | undefined
    for (const [part, result] of opened) {
      if (E.isLeft(result)) {
        failure ??= result
        continue
      }
      keep(part, result.right)
    }
    if (failure !== undefined) return failure
  }
  return E.right(open)
}
