/** The limits and policies that a later step would run into. Each check fails with the way out, before the first change. */
import type { BackupComparison, Item } from '@hsmlab/audit'
import { TAGS_MAX } from '@hsmlab/domain/cluster'
import { rulesOfType } from '@hsmlab/domain/hsm'
import { orFail, RestoreFailure, type Session } from './session.ts'

type Items = ReadonlyArray<Item> | undefined

export const refuse = (code: string, message: string): never => {
  throw new RestoreFailure(code, message)
}

const policyOf = (items: Items, name: string): unknown => items?.find(({ kind }) => kind === 'cluster')?.fields[name]

export const userIn = (items: Items, username: string): Item | undefined =>
  items?.find(({ kind, id }) => kind === 'user' && id === username)

const enforcesMtls = (items: Items): boolean => (policyOf(items, 'mtls-enforcement') ?? 'none') !== 'none'

/** Why a cluster from the backup would reject `cloudhsm-cli`, and the way out. */
export const certificateProblem = async (
  session: Session,
  { saved, trustAnchors }: BackupComparison,
): Promise<string | undefined> =>
  !enforcesMtls(saved) || (await session.isCliTrusted(trustAnchors))
    ? undefined
    : 'The backup enforces mutual TLS. Give a client certificate that one of its trust anchors has signed: configure-cli --client-cert-hsm-tls-file FILE --client-key-hsm-tls-file FILE'

/** An HSM that does not answer cannot be backed up, and its newest keys would be lost for good. */
export const checkOriginal = async ({ control }: Session, clusterId: string | undefined): Promise<void> => {
  const { clusters } = orFail(await control.call('status', {}))
  const cluster = clusters.find((each) => each.clusterId === clusterId)
  const hsm = cluster?.hsms.find(({ state, digest }) => state !== 'ACTIVE' || digest === undefined)
  if (/^(?:MODIFY|ROLLBACK)_/.test(cluster?.state ?? ''))
    refuse(
      'ClusterUnhealthy',
      `${clusterId} is ${cluster?.state}. Wait until its migration has ended. See: hsmlab status`,
    )
  if (hsm === undefined) return
  const cause = `${hsm.hsmId} ${hsm.digest === undefined ? 'does not answer' : `is ${hsm.state}`}, so the final backup of ${clusterId} could lack keys.`
  refuse('ClusterUnhealthy', `${cause} Heal or delete that HSM first. See: hsmlab status`)
}

/** Each client proxy must take the id of the new cluster. */
export const checkProxies = async ({ control }: Session): Promise<void> => {
  if (orFail(await control.call('clientSettings', {})).silent > 0)
    refuse(
      'ServiceAway',
      'A client proxy does not answer, so its settings could not follow the new cluster. See: hsmlab status',
    )
}

/** The new cluster gets the tags of the original, and the restore's `own`. */
export const checkTags = ({ original }: BackupComparison, own: ReadonlyArray<string>): void => {
  const surplus = new Set([...own, ...(original?.tags ?? []).map(({ key }) => key)]).size - TAGS_MAX
  if (surplus > 0)
    refuse(
      'QuotaExceeded',
      `A restore needs ${own.length} of a cluster's ${TAGS_MAX} tags. Remove ${surplus} from ${original?.clusterId}.`,
    )
}

/** Checks that an admin can give `kmsuser` a password in a cluster with these items, and that KMS can then connect. `where` names it. */
export const checkKeyStoreMove = (items: Items, where: string, hsmType: string | undefined, wayOut: string): void => {
  const kmsUser = userIn(items, 'kmsuser')
  const isFull = (items?.filter(({ kind }) => kind === 'user').length ?? 0) >= rulesOfType(hsmType).usersMax
  const [, cause] =
    (
      [
        [(policyOf(items, 'user-quorum') ?? 1) !== 1, 'a change of kmsuser needs a quorum of admins'],
        [enforcesMtls(items), 'mutual TLS is enforced, which KMS does not support'],
        [
          kmsUser === undefined ? isFull : kmsUser.fields['role'] !== 'crypto-user',
          'the crypto user kmsuser cannot be created',
        ],
      ] as const
    ).find(([holds]) => holds) ?? []
  if (cause !== undefined)
    refuse('KeyStoreConnected', `The connected key store cannot move: in ${where}, ${cause}. ${wayOut}`)
}

/** Checks that the cluster has room for these keys of the backup. */
export const checkRoom = ({ original, now = [] }: BackupComparison, keys: ReadonlyArray<Item>): void => {
  const { keysMax, asymmetricKeysMax } = rulesOfType(original?.hsmType)
  const classes = [...now, ...keys].flatMap(({ material, fields }) => (material === undefined ? [] : [fields['class']]))
  const isOver = (count: number, max: number, what: string): void => {
    if (count > max)
      refuse('QuotaExceeded', `${original?.clusterId} holds at most ${max} ${what}. Delete ${count - max} first.`)
  }
  isOver(classes.length, keysMax, 'keys')
  isOver(classes.filter((each) => each !== 'secret-key').length, asymmetricKeysMax, 'asymmetric keys')
}
