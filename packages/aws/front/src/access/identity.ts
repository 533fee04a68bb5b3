/** The identity of a caller, as STS reports it. */
export type Identity = Readonly<{
  /** Twelve digits; empty for a service of AWS. */
  account: string
  kind: 'root' | 'user' | 'role' | 'federated' | 'service'
  /**
   * The name of the user, role or federated user. It is `root` for the root user, and `cloudtrail.amazonaws.com` or the like for a service.
   */
  name: string
  /** The session name from AssumeRole. Only roles have it. */
  sessionName?: string | undefined
  /** The path and the unique id. Only users and roles created through the IAM API have them. */
  path?: string | undefined
  id?: string | undefined
}>

/** The session name for the long-term keys of a role, which exist only in hsmlab. */
export const UNNAMED_SESSION = 'hsmlab'

/**
 * The ARN of an identity ("IAM identifiers"), or the name of a service. `partition` is that of the Region in which the identity is used.
 */
export const identityArn = (identity: Identity, partition = 'aws'): string => {
  const { account, kind, name, path = '/', sessionName = UNNAMED_SESSION } = identity
  const arn = `arn:${partition}`
  switch (kind) {
    case 'root':
      return `${arn}:iam::${account}:root`
    case 'user':
      return `${arn}:iam::${account}:user${path}${name}`
    case 'role':
      return `${arn}:sts::${account}:assumed-role/${name}/${sessionName}`
    case 'federated':
      return `${arn}:sts::${account}:federated-user/${name}`
    case 'service':
      return name
  }
}
