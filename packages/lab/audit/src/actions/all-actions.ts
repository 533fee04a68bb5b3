import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import type { AsyncResult } from '@hsmlab/operator-api'
import { withAllLogs } from '../open/with-logs.ts'
import type { Period } from '../replay/when.ts'
import type { Coverage } from './action.ts'
import { activityIn } from './activity.ts'
import { countSessionKeys } from './count-session-keys.ts'
import { type NamedAction, namedAction } from './hsm-activity.ts'

/** `lines` are sorted oldest first. */
export type AllActions = Coverage & Readonly<{ lines: ReadonlyArray<NamedAction> }>

/** Lists the actions of a period, without the calls that only read, and with counts for session keys. Fails if the period is empty. */
export const allActions = (instance: InstanceAddress, period: Period): AsyncResult<AllActions> =>
  withAllLogs(instance, async (logs) => {
    const found = await activityIn(logs, period, ({ kind }) => kind !== 'read')
    if (E.isLeft(found)) return found
    const { actions, namesOf, span: _span, secondLines: _lines, index, keys: _keys, ...rest } = found.right
    const { accounts: _accounts, ...coverage } = rest
    return E.right({
      ...coverage,
      lines: countSessionKeys(index, actions).map((action) => namedAction({ namesOf }, action)),
    })
  })
