import { isOutage, type RequestCount } from '@hsmlab/client-proxy/key-uses'
import { handleText } from '@hsmlab/domain'
import type { KeyIndex } from '../keys/key-index.ts'
import type { Reference } from '../keys/reference.ts'
import { momentAtMachineTime } from '../replay/moment.ts'
import { type Action, throughOf } from './action.ts'
import { keyText } from './hsm-key-actions.ts'

export const EXCESS_TEXT = 'A user had too many different refusals at once, so their keys and reasons were not kept.'

/** The actions of a request in the log of key uses. A refused export has a second line for the wrapping key. */
export const requestActions = (index: KeyIndex, request: RequestCount, reference: Reference): ReadonlyArray<Action> => {
  const { clusterId, user: by, operation, count, handle = 0, wrappingHandle, subject, refusal } = request
  const [atMicros = 0, lastMicros = 0] = [request.firstMicros, request.lastMicros].map(
    (micros) => momentAtMachineTime(index.moves, micros).regionMicros,
  )
  const key = index.hsmKey(clusterId, handle)
  // A refused request can have any number as its handle, even that of a key which is created later.
  const isKey = key !== undefined && (refusal === undefined || (key.steps[0]?.atMicros ?? 0) <= lastMicros)
  const common = {
    atMicros,
    lastMicros,
    reference,
    key: isKey ? handleText(handle) : '',
    clusterId,
    by,
    ...throughOf(request),
    count,
  }
  if (request.isExcess) return [{ ...common, kind: 'refusal', what: operation, detail: EXCESS_TEXT }]
  // Older logs also have some successful changes. Their actions come from the logs of the HSMs.
  if (refusal === undefined)
    return operation === 'read in the clear' ? [{ ...common, kind: 'export', what: operation, detail: '' }] : []
  const refused = (about: string | undefined): Pick<Action, 'kind' | 'detail'> => ({
    kind: isOutage(refusal) ? 'failure' : 'refusal',
    detail: `${refusal.code}: ${refusal.reason}${about === undefined || about === '' ? '' : ` (${about})`}`,
  })
  if (wrappingHandle === undefined || index.hsmKey(clusterId, wrappingHandle) === undefined)
    return [{ ...common, what: operation, ...refused(subject) }]
  const ofWrappingKey = { ...common, key: handleText(wrappingHandle), what: 'wrap', ...refused(undefined) }
  if (!isKey || handle === wrappingHandle) return [ofWrappingKey]
  return [
    { ...common, what: operation, ...refused(`under ${keyText(index, clusterId, wrappingHandle)}`) },
    { ...ofWrappingKey, isSecondLine: true },
  ]
}
