import { countText } from '@hsmlab/base'
import { hasAccount } from '@hsmlab/domain/hsm'
import type { ClusterFacts, HsmFacts, UserFacts, WaivedCheck } from './facts.ts'
import { type Evidence, type Finding, finding, type Remediation, type Subject } from './finding.ts'
import { anyAdmin, approvedFix, cloudhsmFix, type Login, loginOf, NEW_PASSWORD, regionCommand } from './fixes.ts'
import { evidenceOf, listText } from './texts.ts'

const clusterSubject = ({ clusterId, firstId }: ClusterFacts): Subject => ({
  kind: 'cluster',
  id: firstId,
  name: clusterId,
  clusterId,
})

const userSubject = ({ clusterId, firstId }: ClusterFacts, username: string): Subject => ({
  kind: 'user',
  id: `${firstId}/${username}`,
  name: username,
  clusterId,
})

/** The last record that changed the HSM's account of the user. If no readable log has it, only the time of the restore is known. */
const userEvidence = ({ hsmId, users, userRecords, began }: HsmFacts, username: string, text: string): Evidence => {
  const record = userRecords.get(username)
  if (record !== undefined) return evidenceOf(record, text)
  return evidenceOf(began, users.has(username) ? `${text}, at an unknown time before ${hsmId} was restored` : text)
}

const accountsOf = ({ hsms }: ClusterFacts, username: string): ReadonlyArray<UserFacts> =>
  hsms.flatMap(({ users }) => users.get(username) ?? [])

const approvalsOf = ({ hsms }: ClusterFacts, service: 'user' | 'quorum') => ({
  service,
  approvals: Math.max(...hsms.map(({ quorum }) => quorum[service])),
})

const usersFix = (cluster: ClusterFacts, text: string, lines: ReadonlyArray<string>): Remediation =>
  approvedFix(cluster, anyAdmin(cluster), text, lines, approvalsOf(cluster, 'user'))

const userLine = (verb: 'create' | 'change-password' | 'delete', username: string, role: string): string =>
  `user ${verb} --username ${username} --role ${role}${verb === 'delete' ? '' : ` --password ${NEW_PASSWORD}`}`

const oneAdmin = (cluster: ClusterFacts): ReadonlyArray<Finding> => {
  const { admins, hsms, clusterId } = cluster
  const able = admins.filter((name) => accountsOf(cluster, name).some(({ isLocked }) => !isLocked))
  if (able.length >= 2) return []
  let number = 2
  while (accountsOf(cluster, `admin${number}`).length > 0) number += 1
  const locked = admins.find((name) => !able.includes(name))
  const fix =
    locked === undefined
      ? usersFix(cluster, 'Create a second admin.', [userLine('create', `admin${number}`, 'admin')])
      : usersFix(cluster, `Unlock ${locked} with a new password.`, [userLine('change-password', locked, 'admin')])
  const restore = { text: 'No admin can unlock another one. Create a cluster from an earlier backup.', commands: [] }
  return [
    finding('one-admin', clusterSubject(cluster), {
      ...(able.length === 0 && { severity: 'high' }),
      message: `${clusterId} has ${countText(able.length, 'admin')} who can log in. Only an admin can unlock an admin, or set a lost password.`,
      who: 'anybody who reaches the HSMs: wrong passwords lock an admin',
      evidence: admins.flatMap((name) => {
        const hsm = hsms.find(({ users }) => users.has(name))
        return hsm === undefined
          ? []
          : [userEvidence(hsm, name, `the admin ${name} ${able.includes(name) ? 'got a password' : 'was locked'}`)]
      }),
      mend: able.length === 0 ? restore : fix,
    }),
  ]
}

