import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type InstancePaths, systemReason } from '@hsmlab/adapter-node/local'
import { type CallResult, CONTROLLER_METHODS } from '@hsmlab/operator-api'
import { removeOwnFiles } from '../data-folder/own-files.ts'
import type { Links } from '../link/hub.ts'
import { linkClient } from '../link/link-client.ts'
import { refuse } from './refusals.ts'

/**
 * Creates an empty folder on this host for each HSM of a lost zone. The HSM node then reports lost storage, and the controller replaces the
 * HSM. The controller would keep waiting for an HSM that is only unresponsive.
 */
export const emptyHomes = async (paths: InstancePaths, links: Links, zone: string): CallResult<void> => {
  const known = await linkClient(links, 'controller', CONTROLLER_METHODS).call('clusters', {})
  if (E.isLeft(known)) return known
  const lost = known.right.clusters.flatMap(({ hsms }) => hsms).filter((hsm) => hsm.availabilityZone === zone)
  try {
    await removeOwnFiles(paths.root, `hsm/${zone}`)
    for (const { hsmId } of lost) await mkdir(join(paths.hsmsIn(zone), hsmId), { recursive: true, mode: 0o700 })
    return E.right(undefined)
  } catch (cause) {
    return refuse('FolderUnavailable', `${paths.hsmsIn(zone)} cannot be written: ${systemReason(cause)}.`)
  }
}
