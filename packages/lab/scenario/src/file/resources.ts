/** The kinds of resources that a run can leave behind, with their names in reports. A key pair counts as two keys. */
export const RESOURCES = {
  hsmKeys: 'keys in the HSMs',
  hsmUsers: 'HSM users',
  clusters: 'clusters',
  hsms: 'HSMs',
  kmsKeys: 'KMS keys',
  grants: 'KMS grants',
  buckets: 'buckets',
  objects: 'S3 objects',
  volumes: 'volumes',
  databases: 'databases',
  snapshots: 'snapshots',
} as const
export type ResourceKind = keyof typeof RESOURCES
export const RESOURCE_KINDS = Object.keys(RESOURCES) as ReadonlyArray<ResourceKind>

/** The number of resources of each kind in an instance. Resources that are being deleted do not count. */
export type Inventory = Readonly<Record<ResourceKind, number>>
