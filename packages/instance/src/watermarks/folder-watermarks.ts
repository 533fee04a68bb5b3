import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { systemClock } from '@hsmlab/adapter-node'
import { readServiceKeys, writeSecretFile } from '@hsmlab/adapter-node/local'
import { mutex } from '@hsmlab/base'
import { FolderReport, type HostLoss, type Watermark } from '@hsmlab/operator-api'
import { hashOf } from '../link/roster.ts'
import type { Service } from '../services/service.ts'
import { RUNS_MAX } from './find-gap.ts'
import { type LogHead, logHeads } from './log-heads.ts'

/** `services/checkpoints.json`. `repairs`: the newest repair of each log at the last watermark. */
const WatermarkFile = t.strict({ report: FolderReport, repairs: t.record(t.string, t.string) })
type WatermarkFile = t.TypeOf<typeof WatermarkFile>

/** A joined service's copies of the operator's records. */
type Copies = Pick<FolderReport, 'operator' | 'losses'>

/** The watermarks of the current run on a data folder. Each watermark is written to disk before it is returned. */
export interface FolderRun {
  readonly report: () => FolderReport
  /** Reads the log heads, and stores a watermark if they have changed. If that fails, returns the previous watermark. */
  readonly watermark: (copies?: Copies) => Promise<Watermark>
}

const pathOf = (root: string): string => join(root, 'services', 'checkpoints.json')

/** A damaged file counts as missing: `reportOf` then identifies the folder by its logs. */
const readStored = async (root: string): Promise<WatermarkFile | undefined> => {
  const read = await readServiceKeys(pathOf(root), WatermarkFile)
  return E.isRight(read) ? read.right : undefined
}

const write = (root: string, file: WatermarkFile): Promise<void> =>
  writeSecretFile(pathOf(root), `${JSON.stringify(file)}\n`)

const stateOf = (heads: ReadonlyArray<LogHead>): Pick<Watermark, 'digest' | 'records'> => ({
  digest: hashOf(JSON.stringify(heads.map(({ log, hash }) => [log, hash]))),
  records: Object.fromEntries(heads.map(({ log, records }) => [log, records])),
})

const repairsOf = (heads: ReadonlyArray<LogHead>): WatermarkFile['repairs'] =>
  Object.fromEntries(heads.flatMap(({ log, repair }) => (repair === '' ? [] : [[log, repair]])))

/** Only a repair shortens a log. Otherwise the log comes from an older copy than the watermark file. */
const hasOlderLog = (heads: ReadonlyArray<LogHead>, last: Watermark, repairs: WatermarkFile['repairs']): boolean =>
  heads.some(({ log, records, repair }) => records < (last.records[log] ?? 0) && repair <= (repairs[log] ?? ''))

/** If the watermark file is missing or does not match the logs, the folder is identified by the logs alone. */
const reportOf = (stored: WatermarkFile | undefined, heads: ReadonlyArray<LogHead>): FolderReport => {
  const { report = { runs: [], losses: [] }, repairs = {} } = stored ?? {}
  const [last, state] = [report.runs.at(-1), stateOf(heads)]
  return last === undefined || hasOlderLog(heads, last, repairs)
    ? { ...report, runs: [{ run: state.digest, step: 0, atMicros: 0, ...state }] }
    : { ...report, runs: [...report.runs.slice(0, -1), { ...last, ...state }] }
}

/** Describes a data folder whose services are stopped, and changes nothing. Rejects with the system's error. */
export const readFolderReport = async (root: string, services: ReadonlyArray<Service>): Promise<FolderReport> =>
  reportOf(await readStored(root), await logHeads(root, services))

/** Makes an outdated folder the successor of the watermark `seen`. Its service must be stopped. Rejects with the system's error. */
export const continueAfter = async (root: string, service: Service, seen: Watermark, loss: HostLoss): Promise<void> => {
  const heads = await logHeads(root, [service])
  const before = reportOf(await readStored(root), heads)
  const next = { run: randomUUID(), step: seen.step + 1, atMicros: loss.atMicros, ...stateOf(heads) }
  const report = { ...before, runs: [seen, next], losses: [...before.losses, loss] }
  await write(root, { report, repairs: repairsOf(heads) })
}

/** Adds a run to a data folder, before its logs are opened. Rejects with the system's error. */
export const beginRun = async (root: string, services: ReadonlyArray<Service>): Promise<FolderRun> => {
  const atStart = await logHeads(root, services)
  const before = reportOf(await readStored(root), atStart)
  const run = randomUUID()
  const after = (previous: Watermark | undefined, heads: ReadonlyArray<LogHead>): Watermark => ({
    run,
    step: (previous?.step ?? 0) + 1,
    atMicros: systemClock.wallMicros(),
    ...stateOf(heads),
  })
  let last = after(before.runs.at(-1), atStart)
  let stored: WatermarkFile = {
    report: { ...before, runs: [...before.runs, last].slice(-RUNS_MAX) },
    repairs: repairsOf(atStart),
  }
  await write(root, stored)

  const update = async (copies: Copies | undefined): Promise<void> => {
    const heads = await logHeads(root, services)
    const current = stateOf(heads).digest === last.digest ? last : after(last, heads)
    const report = { ...stored.report, ...copies, runs: [...stored.report.runs.slice(0, -1), current] }
    const next = { report, repairs: repairsOf(heads) }
    if (isDeepStrictEqual(next, stored)) return
    // A process that is slow to exit must not remove the run of its successor.
    const onDisk = (await readStored(root))?.report.runs ?? []
    if (onDisk.slice(0, -1).some((each) => each.run === run)) return
    await write(root, next)
    ;[stored, last] = [next, current]
  }
  const inTurn = mutex()
  return {
    report: () => stored.report,
    watermark: async (copies) => {
      // The services report a full disk themselves, and the next call tries again.
      await inTurn(() => update(copies)).catch(() => undefined)
      return last
    },
  }
}
