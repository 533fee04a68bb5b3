import type { AuditOpcode } from '@hsmlab/domain/hsm'
import type { AuditAct } from '../audit/acts.ts'
import type { AuditPeriod } from '../audit/period.ts'

/** A group of identical acts: the same operation by one user on one key or user, on one or several HSMs. */
export type Action = Readonly<{
  by: string
  opcode: AuditOpcode
  key?: number
  label?: string
  about?: string
  records: number
  hsms: number
  firstMicros: number
  lastMicros: number
}>

/** Frequent operations of programs that affect neither keys nor users. */
const ROUTINE: ReadonlyArray<AuditOpcode> = [
  'CN_ENCRYPT_SESSION_V2',
  'CN_CLOSE_SESSION',
  'CN_LOGOUT',
  'CN_APP_FINALIZE',
]

const isRefused = ({ record }: AuditAct): boolean => record.responseCode !== 0

/** A pair has two keys. Records without a key are about users, or the HSM. */
const keysOf = ({ record: { keyHandle, publicKeyHandle = 0 } }: AuditAct): ReadonlyArray<number | undefined> =>
  publicKeyHandle === 0 ? [keyHandle] : [publicKeyHandle, keyHandle]

const actionOf = (
  key: number | undefined,
  acts: ReadonlyArray<AuditAct>,
  { labels }: AuditPeriod,
): ReadonlyArray<Action> => {
  const [first] = acts
  if (first === undefined) return []
  const { record, by = '', about } = first
  const { opcode } = record
  const label =
    key === undefined ? undefined : acts.map((act) => labels(act.record.hsmId, key)).find((one) => one !== undefined)
  return [
    {
      by,
      opcode,
      ...(key === undefined ? {} : { key }),
      ...(label === undefined ? {} : { label }),
      ...(about === undefined ? {} : { about }),
      records: acts.length,
      hsms: new Set(acts.map((act) => act.record.hsmId)).size,
      firstMicros: record.timeMicros,
      lastMicros: (acts.at(-1) ?? first).record.timeMicros,
    },
  ]
}

export type Summary = Readonly<{
  /** Grouped by key, in the order in which the keys first appear. */
  toKeys: ReadonlyArray<Action>
  /** In chronological order. */
  others: ReadonlyArray<Action>
  refusals: ReadonlyArray<AuditAct>
  users: number
  keys: number
}>

export const summaryOf = (period: AuditPeriod): Summary => {
  const alike = new Map<string, Readonly<{ key: number | undefined; acts: AuditAct[] }>>()
  for (const act of period.acts) {
    const { record, by, about } = act
    if (isRefused(act) || ROUTINE.includes(record.opcode)) continue
    for (const key of keysOf(act)) {
      const kind = JSON.stringify([key, by, record.opcode, about])
      const known = alike.get(kind) ?? { key, acts: [] }
      alike.set(kind, known)
      known.acts.push(act)
    }
  }
  const actions = [...alike.values()].flatMap(({ key, acts }) => actionOf(key, acts, period))
  const since = new Map<number | undefined, number>()
  for (const { key, firstMicros } of actions) since.set(key, Math.min(firstMicros, since.get(key) ?? Infinity))
  const order = ({ key }: Action): number => since.get(key) ?? 0
  const toKeys = actions.filter(({ key }) => key !== undefined)
  return {
    toKeys: toKeys.sort((a, b) => order(a) - order(b) || (a.key ?? 0) - (b.key ?? 0) || a.firstMicros - b.firstMicros),
    others: actions.filter(({ key }) => key === undefined),
    refusals: period.acts.filter(isRefused),
    users: new Set(period.acts.flatMap(({ by }) => by ?? [])).size,
    keys: new Set(toKeys.map(({ key }) => key)).size,
  }
}
