import * as E from 'fp-ts/lib/Either.js'
import type { Change, Item } from '@hsmlab/audit'
import { type Restored, type ResultRequest, runRestore } from '../../src/restore/run-restore.ts'
import {
  keyItem,
  policyItem,
  type Script,
  type ScriptedInstance,
  scriptedInstance,
  userItem,
} from './scripted-restore.ts'

const BASE: ReadonlyArray<Item> = [policyItem(), userItem('admin', 'admin'), userItem('user1'), userItem('kmsuser')]
export const [KEPT, DELETED, LATER]: readonly [Item, Item, Item] = [
  keyItem('kept', 1),
  keyItem('deleted', 2),
  keyItem('later', 3),
]
export const USER1 = { CLOUDHSM_ROLE: 'crypto-user', CLOUDHSM_PIN: 'user1:secret' }

/** After the backup, one key was deleted and one generated. `saved` and `now` replace or add items. */
export const usualInstance = ({
  saved = [],
  now = saved,
  hsms = 3,
  store = 'CONNECTED',
}: { saved?: Item[]; now?: Item[]; hsms?: number; store?: string } = {}): ScriptedInstance => {
  const merged = (items: ReadonlyArray<Item>) => [...new Map(items.map((item) => [item.id, item])).values()]
  const instance = scriptedInstance(
    merged([...BASE, KEPT, DELETED, ...saved]),
    merged([...BASE, KEPT, LATER, ...now]),
    hsms,
  )
  if (store !== '') instance.store = { CustomKeyStoreId: 'cks', CloudHsmClusterId: 'original', ConnectionState: store }
  return instance
}

/** Everything that a restore has told the user. `named`: the keys that it has named as lost. Without `result` or `problem`, it was killed. */
export type Attempt = {
  result?: Restored
  problem?: Readonly<{ code: string; message: string }>
  named: string[]
  warnings: string[]
  /** Steps, notes and `result`, in their order. */
  output: string[]
}

const labelsOf = (changes: ReadonlyArray<Change> | undefined, kind: Change['change']): ReadonlyArray<string> =>
  (changes ?? []).flatMap(({ change, name }) => (change === kind ? (name ?? []) : []))

/** Runs a restore of the instance's first backup. `scriptOf` gets the functions that stand for Ctrl-C and `kill -9`. */
export const tryRestore = (
  instance: ScriptedInstance,
  request: Partial<ResultRequest> = {},
  scriptOf?: (stop: Readonly<{ interrupt: () => void; kill: () => Promise<never> }>) => Script,
): Promise<Attempt> =>
  new Promise((resolve, reject) => {
    const [attempt, stopping] = [{ named: [], warnings: [], output: [] } as Attempt, new AbortController()]
    const kill = (): Promise<never> => new Promise(() => resolve(attempt))
    instance.script = scriptOf?.({ interrupt: () => stopping.abort(), kill }) ?? (async (_name, effect) => effect())
    const running = runRestore(
      {
        backup: instance.backupId,
        environment: USER1,
        signal: stopping.signal,
        confirm: async (comparison) => {
          attempt.named.push(...labelsOf(comparison.effects?.changes, 'removed'))
          return E.right(comparison)
        },
        onStep: ({ name }) => attempt.output.push(name),
        onNote: (text) => attempt.output.push(text),
        onWarning: (text) => attempt.warnings.push(text),
        onResult: (result) => {
          attempt.output.push('result')
          if ('lateChanges' in result) attempt.named.push(...labelsOf(result.lateChanges, 'added'))
        },
        ...request,
      },
      instance.ports,
    )
    running.then(
      (end) => resolve({ ...attempt, ...(E.isLeft(end) ? { problem: end.left } : { result: end.right }) }),
      reject,
    )
  })

export const FAILURE = E.left({ code: 'AccessDeniedException', message: 'denied', reasonCode: 'denied' })

/** Fails each call of these names. */
export const denying =
  (...names: ReadonlyArray<string>) =>
  (): Script =>
  async (name, effect) =>
    names.includes(name) ? FAILURE : effect()

/** Calls `act` just before the `nth` call of this name. */
export const before =
  (wanted: string, act: (stop: Readonly<{ kill: () => Promise<never> }>) => unknown, nth = 1) =>
  (stop: Readonly<{ kill: () => Promise<never> }>): Script => {
    let count = 0
    return async (name, effect) => {
      if (name === wanted && (count += 1) === nth) await act(stop)
      return effect()
    }
  }
