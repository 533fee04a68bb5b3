import { join, resolve } from 'node:path'

/** Where everything of one product instance lies. Removing the folder is a factory reset. */
export const instancePaths = (dataDirectory: string) => {
  const root = resolve(dataDirectory)
  return {
    root,
    keys: join(root, 'keys'),
    controller: join(root, 'controller'),
    vault: join(root, 'controller', 'backups'),
    /** One folder per HSM, below its zone: an hsm-node sees its own only. */
    hsmsIn: (availabilityZone: string) => join(root, 'hsm', availabilityZone),
    hsms: join(root, 'hsm'),
    audit: join(root, 'audit'),
    regionLog: (log: string) => join(root, log),
    keyUses: join(root, 'key-uses'),
    hardware: join(root, 'hardware'),
    pid: join(root, 'pid'),
    /** While this file is there, process `pid` wants the product not to write. */
    hold: (pid: number) => join(root, `hold-${pid}`),
    /** Keys of one service of the product. */
    keyFile: (name: string) => join(root, 'keys', `${name}.json`),
    hostLosses: join(root, 'keys', 'host-losses.json'),
    controllerKeys: join(root, 'keys', 'controller.json'),
    auditSinkKeys: join(root, 'keys', 'audit-sink.json'),
  } as const
}
export type InstancePaths = ReturnType<typeof instancePaths>
