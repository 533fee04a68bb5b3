import type { LogFolders } from '@hsmlab/adapter-leveldb'
import type { Disk } from '@hsmlab/ports'

/** Wraps the folders of the logs. `takeSnapshots` asks the owners of all open logs for a snapshot, and waits for them. */
export const snapshotRequests = (
  folders: LogFolders,
): Readonly<{ logs: LogFolders; takeSnapshots: () => Promise<unknown> }> => {
  const owners = new Set<() => Promise<void>>()
  const onSnapshotRequest: Disk['onSnapshotRequest'] = (take) => {
    owners.add(take)
    return () => void owners.delete(take)
  }
  const withRequests = <Storage extends Readonly<{ disk: Disk }>>(storage: Storage): Storage => ({
    ...storage,
    disk: { ...storage.disk, onSnapshotRequest },
  })
  return {
    takeSnapshots: () => Promise.all([...owners].map((take) => take())),
    logs: {
      ...folders,
      storageIn: (directory) => withRequests(folders.storageIn(directory)),
      devicesIn: (directory) => {
        const devices = folders.devicesIn(directory)
        return { ...devices, home: (name) => withRequests(devices.home(name)) }
      },
    },
  }
}
