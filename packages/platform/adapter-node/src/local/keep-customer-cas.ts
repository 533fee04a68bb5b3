import { join } from 'node:path'
import type { Logger } from '@hsmlab/ports'
import { readFileIfAny, writeCertificate } from './secret-file.ts'
import { systemReason } from './system-reason.ts'

type KnownCluster = Readonly<{ clusterId: string; trustAnchor?: string | undefined; phase: string }>

/** The methods of the controller that list clusters and report changes to them. */
export type ClusterSource = Readonly<{
  state: () => Readonly<{ plane: Readonly<{ clusters: Readonly<Record<string, KnownCluster>> }> }>
  onChange: (listener: () => void) => () => void
}>

const save = async (path: string, certificate: string): Promise<void> => {
  if ((await readFileIfAny(path)) !== certificate) await writeCertificate(path, certificate)
}

/**
 * Saves the CA certificate of each initialized cluster to a file, for users who configure clients manually. A failed write is logged, and
 * repeated at the next change.
 */
export const keepCustomerCas = (controller: ClusterSource, dataDirectory: string, logger: Logger): void => {
  const written = new Set<string>()
  const look = (): void => {
    for (const { clusterId, trustAnchor, phase } of Object.values(controller.state().plane.clusters)) {
      if (trustAnchor === undefined || phase === 'UNINITIALIZED' || written.has(clusterId)) continue
      written.add(clusterId)
      const path = join(dataDirectory, 'clusters', clusterId, 'customerCA.crt')
      save(path, trustAnchor).catch((cause: unknown) => {
        written.delete(clusterId)
        logger.log('warn', 'the CA certificate of a cluster could not be saved', { path, why: systemReason(cause) })
      })
    }
  }
  controller.onChange(look)
  look()
}
