import * as E from 'fp-ts/lib/Either.js'
import type { Environment } from '@hsmlab/adapter-node/local'
import type { BackupComparison } from '@hsmlab/audit'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import { unnamedCluster } from '@hsmlab/client'
import { type ClusterId, type Username, UsernameCodec } from '@hsmlab/domain'
import type { ClientMethods, LocalClient } from '@hsmlab/operator-api'
import { Role } from '@hsmlab/protocol'
import { HSM_CA_FILE } from '../switches/change-settings.ts'
import { describe } from './clusters.ts'
import { userIn } from './preconditions.ts'
import { orFail, RestoreFailure, type Session, waitFor } from './session.ts'

export type Login = Readonly<{ username: Username; role: Role; password: string }>

/** The passwords of a clone are those of the backup's time. */
export type Side = 'backup' | 'running'

/** The variables of `cloudhsm-cli key replicate`, whose source is the backup. */
const PIN: Readonly<Record<Side, string>> = { backup: 'CLOUDHSM_PIN', running: 'DESTINATION_CLOUDHSM_PIN' }

export const pinsHint = (role: Role, user: string): string =>
  `Set CLOUDHSM_ROLE=${role}, and ${PIN.backup}=${user}:PASSWORD with the password at the time of the backup. If it has changed since, set ${PIN.running} with the current one.`

/** The login that the variables give for one side. The running cluster gets the backup's, unless it has its own. */
export const loginOf = (environment: Environment, side: Side): Login | undefined => {
  const hasOwn = side === 'running' && Boolean(environment[PIN.running])
  const role = (hasOwn && environment['DESTINATION_CLOUDHSM_ROLE']) || environment['CLOUDHSM_ROLE']
  const [, username, password = ''] = /^([^:]*):(.*)$/s.exec(environment[PIN[hasOwn ? side : 'backup']] ?? '') ?? []
  return Role.is(role) && UsernameCodec.is(username) ? { username, role, password } : undefined
}

/** Refuses a login that is certain to fail on one side, because each failure counts towards a lockout. */
export const checkLogin = (
  { environment }: Session,
  { saved, now }: BackupComparison,
  [{ username, role }, running]: readonly [backup: Login, running: Login],
  wayOut = '',
): void => {
  const [before, after] = [saved, now].map((items) => userIn(items, username))
  if (saved !== undefined && before?.fields['role'] !== role)
    throw new RestoreFailure(
      'LoginFailed',
      `The backup has no ${role} ${username}. Give one of its users in ${PIN.backup}, and a current one in ${PIN.running}.`,
    )
  const current = userIn(now, running.username)
  for (const [user, where] of [
    [before, 'the backup'],
    [current, 'the cluster'],
  ] as const) {
    const { mfa = false, locked } = user?.fields ?? {}
    if (mfa !== false || locked === true)
      throw new RestoreFailure(
        'LoginFailed',
        `In ${where}, ${user?.id} ${locked === true ? 'is locked' : 'needs a second factor'}. Give another user of the backup in ${PIN.backup}, or of the cluster in ${PIN.running}. ${wayOut}`.trimEnd(),
      )
  }
  if (
    before !== undefined &&
    after !== undefined &&
    before.passwordTimes?.[0] !== after.passwordTimes?.[0] &&
    !environment[PIN.running]
  )
    throw new RestoreFailure(
      'PasswordChanged',
      `The password of ${username} has changed since the backup. Set ${PIN.backup}=${username}:PASSWORD with the password at the time of the backup, and ${PIN.running} with the current one.`,
    )
}

export type Client = Pick<LocalClient<ClientMethods>, 'call'>

export type ClusterLogin = Readonly<{ clusterId: ClusterId; side: Side; login: Login }>

/** The clone is in nobody's settings, so the connection has its own. They take the client certificate from those of `cloudhsm-cli`. */
const configure = async (
  session: Session,
  { call }: Client,
  clusters: ReadonlyArray<readonly [ClusterId, number]>,
): Promise<void> => {
  const { path, client_cert_path, client_key_path } = await session.cliSettings()
  const { type, cluster } = unnamedCluster(HSM_CA_FILE)
  const ca = orFail(await session.control.call('customerCa', { clusterId: clusters[0]?.[0] ?? '' })).certificate
  const settings = {
    clusters: clusters.map(([cluster_id, hsms]) => ({
      type,
      cluster: {
        ...cluster,
        cluster_id,
        client_cert_path,
        client_key_path,
        options: { disable_key_availability_check: hsms < 2 },
      },
    })),
    hsm_ca_certificates: clusters.map(() => ca),
  }
  orFail(
    await call('configure', {
      settings: JSON.stringify(settings),
      path,
    }),
  )
}

/** Connects to related clusters as `cloudhsm-cli` does, and logs in on all their HSMs for the duration of `use`. */
export const withLogins = async <A>(
  session: Session,
  logins: ReadonlyArray<ClusterLogin>,
  use: (client: Client) => Promise<A>,
): Promise<A> => {
  const sizes = new Map<ClusterId, number>()
  for (const { clusterId } of logins)
    sizes.set(clusterId, (await describe(session, clusterId)).Hsms.filter(({ State }) => State === 'ACTIVE').length)
  const client = orFail(await session.connect())
  try {
    await configure(session, client, [...sizes])
    for (const { clusterId, side, login } of logins) {
      await waitFor(session, async () => {
        const seen = await client.call('hsmInfo', { clusterId })
        // The proxy learns of a new cluster and its HSMs within moments. Other refusals last.
        if (E.isLeft(seen) && !['no-single-cluster', 'connection-lost', undefined].includes(seen.left.reasonCode))
          orFail(seen, `The connection to ${clusterId}`)
        const count = E.isRight(seen) ? seen.right.hsms.length : 0
        const why = E.isLeft(seen) ? ` (${seen.left.message})` : ''
        return count >= (sizes.get(clusterId) ?? 0)
          ? (seen as E.Either<never, unknown>)
          : E.left(`only ${count} of the HSMs of ${clusterId} answered${why}`)
      })
      const done = await client.call('login', { ...login, clusterId, password: toBase64(utf8Bytes(login.password)) })
      const where = side === 'backup' ? "the backup's clone" : clusterId
      if (E.isLeft(done))
        throw new RestoreFailure(
          'LoginFailed',
          `${login.username} cannot log in to ${where}: ${done.left.message.replace(/\.?$/, '.')} ${pinsHint(login.role, login.username)}`,
        )
    }
    return await use(client)
  } finally {
    client.close()
  }
}
