import { existsSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import type { InstancePaths } from '@hsmlab/adapter-node/local'
import type { ServiceApis } from '@hsmlab/operator-api'

/**
 * Creates an empty folder for each HSM whose folder is missing, and restarts its HSM node. The node then reports lost storage, and the
 * controller replaces the HSM. The controller would keep waiting for an HSM that is only unresponsive. Rejects with the system's error.
 */
export const reportMissingHsms = async (paths: InstancePaths, { controller, hsmNodes }: ServiceApis): Promise<void> => {
  const listed = await controller.clusters()
  if (E.isLeft(listed)) return
  const hsms = listed.right.clusters
    .flatMap((cluster) => cluster.hsms)
    .filter(({ state }) => state === 'ACTIVE' || state === 'DEGRADED')
  for (const node of hsmNodes) {
    const missing = hsms
      .filter(({ availabilityZone }) => availabilityZone === node.availabilityZone)
      .map(({ hsmId }) => join(paths.hsmsIn(node.availabilityZone), hsmId))
      .filter((folder) => !existsSync(folder))
    if (missing.length === 0) continue
    for (const folder of missing) await mkdir(folder, { recursive: true, mode: 0o700 })
    // Both calls always succeed in a single process.
    void (await node.crash())
    void (await node.restart())
  }
}