const withoutMfa = (cluster: ClusterFacts, username: string): ReadonlyArray<Finding> => {
  const hsm = cluster.hsms.find(({ users }) => users.get(username)?.role === 'admin' && !users.get(username)?.hasMfa)
  if (hsm === undefined) return []
  const text = `Enable MFA. This needs ${username}.token, signed with an RSA key of 2048 bits that ${username} keeps outside the HSMs, and its public key.`
  const line = `user change-mfa token-sign --username ${username} --role admin --token ${username}.token --change-password ${NEW_PASSWORD}`
  return [
    finding('admin-without-mfa', userSubject(cluster, username), {
      message: `The user ${username} is an admin without MFA.`,
      who: `anybody who learns the password of ${username}`,
      evidence: [userEvidence(hsm, username, `${username} got a password without MFA`)],
      mend: cloudhsmFix(cluster, loginOf(cluster, 'admin', username), text, [line]),
    }),
  ]
}

const quorumFix = (cluster: ClusterFacts): Remediation => {
  const signers = cluster.admins.filter((name) => accountsOf(cluster, name).every(({ signingKey }) => signingKey))
  const [user, quorum] = [approvalsOf(cluster, 'user'), approvalsOf(cluster, 'quorum')]
  const value = Math.max(2, user.approvals)
  const line = (service: string) => `quorum token-sign set-quorum-value --service ${service} --value ${value}`
  const lines = [line('user'), ...(quorum.approvals < 2 ? [line('quorum')] : [])]
  if (signers.length >= 2)
    return approvedFix(cluster, anyAdmin(cluster), 'Ask for the approval of two admins.', lines, quorum)
  // If too few admins could sign for the quorum, users could no longer be managed at all.
  const login: Login = { ...anyAdmin(cluster), hasMfa: true }
  const text = 'First give two admins MFA, which registers their keys for approvals. Then ask for the approval of both.'
  return cloudhsmFix(cluster, login, text, lines)
}

const noQuorum = (cluster: ClusterFacts): ReadonlyArray<Finding> => {
  const hsm = cluster.hsms.find(({ quorum }) => quorum.user < 2)
  if (hsm === undefined) return []
  return [
    finding('no-quorum', clusterSubject(cluster), {
      message: `In ${cluster.clusterId} one admin can set the password of any crypto user, and so use that user's keys.`,
      who: `each admin alone: ${listText(cluster.admins)}`,
      evidence: [evidenceOf(hsm.quorumRecord ?? hsm.began, `${hsm.hsmId} has the quorum value 1 for the service user`)],
      mend: quorumFix(cluster),
    }),
  ]
}

const oneZone = (cluster: ClusterFacts): ReadonlyArray<Finding> => {
  const { clusterId, hsms, zones, servedZones: used, region, account } = cluster
  if (used.length >= 2) return []
  const free = zones.find((zone) => !used.includes(zone))
  const create = ['cloudhsmv2', 'create-hsm', '--cluster-id', clusterId, '--availability-zone']
  const move =
    'The cluster has a subnet in one zone only, and gets no more. Create a cluster with two zones from its backup.'
  return [
    finding('one-zone', clusterSubject(cluster), {
      message: `${clusterId} has ${countText(hsms.length, 'HSM')}, in ${listText(used)} only.`,
      who: 'nobody; an outage of the zone stops every program that needs its keys',
      evidence: hsms.map(({ hsmId, zone, began }) => evidenceOf(began, `${hsmId} began to serve in ${zone}`)),
      mend:
        free === undefined
          ? { text: move, commands: [] }
          : {
              text: `Add an HSM in another zone, in the account ${account}.`,
              commands: [regionCommand(region, ...create, free)],
            },
    }),
  ]
}

const DIFFERENCES: ReadonlyArray<readonly [string, (user: UserFacts) => unknown]> = [
  ['role', ({ role }) => role],
  ['password', ({ changedAt }) => changedAt],
  ['lock', ({ isLocked }) => isLocked],
  ['MFA', ({ hasMfa }) => hasMfa],
  ['key for approvals', ({ signingKey }) => signingKey],
]

