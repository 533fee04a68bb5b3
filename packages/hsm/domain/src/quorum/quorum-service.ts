import * as t from 'io-ts'

/** The admin services that can require a quorum ("Supported service names and types for quorum authentication"). */
export const AdminService = t.keyof({ user: null, quorum: null, cluster: null })
export type AdminService = t.TypeOf<typeof AdminService>

/** The key services that can require a quorum of the key's users. */
export const KeyService = t.keyof({ 'key-management': null, 'key-usage': null })
export type KeyService = t.TypeOf<typeof KeyService>

export const QuorumService = t.keyof({ ...AdminService.keys, ...KeyService.keys })
export type QuorumService = t.TypeOf<typeof QuorumService>

export const isKeyService = (service: QuorumService): service is KeyService => service in KeyService.keys
