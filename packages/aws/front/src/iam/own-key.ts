import type { AccessKey, Iam, Principal } from './iam-file.ts'

/** The access key with which hsmlab calls its own endpoint, to create the ready-made cluster as a customer would. */
export type InternalAccessKey = Pick<AccessKey, 'accessKeyId' | 'secretAccessKey'>

/** Adds `key` as an access key of the account's root user. */
export const withOwnKey = (iam: Iam, key: InternalAccessKey, account: string): Iam => {
  const principal: Principal = { account, kind: 'root', name: 'root', policies: [] }
  return Object.assign(new Map([...iam, [key.accessKeyId, { ...key, principal }]]), { people: iam.people })
}
