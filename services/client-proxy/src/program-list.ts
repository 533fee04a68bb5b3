import { fromBase64, utf8Text } from '@hsmlab/base'
import type { FailedCall, NeedsWatch, ProgramWatch } from '@hsmlab/client'
import { isFailure, programName, type ProgramTraffic } from '@hsmlab/operator-api'
import { CLIENT_TOOLS, type ClientTool, type Clock } from '@hsmlab/ports'
import type { KeyView } from '@hsmlab/protocol'
import { ownFix } from './own-fix.ts'
import type { OwnSettings, RemoteProgram } from './settings-files.ts'

/** The settings with which a process started. `current` reads them as a new process would. Equal starts have equal ids. */
export type ProgramStart = Readonly<{
  id: string
  current: (tool: ClientTool) => Promise<OwnSettings | undefined>
  remote: RemoteProgram | undefined
  /** A Java program has built its settings, and reads no file. */
  isInCode: boolean
  wanted?: string | undefined
}>

/** `keys` has the labels of token keys by their handles. */
type ClusterNeeds = { readonly keys: Map<number, string>; createsKeys: boolean }

/** All processes with one name and client SDK. Times are monotonic milliseconds. */
export type ProgramRow = {
  readonly name: string
  readonly client: ClientTool
  readonly users: Set<string>
  readonly needs: Map<string, ClusterNeeds>
  readonly processes: Set<Readonly<{ start?: ProgramStart }>>
  lastStart?: ProgramStart
  isLoginRefused: boolean
  calls: number
  failed: number
  failedAt: number
  leftAt: number
}

export type WatchedProgram = ProgramWatch & Readonly<{ starts: (start: ProgramStart) => void }>

type Kind = 'pkcs11' | 'cloudhsm-cli'

/** The programs of one client proxy. */
export interface ProgramList {
  readonly watch: (kind: Kind) => WatchedProgram
  /** The programs that are connected, or had a failure recently. `lingers` adds those that have just exited, so that a view does not flicker. */
  readonly rows: (lingers: boolean) => ReadonlyArray<ProgramRow>
  /** The failed calls by kind and user since the start. */
  readonly failures: () => ReadonlyArray<ProgramTraffic>
}

const LINGER_MILLIS = 10_000
const RECENT_MILLIS = 5 * 60_000
/** Above this number, the oldest rows without a process are dropped. */
const ROWS_MAX = 64
/** The latest keys of a program in one cluster. */
const KEYS_MAX = 32
const USERS_MAX = 16
const FAILURE_COUNTS_MAX = 256

const limit = <Key>(entries: Map<Key, unknown> | Set<Key>, max: number): void => {
  const [oldest] = entries.keys()
  if (entries.size > max && oldest !== undefined) entries.delete(oldest)
}

const labelOf = ({ attributes }: Pick<KeyView, 'attributes'>): string =>
  (attributes.CKA_LABEL && utf8Text(fromBase64(attributes.CKA_LABEL))) ?? ''

const newRow = (name: string, client: ClientTool): ProgramRow => ({
  name,
  client,
  users: new Set(),
  needs: new Map(),
  processes: new Set(),
  isLoginRefused: false,
  calls: 0,
  failed: 0,
  failedAt: -Infinity,
  leftAt: -Infinity,
})

/** `row` is not in the list until the process has identified itself. */
type Process = {
  row: ProgramRow
  start?: ProgramStart
  username?: string
  lastKey?: Pick<KeyView, 'handle' | 'attributes'>
}

const needsWatch = (own: Process): NeedsWatch => {
  const needsIn = (clusterId = ''): ClusterNeeds => {
    let needs = own.row.needs.get(clusterId)
    if (needs === undefined) own.row.needs.set(clusterId, (needs = { keys: new Map(), createsKeys: false }))
    return needs
  }
  return {
    loggedIn: (username) => {
      own.username = username
      own.row.isLoginRefused = false
      limit(own.row.users.add(username), USERS_MAX)
    },
    usesKey: (clusterId, key) => {
      if (key === own.lastKey) return
      own.lastKey = key
      const { keys } = needsIn(clusterId)
      if (key.attributes.CKA_TOKEN === true && !keys.has(key.handle))
        limit(keys.set(key.handle, labelOf(key)), KEYS_MAX)
    },
    deletedKey: (clusterId, handle) => void needsIn(clusterId).keys.delete(handle),
    createsKey: (clusterId) => void (needsIn(clusterId).createsKeys = true),
  }
}

const keyLabelOf = ({ row, lastKey }: Process, { key, reasonCode }: Partial<FailedCall>): string | undefined => {
  // A search of `cloudhsm-cli` or Java fails for the key that it has just found.
  if (key === undefined && reasonCode === 'key-unavailable') return lastKey && labelOf(lastKey)
  if (typeof key !== 'number') return key && labelOf(key)
  return [...row.needs.values()].find(({ keys }) => keys.has(key))?.keys.get(key)
}

export const programList = (clock: Clock): ProgramList => {
  const rows = new Map<string, ProgramRow>()
  const failures = new Map<string, ProgramTraffic>()
  const isRecent = (at: number, millis = RECENT_MILLIS): boolean => clock.monotonicMillis() - at < millis

  const rowOf = (name: string, client: ClientTool): ProgramRow => {
    for (const [key, { processes, leftAt }] of rows)
      if (processes.size === 0 && (rows.size > ROWS_MAX || !isRecent(leftAt))) rows.delete(key)
    const key = `${client} ${name}`
    return rows.getOrInsertComputed(key, () => newRow(name, client))
  }

  const countFailure = (name: Kind, { row, username }: Process, { code }: FailedCall): void => {
    row.failed += 1
    row.failedAt = clock.monotonicMillis()
    row.isLoginRefused ||= code.startsWith('CKR_PIN_')
    const key = `${name} ${username}`
    const failed = (failures.get(key)?.failed ?? 0) + 1
    limit(failures.set(key, { name, ...(username && { username }), count: 0, done: 0, failed }), FAILURE_COUNTS_MAX)
  }

  const watch: ProgramList['watch'] = (kind) => {
    const own: Process = { row: newRow('', kind === 'pkcs11' ? 'pkcs11' : 'cli') }
    return {
      ...needsWatch(own),
      identify: (program, tool) => {
        if (own.row.name === '')
          own.row = rowOf(programName(program), CLIENT_TOOLS.find((each) => each === tool) ?? own.row.client)
        own.row.processes.add(own)
      },
      starts: (start) => {
        own.start = start
        own.row.lastStart = start
      },
      labelOf: (key) => keyLabelOf(own, { key }),
      succeeded: (count = 1) => void (own.row.calls += count),
      failed: (call) => {
        own.row.calls += 1
        if (own.row.name !== '' && isFailure(call)) countFailure(kind, own, call)
        return {
          program: own.row.name || undefined,
          caller: own.username,
          keyLabel: keyLabelOf(own, call) || undefined,
        }
      },
      withOwnFix: (refusal) =>
        refusal.cure === undefined
          ? refusal
          : { ...refusal, cure: ownFix(refusal.cure, own.row.client, own.start?.isInCode) },
      disconnected: () => {
        own.row.processes.delete(own)
        own.row.leftAt = clock.monotonicMillis()
      },
    }
  }

  return {
    watch,
    rows: (lingers) =>
      [...rows.values()].filter(
        ({ processes, failedAt, leftAt }) =>
          processes.size > 0 || isRecent(failedAt) || (lingers && isRecent(leftAt, LINGER_MILLIS)),
      ),
    failures: () => [...failures.values()],
  }
}
