import * as E from 'fp-ts/lib/Either.js'
import { auditHandlers, localAuditReader } from '@hsmlab/audit-sink'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import { recordKey } from '@hsmlab/event-store'
import { hsmHandlers, runningHsmLogs } from '@hsmlab/hsm-node'
import {
  type AuditHandle,
  faultHandlers,
  type FaultState,
  type HsmNodeHandle,
  LOG_EVENT_RECORDS_MAX,
  logHandlers,
  type LogOwner,
} from '@hsmlab/operator-api'
import { type Clock, sleep } from '@hsmlab/ports'
import { compareBytes } from '@hsmlab/ports/memory'
import type { Cluster, Machine } from '@hsmlab/simulation/cluster'
import { UP } from '../commands.ts'

/** The operator's handles for simulated machines. Inspecting a machine takes no simulated time and does not affect the run. */

type Disk = ReturnType<Machine['disks']> extends ReadonlyMap<string, infer Each> ? Each : never

const BOOT_LOOK_MILLIS = 10

const NO_LOG = E.left({ code: 'SwitchedOff', message: 'This log is not open.' })

/** Reads records directly from the disk, because the store would consume simulated time. */
export const readDisk = async (
  disk: Disk | undefined,
  length: number | undefined,
  [from, to]: readonly [from: number, to: number],
  visit: Parameters<LogOwner['readLog']>[3],
): ReturnType<LogOwner['readLog']> => {
  if (disk === undefined || length === undefined) return NO_LOG
  const entries = disk.stored()
  const begin = recordKey(from)
  const first = entries.findIndex(({ key }) => compareBytes(key, begin) >= 0)
  const records = entries.slice(first, first + Math.min(to, length) - from).map(({ value }) => value)
  for (let at = 0; at < records.length; at += LOG_EVENT_RECORDS_MAX) {
    if (!(await visit(from + at, records.slice(at, at + LOG_EVENT_RECORDS_MAX)))) break
  }
  return E.right(length)
}

const noFiles = async () => E.left({ code: 'NotPossibleHere', message: `This needs files. Open a terminal: ${UP}` })

export const machineHandle = (
  machine: Machine,
  clock: Clock,
  engine: Parameters<typeof logHandlers>[1],
  setFaults: (state: FaultState) => void,
): HsmNodeHandle => {
  const running = runningHsmLogs(machine.hsmNode)
  const readLog: LogOwner['readLog'] = async (log, from, to, visit) => {
    const offered = (await running.logs()).find((each) => each.log === log)
    return readDisk(machine.disks().get(log), offered?.length, [from, to], visit)
  }
  return {
    ...hsmHandlers(machine.hsmNode),
    ...logHandlers({ ...running, readLog }, engine),
    ...faultHandlers(setFaults),
    availabilityZone: machine.zone,
    storedLog: noFiles,
    logKey: noFiles,
    crash: async () => {
      machine.killProcess()
      return E.right({})
    },
    restart: async () => {
      machine.start()
      while (machine.hsmNode() === undefined) await sleep(clock, BOOT_LOOK_MILLIS)
      return E.right({})
    },
    harmHsm: async ({ fault }) => {
      const hsmNode = machine.hsmNode()
      if (fault.fault === 'tamper' && hsmNode !== undefined)
        return E.map(() => ({}))(await hsmNode.zeroizeHsm(fault.hsm))
      return E.left({ code: 'NotPossibleHere', message: `${fault.fault} needs files. Open a terminal: ${UP}` })
    },
  }
}

type AuditSink = NonNullable<ReturnType<Cluster['audit']['sink']>>

/** Caches the sink's existing and new audit records. */
export const keepAudit = async (sink: AuditSink): Promise<AuditHandle> => {
  // A flush would take simulated time, which does not pass while the playground is paused.
  const local = localAuditReader({ ...sink, flush: async () => undefined })
  const records: ChainedAuditRecord[] = []
  const newest = new Map<string, number>()
  const keep = (found: ReadonlyArray<ChainedAuditRecord>): void => {
    for (const each of found) {
      const { hsmId, sequence } = each.record
      if (sequence <= (newest.get(hsmId) ?? -1)) continue
      newest.set(hsmId, sequence)
      records.push(each)
    }
  }
  // Records that arrive during the read are queued behind the older records.
  let waiting: ChainedAuditRecord[] | undefined = []
  sink.onRecords((found) => {
    if (waiting === undefined) keep(found)
    else waiting.push(...found)
  })
  // The sink has just opened its simulated disk, and the playground injects no disk faults.
  void (await local.read({}, async (found) => {
    keep(found)
    return true
  }))
  keep(waiting)
  waiting = undefined
  return auditHandlers(sink, {
    ...local,
    // Served from the cache, because the sink would read its disk, which takes simulated time.
    read: async ({ hsmId, from = 0, to = Infinity }, visit) => {
      const isWanted = ({ record }: ChainedAuditRecord): boolean =>
        (hsmId === undefined || record.hsmId === hsmId) && record.sequence >= from && record.sequence < to
      await visit(records.filter(isWanted))
      return E.right(undefined)
    },
  })
}
