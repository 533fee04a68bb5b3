import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import type { EmptySearch } from '@hsmlab/operator-api'
import { withLogs } from '../open/with-logs.ts'
import { type ExplainedSearch, explainSearches, unexplainedSearch } from './explain-searches.ts'

/** Reads the causes of empty searches from the logs. If these cannot be read, each cause says so. */
export const searchCauses = async (
  instance: InstanceAddress,
  searches: ReadonlyArray<EmptySearch>,
): Promise<ReadonlyArray<ExplainedSearch>> => {
  const explained = await withLogs(instance, async (logs) => E.right(await explainSearches(logs, searches)))
  return E.isRight(explained)
    ? explained.right
    : searches.map((each) => unexplainedSearch(each, explained.left.message))
}
