/** The caller, as STS tells it. */
export type Identity = Readonly<{
  /** Twelve digits; empty for a service of AWS. */
  account: string
  kind: 'root' | 'user' | 'role' | 'federated' | 'service'
  /** Of the user, the role or the federated user; `root` of the root user; `cloudtrail.amazonaws.com` of a service. */
  name: string
  /** Of a role: the name that AssumeRole gave the session. */
  sessionName?: string | undefined
  /** Of users and roles that IAM's API made: their path, and their unique id. */
  path?: string | undefined
  id?: string | undefined
}>

/** For a role's long-lived keys, which AWS does not have. */
export const UNNAMED_SESSION = 'hsmlab'

/** "IAM identifiers"; of a service, its name. The partition is that of the Region in which the identity is used. */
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
