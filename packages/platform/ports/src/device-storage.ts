import type { Disk, DiskReplacement, Nvram } from './key-value-store.ts'

/**
 * The storage of one device: its log with the head file, and the NVRAM cell for its keys. Without `replacement`, damaged files are never
 * restored.
 */
export type DeviceHome = Readonly<{ disk: Disk; deviceKey: Nvram; replacement?: DiskReplacement }>

/** The storage of one hsm-node's devices, by name. */
export interface DeviceStorage {
  readonly list: () => Promise<ReadonlyArray<string>>
  readonly home: (name: string) => DeviceHome
  /** Removes all files of a device that should not exist, or not yet. */
  readonly remove: (name: string) => Promise<void>
}
