import { randomUUID } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { systemClock } from '@hsmlab/adapter-node'
import { readHostLosses, readServiceKeys, systemReason, writeSecretFile } from '@hsmlab/adapter-node/local'
import { isoTime, mutex } from '@hsmlab/base'
import { type FolderReport, type HostLoss, missingRecordsText, Watermark } from '@hsmlab/operator-api'
import type { Logger } from '@hsmlab/ports'
import type { Instance } from '../data-folder/instance-folder.ts'
import { type Refusal, refusal } from '../link/refusal.ts'
import type { StartFailure } from '../start-failure.ts'
import { findGap, type Gap } from './find-gap.ts'
import { beginRun } from './folder-watermarks.ts'

/** The last watermark of a joined service, and the address from which it came. */
const Entry = t.strict({ checkpoint: Watermark, isStopped: t.boolean, address: t.string })
type Entry = t.TypeOf<typeof Entry>

/** `keys/checkpoints.json`, by title. */
const Entries = t.record(t.string, Entry)

/** `check`: before a start. `restore`: the same, but an older copy is accepted. `run`: the folder is in use. */
export type FolderUse = 'check' | 'restore' | 'run'

/** `refusalText` builds the message from the result of `staleCause`. The default is for a joined host. */
export type ReportingService = Readonly<{ title: string; address: string; refusalText?: (cause: string) => string }>

/** The operator's records of the folders of joined services. Functions reject with the system's error if a loss cannot be stored. */
export interface Ledger {
  /** Refuses a folder that lacks changes which the service has reported. */
  readonly admit: (service: ReportingService, report: FolderReport, use: FolderUse) => Promise<E.Either<Refusal, void>>
  /** Stores a later watermark of the admitted run. False: another run was admitted since. */
  readonly advance: (title: string, watermark: Watermark) => Promise<boolean>
  readonly lastSeen: (title: string) => Watermark | undefined
  readonly remove: (title: string) => Promise<void>
  readonly recordLoss: (loss: Omit<HostLoss, 'id' | 'atMicros'>) => Promise<void>
  /** Begins another run, so that all earlier copies of the operator's volume are outdated. */
  readonly nextRun: () => Promise<void>
  /** The records of which each joined service keeps a copy. */
  readonly copies: () => Promise<Readonly<{ operator: Watermark; losses: ReadonlyArray<HostLoss> }>>
}

/** How long the watermark of the operator's own logs is cached for all links. */
const OWN_WATERMARK_MILLIS = 200

/** Completes a sentence whose subject is an outdated folder. */
export const staleCause = (title: string, { checkpoint: watermark, address }: Entry, { missing }: Gap): string => {
  const time = isoTime(watermark.atMicros)
  return missing.length === 0
    ? `may lack changes: ${title} has run without this copy on ${address} at ${time}`
    : `lacks at least ${missingRecordsText(missing)}, which ${title} had on ${address} at ${time}`
}

const outdatedFolderText = (cause: string): string =>
  `This data folder is an outdated copy, and ${cause}. Start the current folder instead. If that is lost, accept the loss with: hsmlab join --restore`

export const gapOf = ({ runs }: FolderReport, { checkpoint, isStopped }: Entry): Gap | undefined =>
  findGap(runs, { ...checkpoint, isStopped })

export const restoredLoss = (id: string, service: string, seen: Watermark, { missing }: Gap): HostLoss => ({
  id,
  atMicros: systemClock.wallMicros(),
  service,
  kind: 'restored',
  missing,
  lastSeenMicros: seen.atMicros,
})

export const readEntries = async (
  paths: Instance['paths'],
): Promise<E.Either<StartFailure, t.TypeOf<typeof Entries>>> => {
  const path = paths.keyFile('checkpoints')
  const read = await readServiceKeys(path, Entries)
  if (E.isRight(read)) return read
  return read.left._tag === 'InstanceKeysMissing' ? E.right({}) : E.left({ _tag: 'WatermarksDamaged', path })
}

