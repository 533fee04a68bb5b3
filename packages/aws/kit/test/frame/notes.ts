import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import type { ServiceModel } from '@hsmlab/aws-front'
import { invariant } from '@hsmlab/base'
import { nobleEngine } from '@hsmlab/crypto/noble'
import { type EventOf, tableFacts } from '@hsmlab/event-sourcing'
import type { Disk, DiskSpace } from '@hsmlab/ports'
import { memoryDisk, memoryLogger, seededRandom, virtualClock } from '@hsmlab/ports/memory'
import {
  decisions,
  openService,
  type RunningService,
  type ServiceDefinition,
  type ServiceEnv,
} from '../../src/index.ts'

const EVENTS = {
  NoteWritten: t.strict({ name: t.string, expiresAt: t.number }),
  NoteRenewed: t.strict({ name: t.string }),
  NoteDeleted: t.strict({ name: t.string }),
} as const
export type NoteEvent = EventOf<typeof EVENTS, keyof typeof EVENTS>
type Notes = Map<string, number>

export const NEVER = 9e15
export const { change, decided, settled } = decisions<Notes, NoteEvent>()

/** A minimal service that stores expiring notes. `seen` counts the frame's calls to it. */
export const notesService = (stateVersion = 1) => {
  const seen = { evolved: 0, swept: 0, started: 0, dueRuns: 0 }
  const definition: ServiceDefinition<Notes, NoteEvent, ServiceEnv, RunningService> = {
    name: 'notes',
    title: 'Notes',
    facts: tableFacts('a fact of notes', EVENTS),
    empty: () => new Map(),
    evolve: (notes, { event }) => {
      seen.evolved += 1
      if (event.type === 'NoteRenewed') invariant(notes.has(event.name), 'a note is written before it is renewed')
      if (event.type === 'NoteDeleted') notes.delete(event.name)
      else notes.set(event.name, event.type === 'NoteWritten' ? event.expiresAt : NEVER)
      return notes
    },
    stateVersion,
    canonical: (notes) => JSON.stringify([...notes]),
    summary: ({ size }) => ({ size }),
    internalError: { code: 'InternalFailure', status: 500 },
    makesRoom: ({ type }) => type === 'NoteDeleted',
    load: async () => ({
      models: [],
      open: async ({ now }, log) => {
        const List = { run: () => settled({ log }, E.right({ names: [...log.state().keys()] })) }
        const expire = async (): Promise<ReadonlyArray<string>> => {
          seen.dueRuns += 1
          const names = [...log.state()].filter(([, at]) => at <= now()).map(([name]) => name)
          const events = names.map((name) => ({ type: 'NoteDeleted', name }) as const)
          return E.isRight(await change({ log }, () => decided(events, undefined))) ? names : []
        }
        return E.right({
          services: [{ model: {} as ServiceModel, rows: { List } }],
          due: {
            nextDue: () => [...log.state().values()].filter((at) => at < NEVER).toSorted((a, b) => a - b)[0],
            run: expire,
          },
          removeUnnamed: async () => void (seen.swept += 1),
          start: () => void (seen.started += 1),
        })
      },
    }),
  }
  return { definition, seen }
}

/** The ports of a service, with an in-memory disk that a test can make fail. */
export const notesWorld = () => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => void setImmediate(resolve)) })
  const random = seededRandom('notes')
  const env = {
    clock,
    random,
    logger: memoryLogger(),
    engine: nobleEngine({ random }),
    rootKey: new Uint8Array(32),
    now: clock.wallMicros,
  }
  const sound = memoryDisk()
  const faults = { failing: undefined as 'batch' | 'head' | undefined, isLow: false, hasReserve: false }
  const FULL = E.left({ _tag: 'StoreFull' } as const)
  const disk: Disk = {
    open: async (create) => {
      const opened = await sound.open(create)
      if (E.isLeft(opened)) return opened
      const { batch } = opened.right
      return E.right({
        ...opened.right,
        batch: async (operations) => (faults.failing === 'batch' ? FULL : batch(operations)),
      })
    },
    nvram: {
      ...sound.nvram,
      write: async (cell) => (faults.failing === 'head' ? FULL : sound.nvram.write(cell)),
    },
  }
  const space: DiskSpace = {
    isLow: () => faults.isLow,
    keepReserve: () => void (faults.hasReserve ||= !faults.isLow),
    releaseReserve: () => void (faults.hasReserve = false),
  }
  let create = true
  const open = async (stateVersion?: number) => {
    const { definition, seen } = notesService(stateVersion)
    const opened = await openService(definition, env, { disk, space, create })
    create = false
    if (E.isLeft(opened)) throw new Error(opened.left._tag)
    const { log, services } = opened.right
    opened.right.start()
    const resultOf = <A>(outcome: E.Either<Readonly<{ message: string }>, A>) =>
      E.isLeft(outcome) ? outcome.left.message : outcome.right
    return {
      ...opened.right,
      definition,
      seen,
      record: async (...events: ReadonlyArray<NoteEvent>) =>
        resultOf(await change({ log }, () => decided(events, 'done'))),
      list: async () => resultOf(await services[0]!.rows['List']!.run({}, undefined as never)),
    }
  }
  return { env, clock, disk, faults, open }
}

export const written = (name: string, expiresAt = NEVER): NoteEvent => ({ type: 'NoteWritten', name, expiresAt })
