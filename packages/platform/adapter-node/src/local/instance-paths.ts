import { join, resolve } from 'node:path'

export const runMarkerName = (log: string): string => `${log}.open`

/** The paths in an instance's data folder. Removing the folder is a factory reset. */
export const instancePaths = (dataDirectory: string) => {
  const root = resolve(dataDirectory)
  return {
    root,
    keys: join(root, 'keys'),
    controller: join(root, 'controller'),
    vault: join(root, 'controller', 'backups'),
    /** One folder per HSM, grouped by zone. An hsm-node sees only its own zone. */
    hsmsIn: (availabilityZone: string) => join(root, 'hsm', availabilityZone),
    hsms: join(root, 'hsm'),
    audit: join(root, 'audit'),
    regionLog: (log: string) => join(root, log),
    keyUses: join(root, 'key-uses'),
    operatorLog: join(root, 'operator'),
    /** Exists once the operator's log has been created. Folders of earlier versions lack both. */
    operatorLogMarker: join(root, 'keys', 'operator.has-log'),
    /** While this file exists, a service may have records for this log in its memory. It holds the time of the service's start. */
    runMarker: (log: string) => join(root, runMarkerName(log)),
    /** The controller's last responses to the client proxy and the region. */
    lastKnown: join(root, 'last-known'),
    hardware: join(root, 'hardware'),
    pid: join(root, 'pid'),
    /** While this file exists, the running instance may have logs that are only in its memory. */
    logsInMemory: join(root, 'logs-in-memory'),
    /** While this file exists, process `pid` asks the instance to pause its writes. */
    hold: (pid: number) => join(root, `hold-${pid}`),
    /** The key file of one service. */
    keyFile: (name: string) => join(root, 'keys', `${name}.json`),
    hostLosses: join(root, 'keys', 'host-losses.json'),
    resetRecord: join(root, 'resets.json'),
    provableLogs: join(root, 'audit-log'),
    signingKey: join(root, 'keys', 'audit-log.pem'),
    controllerKeys: join(root, 'keys', 'controller.json'),
    auditSinkKeys: join(root, 'keys', 'audit-sink.json'),
  } as const
}
export type InstancePaths = ReturnType<typeof instancePaths>
