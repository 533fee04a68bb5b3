/**
 * All that protects a key, a user or a cluster, with the direction that loosens it. The tables follow the records that the HSMs store. A new
 * member of a record fails the type check until it has a rule, or is listed as one that protects nothing.
 */
import { type Cluster, clusterGroup, type ControlPlane, type GroupRule } from '@hsmlab/domain/cluster'
import {
  fromTemplateText,
  type HsmState,
  isLocked,
  type KeyRecord,
  type MtlsPolicy,
  type QuorumPolicy,
  type TemplateText,
  type UserRecord,
} from '@hsmlab/domain/hsm'
import { cliName } from '../diff/cluster-items.ts'

type Value = string | number | boolean

/** `name` is that of CloudHSM CLI. `to` is missing if the backup has no such template. */
export type LooserSetting = Readonly<{ name: string; from?: Value; to?: Value }>
export type LooserAccount = 'password' | 'unlocked' | 'no-mfa' | 'signing-key' | 'admin' | 'crypto-user'

/** Lists the ways in which `to` protects less than `from`. */
type Rule<A, Looser> = (from: A, to: A, member: string) => ReadonlyArray<Looser>

const table =
  <A, Looser = LooserSetting>(rules: { readonly [Member in keyof Required<A>]: Rule<A[Member], Looser> }) =>
  (from: A, to: A): ReadonlyArray<Looser> =>
    (Object.keys(rules) as Array<keyof A & string>).flatMap((each) => rules[each](from[each], to[each], each))

const setting =
  <A extends Value | undefined>(loosens: (from: A, to: A) => boolean, nameOf = cliName): Rule<A, LooserSetting> =>
  (from, to, member) =>
    loosens(from, to)
      ? [{ name: nameOf(member), ...(from !== undefined && { from }), ...(to !== undefined && { to }) }]
      : []

const turnedOn = setting<boolean>((from, to) => !from && to)
const turnedOff = setting<boolean>((from, to) => from && !to)
const lowered = setting<number>(
  (from, to) => to < from,
  (service) => `${service}-quorum`,
)
const extended = setting<number>(
  (from, to) => to > from,
  (state) => `${state}-token-timeout`,
)

const demandsOf = (template: TemplateText | undefined): ReadonlyArray<string> =>
  Object.entries(template === undefined ? {} : fromTemplateText(template)).map(String)
const demandsLess = setting<TemplateText | undefined>((from, to) =>
  demandsOf(from).some((demand) => !demandsOf(to).includes(demand)),
)

/** The owner and the `fixed` attributes, such as CKA_SENSITIVE and the key's quorum values, are the same in every backup. */
type KeyConstant = 'handle' | 'owner' | 'fixed' | 'sealed' | 'maskingKeyId'

/** `shares` are left to the caller, because a share counts only while its user exists. */
export const looserKey = table<Omit<KeyRecord, KeyConstant | 'shares' | 'generation' | 'stamps' | 'seen' | 'mac'>>({
  mutable: table<Omit<KeyRecord['mutable'], 'CKA_LABEL' | 'CKA_ID'>>({
    CKA_EXTRACTABLE: turnedOn,
    CKA_WRAP_WITH_TRUSTED: turnedOff,
    // A trusted key can wrap the keys that have CKA_WRAP_WITH_TRUSTED.
    CKA_TRUSTED: turnedOn,
    CKA_MODIFIABLE: turnedOn,
    CKA_DESTROYABLE: turnedOn,
    CKA_ENCRYPT: turnedOn,
    CKA_DECRYPT: turnedOn,
    CKA_SIGN: turnedOn,
    CKA_VERIFY: turnedOn,
    CKA_WRAP: turnedOn,
    CKA_UNWRAP: turnedOn,
    CKA_DERIVE: turnedOn,
    CKA_WRAP_TEMPLATE: demandsLess,
    CKA_UNWRAP_TEMPLATE: demandsLess,
  }),
})

/** Each HSM seals the `verifier` under its own key, so the time of its change stands for it. */
export const looserUser = table<Omit<UserRecord, 'username' | 'verifier'>, LooserAccount>({
  changedAt: (from, to) => (from === to ? [] : ['password']),
  failures: (from, to) => (isLocked({ failures: from }) && !isLocked({ failures: to }) ? ['unlocked'] : []),
  signer: (from, to) => [
    ...(from?.mfa === true && to?.mfa !== true ? (['no-mfa'] as const) : []),
    ...(to !== undefined && to.publicKey !== from?.publicKey ? (['signing-key'] as const) : []),
  ],
  role: (from, to) => (from !== to && (to === 'admin' || to === 'crypto-user') ? [to] : []),
})

/** All clusters of a backup have its certificates, its masking key and its mode, such as FIPS. */
type ClusterConstant =
  'identity' | 'clusterCertificate' | 'trustAnchor' | 'staticSignature' | 'maskingKeyId' | `sealed${string}`
type Bookkeeping = 'phase' | 'bootCounter' | 'membership' | 'commands' | 'reservedUpTo' | 'lastStamp'
type Contents = 'users' | 'deletedUsers' | 'keys' | 'certificates' | 'tombstones'
type Policies = {
  [Name in Exclude<keyof HsmState, ClusterConstant | Bookkeeping | Contents>]: NonNullable<HsmState[Name]>
}

export const looserCluster = table<Policies>({
  quorum: table<QuorumPolicy>({
    values: table<QuorumPolicy['values']>({ user: lowered, quorum: lowered, cluster: lowered }),
    timeouts: table<QuorumPolicy['timeouts']>({ generated: extended, approved: extended }),
  }),
  mtls: table<MtlsPolicy>({
    level: setting(
      (from, to) => from !== to && to === 'none',
      () => 'mtls-enforcement',
    ),
    // A new anchor may have got the reference of an old one.
    anchors: (from, to) =>
      to
        .filter(({ certificate }) => !from.some((each) => each.certificate === certificate))
        .map(({ reference }) => ({ name: 'mtls-trust-anchor', to: reference })),
  }),
})

/** A new cluster gets a security group with the default rules. The result has both sets of rules, if they differ. */
export const resetGroup = ({ networks }: ControlPlane, cluster: Cluster): ReadonlyArray<LooserSetting> => {
  const ruleText = ({ isEgress, protocol, fromPort, toPort, peer }: GroupRule): string =>
    [
      protocol === '-1' ? 'all' : protocol,
      ...(fromPort === undefined ? [] : [`${fromPort}-${toPort}`]),
      isEgress ? 'to' : 'from',
      peer === cluster.securityGroup ? 'its members' : peer,
    ].join(' ')
  const initial = clusterGroup(cluster)
  const textOf = ({ rules }: typeof initial): string => rules.map(ruleText).sort().join(', ') || 'none'
  const [from, to] = [textOf(networks?.groups[cluster.securityGroup] ?? initial), textOf(initial)]
  return from === to ? [] : [{ name: 'security-group', from, to }]
}
