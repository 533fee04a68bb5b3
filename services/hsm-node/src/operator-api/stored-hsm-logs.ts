import * as E from 'fp-ts/lib/Either.js'
import { type Base64, toBase64 } from '@hsmlab/base'
import type { Primitives } from '@hsmlab/crypto'
import { type HsmId, HsmIdCodec } from '@hsmlab/domain'
import { describeOpenFailure, inspectLog } from '@hsmlab/event-store'
import {
  type CallResult,
  type HsmNodeHandle,
  LOG_EVENT_BYTES_MAX,
  LOG_EVENT_RECORDS_MAX,
  type LogName,
  type LogOwner,
} from '@hsmlab/operator-api'
import type { DeviceStorage } from '@hsmlab/ports'
import { readDeviceKeys } from '../device/device-key.ts'

export type StoredHsmsDeps = Readonly<{
  engine: Primitives
  storage: DeviceStorage
  /** The logs of the running HSMs. */
  running: LogOwner
  /** Runs `work` with exclusive access to the HSM's log. Returns `undefined` if the HSM is running. */
  whileOff: <A>(hsmId: HsmId, work: () => Promise<A>) => Promise<A | undefined>
}>

/** The whole range is read into `runs`, so that a slow reader does not keep the HSM from starting. */
const readRuns = async (
  { engine, storage }: StoredHsmsDeps,
  hsmId: HsmId,
  macKey: Uint8Array,
  range: Readonly<{ from: number; to: number }>,
  runs: Base64[][],
): CallResult<object> => {
  let bytes = Infinity
  const record = (_position: number, stored: Uint8Array): void => {
    bytes += stored.length
    if (bytes > LOG_EVENT_BYTES_MAX || runs.at(-1)?.length === LOG_EVENT_RECORDS_MAX) {
      runs.push([])
      bytes = stored.length
    }
    runs.at(-1)?.push(toBase64(stored))
  }
  const owner = {
    macKey,
    identity: hsmId,
    replaysRolledBack: true,
    replay: { fromSnapshot: () => false, record, range },
  }
  const read = await inspectLog({ disk: storage.home(hsmId).disk, primitives: engine }, owner)
  return E.isRight(read)
    ? E.right({})
    : E.left({ code: read.left._tag, message: describeOpenFailure(read.left, hsmId) })
}

type StoredHsmLogs = Pick<LogOwner, 'logs'> & Readonly<{ stored: Pick<HsmNodeHandle, 'storedLog' | 'logKey'> }>

/** The logs of all HSMs that an hsm-node has on its disk. */
export const storedHsmLogs = (deps: StoredHsmsDeps): StoredHsmLogs => {
  const { storage, running, whileOff } = deps
  const macKeyOf = async (log: LogName): CallResult<Readonly<{ hsmId: HsmId; macKey: Uint8Array }>> => {
    const missing = E.left({ code: 'MacKeyMissing', message: `The MAC key of ${log}'s log cannot be read.` })
    if (!HsmIdCodec.is(log)) return missing
    const keys = await readDeviceKeys(storage.home(log).deviceKey)
    return E.isLeft(keys) ? missing : E.right({ hsmId: log, macKey: keys.right.macKey })
  }
  return {
    logs: async () => {
      const homes = (await storage.list()).filter(HsmIdCodec.is)
      const live = await running.logs()
      const others = homes.filter((hsmId) => !live.some(({ log }) => log === hsmId))
      return [...live, ...others.map((log) => ({ log, length: 0, is: 'stored' }) as const)]
    },
    stored: {
      logKey: async ({ log }) => {
        const key = await macKeyOf(log)
        return E.isLeft(key) ? key : E.right({ macKey: toBase64(key.right.macKey) })
      },
      storedLog: async ({ log, from = 0, to = Infinity }, { emit }) => {
        const key = await macKeyOf(log)
        if (E.isLeft(key)) return key
        const { hsmId, macKey } = key.right
        const runs: Base64[][] = []
        const read = await whileOff(hsmId, () => readRuns(deps, hsmId, macKey, { from, to }, runs))
        // The HSM has started since it was listed.
        if (read === undefined) {
          return E.map(() => ({}))(
            await running.readLog(log, from, to, (_from, records) => emit({ records: records.map(toBase64) })),
          )
        }
        // A damaged log is returned up to the first damaged record.
        for (const records of runs) if (!(await emit({ records }))) break
        return read
      },
    },
  }
}