/** Opens the records before any service on the operator's host starts. Rejects with the system's error. */
export const openLedger = async (
  { paths, services }: Pick<Instance, 'paths' | 'services'>,
  logger: Logger,
  hasOwnVolume = false,
): Promise<E.Either<StartFailure, Ledger>> => {
  const path = paths.keyFile('checkpoints')
  const [read, readLosses] = [await readEntries(paths), await readHostLosses(paths.root)]
  if (E.isLeft(read)) return read
  if (E.isLeft(readLosses)) return E.left({ _tag: 'ServiceFailed', message: readLosses.left.message })
  const entries = new Map(Object.entries(read.right))
  let losses = readLosses.right
  const ownServices = hasOwnVolume ? [] : services
  let own = await beginRun(paths.root, ownServices)
  let ownWatermark: Readonly<{ atMillis: number; value: Promise<Watermark> }> | undefined
  let isUnsaved = false
  const inTurn = mutex()

  /** A full disk must not block admission: the entries in memory still apply. */
  const setEntry = async (title: string, entry: Entry | undefined): Promise<void> => {
    const hadFailed = isUnsaved
    if (!hadFailed && isDeepStrictEqual(entries.get(title), entry)) return
    if (entry === undefined) entries.delete(title)
    else entries.set(title, entry)
    try {
      await writeSecretFile(path, `${JSON.stringify(Object.fromEntries(entries))}\n`)
      isUnsaved = false
    } catch (cause) {
      if (!hadFailed) logger.log('error', `${path} cannot be written: ${systemReason(cause)}`)
      isUnsaved = true
    }
  }

  const addLosses = async (more: ReadonlyArray<HostLoss>): Promise<void> => {
    const added = more.filter(({ id }) => !losses.some((known) => known.id === id))
    if (added.length === 0) return
    const all = [...losses, ...added].sort((one, other) => one.atMicros - other.atMicros)
    await writeSecretFile(paths.hostLosses, `${JSON.stringify({ losses: all }, undefined, 2)}\n`)
    losses = all
    for (const { service, kind } of added) logger.log('warn', 'data was lost with a host', { service, kind })
  }

  /** Several joined services may reveal the same restore. The first run after the restore is the id of the loss. */
  const ownLoss = (seen: Watermark | undefined): ReadonlyArray<HostLoss> => {
    const { runs } = own.report()
    // The operator's volume has no logs, so only its runs identify it.
    const gap = seen && findGap(runs, { ...seen, isStopped: !hasOwnVolume })
    if (seen === undefined || gap === undefined) return []
    const next = runs[runs.findIndex((each) => each === gap.base) + 1] ?? gap.base
    return [restoredLoss(`operator/${next?.run ?? ''}`, 'operator', seen, gap)]
  }

  const admit: Ledger['admit'] = async ({ title, address, refusalText = outdatedFolderText }, report, use) => {
    await addLosses(report.losses)
    await addLosses(ownLoss(report.operator))
    const [entry, watermark] = [entries.get(title), report.runs.at(-1)]
    const gap = entry && gapOf(report, entry)
    if (entry !== undefined && gap !== undefined) {
      if (use !== 'restore') return refusal('StaleFolder', refusalText(staleCause(title, entry, gap)))
      await addLosses([restoredLoss(randomUUID(), title, entry.checkpoint, gap)])
    } else if (use !== 'run') return E.right(undefined)
    const isStopped = use === 'restore' || report.isStopped === true
    return E.right(await setEntry(title, watermark && { checkpoint: watermark, isStopped, address }))
  }

  return E.right({
    admit: (...args) => inTurn(() => admit(...args)),
    advance: (title, watermark) =>
      inTurn(async () => {
        const entry = entries.get(title)
        if (entry?.checkpoint.run !== watermark.run) return false
        if (watermark.step >= entry.checkpoint.step) await setEntry(title, { ...entry, checkpoint: watermark })
        return true
      }),
    lastSeen: (title) => entries.get(title)?.checkpoint,
    remove: (title) => inTurn(() => setEntry(title, undefined)),
    recordLoss: (loss) => inTurn(() => addLosses([{ ...loss, id: randomUUID(), atMicros: systemClock.wallMicros() }])),
    nextRun: async () => {
      own = await beginRun(paths.root, ownServices)
      ownWatermark = undefined
    },
    copies: async () => {
      const atMillis = performance.now()
      if (ownWatermark === undefined || atMillis - ownWatermark.atMillis > OWN_WATERMARK_MILLIS) {
        ownWatermark = { atMillis, value: own.watermark() }
      }
      return { operator: await ownWatermark.value, losses }
    },
  })
}
