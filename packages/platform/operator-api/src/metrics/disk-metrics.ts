import type { Metric } from '../methods/metric-methods.ts'
import { type DiskUsage, isDiskLow } from '../status/warnings.ts'

/** The metrics of a data folder. `service` is set if the folder is that service's own. An unmeasured value has no sample. */
export const diskMetrics = (disk: DiskUsage, service?: string): ReadonlyArray<Metric> => {
  const gauge = (name: string, help: string, value: number | boolean | undefined): Metric => ({
    name,
    type: 'gauge',
    help,
    samples: value === undefined ? [] : [{ labels: service === undefined ? {} : { folder: service }, value: +value }],
  })
  return [
    gauge('hsmlab_data_folder_bytes', 'Size of the data folder.', disk.folderBytes),
    gauge('hsmlab_disk_free_bytes', 'Free space on the disk of the data folder.', disk.freeBytes),
    gauge('hsmlab_disk_low', '1 while the disk of the data folder is nearly full.', isDiskLow(disk)),
  ]
}
