import * as E from 'fp-ts/lib/Either.js'
import type { ToolClusters } from '@hsmlab/operator-api'
import { CLIENT_TOOLS, type HasClientFiles } from '@hsmlab/ports'
import type { ClusterSelector } from './cluster-selector.ts'
import { programStart } from './program-start.ts'

/** Finds the clusters that a new program of each tool would get from the data folder's settings. It opens no session. */
export const clientClusters = (
  env: HasClientFiles,
  selector: Pick<ClusterSelector, 'select'>,
): Promise<ReadonlyArray<ToolClusters>> =>
  Promise.all(
    CLIENT_TOOLS.map(async (tool) => {
      const own = await programStart(env, undefined, undefined).current(tool)
      const selected = await selector.select(tool === 'cli' ? 'cli' : 'pkcs11', { own, isDryRun: true })
      // A program with damaged settings gets no cluster either.
      const clusters = E.isLeft(selected) ? [] : selected.right
      return { tool, clusterIds: clusters.flatMap(({ client }) => client.clusterId() ?? []) }
    }),
  )
