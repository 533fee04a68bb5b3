import type { Policy } from '@hsmlab/policy'
import type { Identity } from '../access/identity.ts'
import type { AccessKey, Iam, Principal } from './iam-file.ts'

/** The users, roles, keys and policies that exist at this moment. */
export interface Directory {
  readonly personOf: (name: Pick<Identity, 'account' | 'kind' | 'name'>) => Principal | undefined
  readonly keyOf: (accessKeyId: string) => AccessKey | undefined
  /** A managed policy of this account, or of AWS. */
  readonly policyOf: (account: string, arn: string) => Policy | undefined
}

export const NOBODY: Directory = { personOf: () => undefined, keyOf: () => undefined, policyOf: () => undefined }

/** Names are case-insensitive. Looks in the IAM file first, and then in the IAM API. Every account has a root user. */
export const withFile = (file: Iam, created: Directory): Directory => ({
  personOf: ({ account, kind, name }) => {
    if (kind === 'root') return { account, kind, name, policies: [] }
    const similar = file.people.filter(
      (person) =>
        person.account === account && person.kind === kind && person.name.toLowerCase() === name.toLowerCase(),
    )
    return similar.find((person) => person.name === name) ?? similar[0] ?? created.personOf({ account, kind, name })
  },
  keyOf: (accessKeyId) => file.get(accessKeyId) ?? created.keyOf(accessKeyId),
  policyOf: created.policyOf,
})

export const roleArnOf = (
  partition: string,
  { account, path = '/', name }: Pick<Identity, 'account' | 'path' | 'name'>,
): string => `arn:${partition}:iam::${account}:role${path}${name}`

export const identityOf = ({ account, kind, name, path, id }: Principal): Identity =>
  id === undefined ? { account, kind, name } : { account, kind, name, path, id }