/** The fix repeats the command that missed an HSM ("Keep HSM users in sync"). */
const consistencyFix = (cluster: ClusterFacts, username: string, accounts: ReadonlyArray<UserFacts>): Remediation => {
  const roles = [...new Set(accounts.toSorted((a, b) => b.changedAt - a.changedAt).map(({ role }) => role))]
  const [role = 'crypto-user'] = roles
  const deletions = roles.map((each) => userLine('delete', username, each))
  if (!hasAccount(cluster.hsms, username)) return usersFix(cluster, 'Repeat the deletion.', deletions)
  const creation = userLine('create', username, role)
  if (roles.length > 1) return usersFix(cluster, 'Delete the user, and create it again.', [...deletions, creation])
  if (accounts.length < cluster.hsms.length) return usersFix(cluster, 'Repeat the creation.', [creation])
  const leaves = accounts.some(({ signingKey }) => signingKey !== undefined)
  const text = `Set the password again, on all HSMs.${leaves ? ' The user then registers the key for MFA or approvals again.' : ''}`
  return usersFix(cluster, text, [
    `${userLine('change-password', username, role)}${leaves ? ' --deregister-quorum' : ''}`,
  ])
}

const inconsistency = (cluster: ClusterFacts, username: string): ReadonlyArray<Finding> => {
  const accounts = accountsOf(cluster, username)
  const lacking = cluster.hsms.filter(({ users }) => !users.has(username)).map(({ hsmId }) => hsmId)
  const differing = DIFFERENCES.filter(([, of]) => new Set(accounts.map(of)).size > 1).map(([name]) => name)
  if (lacking.length === 0 && differing.length === 0) return []
  const how =
    lacking.length > 0 ? `is missing on ${listText(lacking)}` : `differs between the HSMs in: ${listText(differing)}`
  const holders = cluster.hsms.filter(({ users }) => users.has(username)).map(({ hsmId }) => hsmId)
  const problem = hasAccount(cluster.hsms, username) ? how : `is deleted, but still on ${listText(holders)}`
  const stateOn = ({ users, deletedUsers }: HsmFacts): string => {
    const user = users.get(username)
    if (user === undefined) return deletedUsers.has(username) ? 'deleted' : 'never created'
    return `${user.role}${user.isLocked ? ', locked' : ''}${user.hasMfa ? ', with MFA' : ''}`
  }
  return [
    finding('users-out-of-step', userSubject(cluster, username), {
      message: `The user ${username} ${problem}. HSMs never synchronize users.`,
      who: `anybody with an old password of ${username}; logins of ${username} can fail`,
      evidence: cluster.hsms.map((hsm) => userEvidence(hsm, username, `on ${hsm.hsmId}: ${stateOn(hsm)}`)),
      mend: consistencyFix(cluster, username, accounts),
    }),
  ]
}

/** AWS's best practices for users and HSMs. A cluster without HSMs has no findings: it has only backups. */
export const clusterFindings = (cluster: ClusterFacts): ReadonlyArray<Finding> => {
  if (cluster.hsms.length === 0) return []
  const usernames = [...new Set(cluster.hsms.flatMap(({ users }) => [...users.keys()]))]
  return [
    ...usernames.flatMap((username) => inconsistency(cluster, username)),
    ...oneZone(cluster),
    ...oneAdmin(cluster),
    ...cluster.admins.flatMap((username) => withoutMfa(cluster, username)),
    ...noQuorum(cluster),
  ]
}

export const waivedCheckFinding = ({ tool, file, clusterId }: WaivedCheck): Finding =>
  finding(
    'availability-check-off',
    { kind: 'client', id: clusterId === undefined ? tool : `${tool}/${clusterId}`, name: tool },
    {
      message: `Programs of the client ${tool} use a key while only one HSM holds it. If that HSM fails, the key and its data are lost.`,
      who: 'nobody; the loss of one HSM hits all who depend on such a key',
      evidence: [{ text: `${file} has disable_key_availability_check true` }],
      mend: {
        text: 'Switch the check on, and start hsmlab without --no-key-availability-check.',
        commands: [
          `configure-${tool} --enable-key-availability-check${clusterId === undefined ? '' : ` --cluster-id ${clusterId}`}`,
        ],
      },
    },
  )
