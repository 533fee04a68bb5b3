import { handleText } from '@hsmlab/domain'
import { type WholeKey, uniqueName, wholeKeys } from '../keys/find-key.ts'
import type { HsmAccounts } from '../keys/hsm-accounts.ts'
import { labelOf } from '../keys/hsm-key.ts'
import type { WatchHsms } from '../keys/hsm-keys.ts'
import { type KeyIndex, keyIndexIn } from '../keys/key-index.ts'
import type { Logs } from '../logs/log-source.ts'
import { withWitnesses } from '../replay/departures.ts'
import { type Action, ALL_SESSION_KEYS } from './action.ts'
import { deviceActions } from './device-actions.ts'
import { hsmKeyActions } from './hsm-key-actions.ts'
import { hsmUserActions } from './hsm-user-actions.ts'
import { withInheritedShares } from './inherited-shares.ts'
import { restoredUsers } from './restored-users.ts'

/** The names of a key. `id` is unique, and `hsmlab audit key` accepts it. `name` is an alias or label, and is user input. */
export type KeyNames = Readonly<{ id: string; name: string }>

/** An action with the names of its key. */
export type NamedAction = Action & Readonly<{ keyNames?: KeyNames }>

/** Everything that the HSM logs record. */
export type HsmActivity = Readonly<{
  index: KeyIndex
  keys: ReadonlyArray<WholeKey & KeyNames>
  accounts: HsmAccounts
  /** Not sorted, and with second lines. */
  actions: ReadonlyArray<Action>
  /** `undefined` if the action concerns no key. All session keys have the same names. */
  namesOf: (action: Pick<Action, 'key' | 'clusterId'>) => KeyNames | undefined
}>

const SESSION_KEY_NAMES: KeyNames = { id: ALL_SESSION_KEYS, name: ALL_SESSION_KEYS }

const namesOfKey = (whole: WholeKey): KeyNames => {
  const {
    kms,
    hsm: [key],
  } = whole
  if (kms !== undefined) return { id: uniqueName(whole), name: kms.aliases[0] ?? kms.key.keyId }
  return key?.record === undefined
    ? SESSION_KEY_NAMES
    : { id: uniqueName(whole), name: labelOf(key) || handleText(key.handle) }
}

/** Thousands of session keys have the same few details, so equal ones are stored once. */
const actionsOnKeys = (index: KeyIndex, keys: ReadonlyArray<WholeKey>): ReadonlyArray<Action> => {
  const texts = new Map<string, string>()
  const share = (text: string): string => texts.getOrInsert(text, text)
  return keys.flatMap(({ hsm }) => hsmKeyActions(index, hsm, share))
}

/** Reads the logs of the HSMs, the controller and KMS. This also runs in a browser. */
export const hsmActivityIn = async (logs: Logs, watch?: WatchHsms): Promise<HsmActivity> => {
  const users = hsmUserActions()
  const restored = restoredUsers()
  const devices = deviceActions()
  const index = await keyIndexIn(logs, undefined, (...seen) => {
    users.watch(...seen)
    restored.watch(...seen)
    devices.watch(...seen)
    watch?.(...seen)
  })
  const ofDevices = await devices.actionsIn(logs, index.removedClones)
  const keys = wholeKeys(index).map((whole) => {
    const { id, name } = namesOfKey(whole)
    return { kms: whole.kms, hsm: whole.hsm, id, name }
  })
  const names = new Map<string, KeyNames>()
  for (const whole of keys) {
    const keyNames = whole.id === ALL_SESSION_KEYS ? SESSION_KEY_NAMES : { id: whole.id, name: whole.name }
    if (whole.kms !== undefined) names.set(` ${whole.kms.key.arn}`, keyNames)
    for (const { clusterId, handle } of whole.hsm) names.set(`${clusterId} ${handleText(handle)}`, keyNames)
  }
  const onKeys = actionsOnKeys(index, keys)
  return {
    index: { ...index, broken: withWitnesses(logs, [...index.broken, ...ofDevices.broken]) },
    keys,
    accounts: users.accounts,
    actions: onKeys.concat(users.actions(withInheritedShares(index)), restored.actions(), ofDevices.actions),
    namesOf: ({ key, clusterId = '' }) =>
      key === '' ? undefined : (names.get(`${clusterId} ${key}`) ?? { id: key, name: key }),
  }
}

export const namedAction = ({ namesOf }: Pick<HsmActivity, 'namesOf'>, action: Action): NamedAction => {
  const keyNames = namesOf(action)
  return keyNames === undefined ? action : { ...action, keyNames }
}
