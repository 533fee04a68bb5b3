/** Shortens `arn:aws:sts::111122223333:assumed-role/billing/carol` to `111122223333:assumed-role/billing/carol`. */
export const personText = (by: string): string => by.replace(/^arn:[^:]*:(iam|sts)::/, '') || '-'

const PRINCIPAL = /^arn:([^:]*):(?:iam|sts)::(\d+):(.+)$/

/**
 * The names that select the person `by`: an HSM user's name, or a principal's ARN, the end of that ARN, its account, and its user name. A
 * session of a role is also selected by the name of the session, and by the name or ARN of the role.
 */
export const namesOfPerson = (by: string): ReadonlyArray<string> => {
  const [, partition, account, resource] = PRINCIPAL.exec(by) ?? []
  if (account === undefined || resource === undefined) return [by]
  const [type, ...path] = resource.split('/')
  const role = type === 'assumed-role' ? path[0] : undefined
  const ofRole = role === undefined ? [] : [role, `role/${role}`, `arn:${partition}:iam::${account}:role/${role}`]
  return [by, personText(by), resource, account, ...path.slice(-1), ...ofRole]
}

/** Other names are those of AWS principals and services. */
export const isHsmUser = (by: string): boolean => /^\w+$/.test(by)
