import { type HiddenChange, readingView, type Service, type StaleChanges } from '@hsmlab/aws-front'
import { parseJson } from '@hsmlab/base'
import { denied, notAuthorized } from '../sts/assume-role.ts'
import { malformed } from './refusals.ts'
import type { Iam } from './row.ts'
import { type Entity, type IamState, scopeKeyOf } from './state/state.ts'

type Row = Service['rows'][string]

const READS = /^iam:(?:GetRole|GetRolePolicy|ListRoles|ListRolePolicies|ListAttachedRolePolicies)$/

/** The request members with a policy whose principals must exist. */
const POLICY_MEMBERS: Readonly<Record<string, string>> = {
  'iam:CreateRole': 'AssumeRolePolicyDocument',
  'iam:UpdateAssumeRolePolicy': 'PolicyDocument',
  'kms:CreateKey': 'Policy',
  'kms:PutKeyPolicy': 'Policy',
  'kms:ReplicateKey': 'Policy',
}

type Statement = Readonly<{ Principal?: Readonly<{ AWS?: unknown }> }> | null | undefined

/** The document has not been validated yet, so it may be any JSON. */
const principalsIn = (document: unknown): ReadonlyArray<string> => {
  const policy = parseJson(String(document)) as Readonly<{ Statement?: Statement | Statement[] }> | null | undefined
  return [policy?.Statement]
    .flat()
    .flatMap((statement) => statement?.Principal?.AWS)
    .filter((id) => typeof id === 'string')
}

export type StaleRoles = Readonly<{
  /** The state for reads and permission checks. Decisions get their state from the log, and never see an old one. */
  state: () => IamState
  changes: StaleChanges
}>

const withRole = (state: IamState, scope: string, name: string, role: Entity | undefined): IamState => {
  const roles = new Map(state.entities.get(scope))
  if (role === undefined) roles.delete(name)
  else roles.set(name, role)
  return { ...state, entities: new Map(state.entities).set(scope, roles) }
}

/** The changes of roles that can be stale ("Changes that I make are not always immediately visible", IAM User Guide). */
export const staleRoles = (log: Iam['log']): StaleRoles => {
  let visible: IamState | undefined
  /** Every service reads roles through one directory, and synchronously. So the old state is shown only until `read` returns. */
  const showing = <Result>(state: IamState, read: () => Result): Result => {
    visible = state
    try {
      return read()
    } finally {
      visible = undefined
    }
  }

  const ofRole =
    (member?: 'trustPolicy' | 'inline' | 'attached'): StaleChanges[string] =>
    ({ RoleName }, { caller: { accountRegion } }) => {
      const { account } = accountRegion
      const [scope, name] = [scopeKeyOf({ account, kind: 'role' }), String(RoleName).toLowerCase()]
      const roleNow = (): Entity | undefined => log.state().entities.get(scope)?.get(name)
      const isNamedBy = (arn: string): boolean =>
        arn.includes(`::${account}:role/`) && arn.toLowerCase().endsWith(`/${name}`)
      const before = roleNow()
      return (): HiddenChange => {
        const after = roleNow()
        return (action, input, current) => {
          const role = roleNow()
          if (role === undefined || role.id !== after?.id) return undefined
          const old = withRole(log.state(), scope, name, member && before && { ...role, [member]: before[member] })
          const { caller } = current.call
          const call = { ...current.call, caller: showing(old, () => caller.lookUpAgain?.()) ?? caller }
          const { asks, run } = current.row
          const row: Row = { ...current.row, ...(asks && { asks: (...values) => showing(old, () => asks(...values)) }) }
          if (READS.test(action)) {
            const reading: Row = { ...row, run: (...values) => showing(old, () => run(...values)) }
            return readingView(input, { row: reading, call }, current)
          }
          const { directory } = caller
          const principal = principalsIn(input[POLICY_MEMBERS[action] ?? '']).find(isNamedBy)
          // Principals are looked up only with an IAM file, and only in the caller's account.
          if (member === undefined && principal !== undefined && directory && caller.identity.account === account) {
            const invalid = () => malformed(`Invalid principal in policy: "AWS":"${principal}"`)
            if (action.startsWith('iam:')) return { row: { ...row, run: invalid }, call, differs: () => true }
            const personOf: typeof directory.personOf = (named) => showing(old, () => directory.personOf(named))
            const unaware = { ...call.caller, directory: { ...directory, personOf } }
            return { row, call: { ...call, caller: unaware }, differs: () => true }
          }
          const arn = String(input['RoleArn'])
          if (action !== 'sts:AssumeRole' || !isNamedBy(arn)) return { row: current.row, call }
          if (member !== undefined) return { row, call }
          // Without an IAM file any role can be assumed, so the missing role alone would not fail the call.
          return {
            row: { ...current.row, run: () => denied(notAuthorized(caller, action, arn)) },
            call,
            differs: () => true,
          }
        }
      }
    }

  return {
    state: () => visible ?? log.state(),
    changes: {
      CreateRole: ofRole(),
      UpdateAssumeRolePolicy: ofRole('trustPolicy'),
      PutRolePolicy: ofRole('inline'),
      AttachRolePolicy: ofRole('attached'),
    },
  }
}
