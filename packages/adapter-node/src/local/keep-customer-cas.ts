import { join } from 'node:path'
import { writeCertificate } from './secret-file.ts'

type KnownCluster = Readonly<{ clusterId: string; trustAnchor?: string | undefined; phase: string }>

/** The methods of the controller that list clusters and report changes to them. */
export type ClusterSource = Readonly<{
  state: () => Readonly<{ plane: Readonly<{ clusters: Readonly<Record<string, KnownCluster>> }> }>
  onChange: (listener: () => void) => () => void
}>

/** Saves the CA certificate of each initialized cluster to a file, for users who configure clients manually. */
export const keepCustomerCas = (controller: ClusterSource, dataDirectory: string): void => {
  const written = new Set<string>()
  const look = (): void => {
    for (const { clusterId, trustAnchor, phase } of Object.values(controller.state().plane.clusters)) {
      if (trustAnchor === undefined || phase === 'UNINITIALIZED' || written.has(clusterId)) continue
      written.add(clusterId)
      void writeCertificate(join(dataDirectory, 'clusters', clusterId, 'customerCA.crt'), trustAnchor)
    }
  }
  controller.onChange(look)
  look()
}
