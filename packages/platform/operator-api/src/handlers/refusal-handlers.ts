import * as E from 'fp-ts/lib/Either.js'
import type { EmptySearch } from '../calls/empty-searches.ts'
import { type EarlierRefusals, mergedCauses } from '../calls/refusal-causes.ts'
import type { LatestRefusals, RefusalMethods } from '../calls/refusals.ts'
import type { ServiceApi } from '../wire/service-api.ts'

const RESTARTED = 'A service was restarted, so its earlier refusals are unknown.'

/** Lists the refusals of a service in this process. */
export const refusalHandlers = (
  { all, find, causes, sinceMicros: startMicros = 0 }: Omit<LatestRefusals, 'add'>,
  earlier?: EarlierRefusals,
  emptySearches: () => ReadonlyArray<EmptySearch> = () => [],
): ServiceApi<RefusalMethods> => ({
  refusals: async ({ withSearches, request }) =>
    E.right({
      refusals: request === undefined ? all() : [find?.(request) ?? []].flat(),
      silent: [],
      sinceMicros: startMicros,
      ...(withSearches === true && { emptySearches: emptySearches() }),
    }),
  refusalCauses: async ({ sinceMicros }) => {
    if (sinceMicros === undefined || earlier === undefined) return E.right(causes())
    const missing = earlier.startMicros > sinceMicros ? [RESTARTED] : []
    return E.right({ ...mergedCauses([earlier.kept(), causes()]), missing })
  },
})
