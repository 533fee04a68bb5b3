import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import { type ExplainedSearch, explainSearches, unexplainedSearch, withLogs } from '@hsmlab/audit'
import type { EmptySearch } from '@hsmlab/operator-api'

/** Reads the causes of empty searches from the logs. Import it lazily, because `hsmlab why` starts from the light bundle. */
export const readCauses = async (
  instance: InstanceAddress,
  searches: ReadonlyArray<EmptySearch>,
): Promise<ReadonlyArray<ExplainedSearch>> => {
  const explained = await withLogs(instance, async (logs) => E.right(await explainSearches(logs, searches)))
  return E.isRight(explained)
    ? explained.right
    : searches.map((each) => unexplainedSearch(each, explained.left.message))
}
