import { type BackupComparison, isLiving, type Item, namesIn } from '@hsmlab/audit'
import type { ClusterId, KeyHandle, Username } from '@hsmlab/domain'
import { certificatesIn, chooseKeys, keyName } from './choose-keys.ts'
import { addHsms, createClone, freeHsms, untilAudited } from './clusters.ts'
import { checkLogin, type Client, type Login, loginOf, pinsHint, withLogins } from './hsm-login.ts'
import { certificateProblem, checkRoom, refuse } from './preconditions.ts'
import { orFail, type RestoreRequest, type Session, stopIfInterrupted } from './session.ts'

/** `sharedWith`: the shares that have returned. `droppedShares`: those of deleted users. `namesakes`: other keys with its label. */
export type RestoredKey = Readonly<{
  reference: string
  label: string
  class: string
  owner: string
  /** False if the cluster had the key already. It is unchanged then. */
  isRestored: boolean
  /** The key has been renamed since the backup. */
  currentLabel?: string
  sharedWith: ReadonlyArray<string>
  droppedShares: ReadonlyArray<string>
  namesakes: ReadonlyArray<string>
}>

/** `certificates` have a label of these keys in the backup, and are not in the cluster. They stay behind. */
export type KeyRestore = Readonly<{
  backupId: string
  clusterId: string
  keys: ReadonlyArray<RestoredKey>
  certificates: ReadonlyArray<Readonly<{ reference: string; label: string }>>
}>

/** Applies the rules of `key replicate` before anything changes. */
const planKeys = (comparison: BackupComparison, name: string, login: Login): ReadonlyArray<RestoredKey> => {
  const { backup, saved = [], now = [] } = comparison
  const isUser = (username: string): boolean =>
    now.some(({ id, fields }) => id === username && fields['role'] === 'crypto-user')
  const chosen = chooseKeys(saved, backup.backupId, name)
  const missing = chosen.filter((key) => !now.some(({ id }) => id === key.id))
  if (missing.length > 0) checkRoom(comparison, missing)
  return chosen.map((key: Item) => {
    const [owner, shares] = [String(key.fields['owner']), namesIn(key.fields['shared-users'])]
    const current = now.find(({ id }) => id === key.id)
    const isRestored = current === undefined
    const droppedShares = isRestored ? shares.filter((user) => !isUser(user)) : []
    if (isRestored && !isUser(owner))
      refuse(
        'OwnerDeleted',
        `The owner ${owner} of ${keyName(key)} was deleted. Create that crypto user again, or use --replace.`,
      )
    if (droppedShares.length > 0 && Number(key.fields['manage-quorum'] ?? 0) > 1)
      refuse(
        'QuorumNeeded',
        `${keyName(key)} is shared with the deleted user ${droppedShares.join(', ')}, and only a quorum can end that share. Create that crypto user again, or use --replace.`,
      )
    // Only KMS knows the password of kmsuser.
    const ownerHint = owner === 'kmsuser' ? pinsHint('admin', 'ADMIN') : pinsHint('crypto-user', owner)
    if (isRestored && login.username !== owner && login.role !== 'admin')
      refuse('NotOwner', `Only its owner ${owner} or an admin may replicate ${keyName(key)}. ${ownerHint}`)
    if (droppedShares.length > 0 && login.username !== owner)
      refuse(
        'NotOwner',
        `${keyName(key)} is shared with the deleted user ${droppedShares.join(', ')}, and only its owner can end that share. ${pinsHint('crypto-user', owner)}`,
      )
    return {
      reference: key.id,
      label: key.name ?? '',
      class: String(key.fields['class']),
      owner,
      isRestored,
      ...(current !== undefined && current.name !== key.name && { currentLabel: current.name ?? '' }),
      sharedWith: isRestored ? shares.filter(isUser) : [],
      droppedShares,
      namesakes: now.flatMap(({ id, name: label }) =>
        label === key.name && !chosen.some((each) => each.id === id) ? id : [],
      ),
    }
  })
}

const replicate = async (
  session: Session,
  { call }: Client,
  clone: ClusterId,
  clusterId: ClusterId,
  key: RestoredKey,
): Promise<void> => {
  const [handle, name] = [Number(key.reference) as KeyHandle, keyName({ id: key.reference, name: key.label })]
  for (const user of key.droppedShares) {
    const change = { share: { username: user as Username, shared: false } }
    orFail(await call('changeKey', { clusterId: clone, handle, change }), 'key unshare')
    session.onStep('key unshare', `${name}, from ${user}, in ${clone}`)
  }
  orFail(await call('replicateKey', { clusterId: clone, destinationClusterId: clusterId, handle }), 'key replicate')
  session.onStep('key replicate', `${name}, to ${clusterId}`)
}

/**
 * Brings a key back through a clone with one HSM. If no log has the backup's content, the clone's own log has it, which is read then.
 * The caller removes the clone.
 */
export const restoreKey = async (
  session: Session,
  comparison: BackupComparison,
  name: string,
  confirm: RestoreRequest['confirmKeys'],
): Promise<KeyRestore> => {
  const {
    backup: { backupId },
    original,
  } = comparison
  if (original === undefined || !isLiving(original) || comparison.lastBackupId !== undefined)
    return refuse(
      'NoCluster',
      `No cluster with HSMs can take the key. Restore all keys with: hsmlab backup restore ${backupId} --replace`,
    )
  const { clusterId } = original
  const [source, destination] = [loginOf(session.environment, 'backup'), loginOf(session.environment, 'running')]
  if (source === undefined || destination === undefined)
    return refuse(
      'LoginMissing',
      `This command logs in as the key's owner, or as an admin. ${pinsHint('crypto-user', 'USER')}`,
    )
  const { clusters } = orFail(await session.control.call('status', {}))
  const hsms = clusters.find((each) => each.clusterId === clusterId)?.hsms ?? []
  const hsm = hsms.find(({ digest }) => digest !== undefined)
  if (hsm === undefined || comparison.now === undefined)
    return refuse('NoCluster', `No HSM of ${clusterId} answers. See: hsmlab status`)
  const plan = (compared: BackupComparison): KeyRestore => {
    const { saved = [], now = [] } = compared
    const keys = planKeys(compared, name, source)
    const certificates = certificatesIn(
      saved,
      keys.map(({ label }) => label),
    )
      .filter((certificate) => !now.some(({ id }) => id === certificate.id))
      .map(({ id, name: label = '' }) => ({ reference: id, label }))
    return { backupId, clusterId, keys, certificates }
  }
  const ask = async ({ effects, unchecked }: BackupComparison, { keys }: KeyRestore): Promise<void> => {
    const access = (effects?.access ?? []).filter((each) =>
      keys.some(
        ({ reference, isRestored, droppedShares }) =>
          isRestored &&
          'key' in each &&
          each.key === reference &&
          !(each.kind === 'share' && (each.isAsBefore === true || droppedShares.includes(each.user))),
      ),
    )
    if (confirm !== undefined && access.length + unchecked.length > 0) orFail(await confirm(access, unchecked))
  }
  let planned = comparison.saved && plan(comparison)
  if (planned?.keys.every(({ isRestored }) => !isRestored)) return planned
  const silent = hsms.find(({ state, digest }) => state !== 'CREATE_IN_PROGRESS' && digest === undefined)
  if (silent !== undefined)
    refuse(
      'ClusterUnhealthy',
      `${silent.hsmId} does not answer, and key replicate needs every HSM. Heal or delete that HSM first. See: hsmlab status`,
    )
  checkLogin(session, comparison, [source, destination])
  const rejection = await certificateProblem(session, comparison)
  if (rejection !== undefined)
    refuse('LoginMissing', `${rejection}\nThe cluster must trust it too. If no certificate suits both, use --replace.`)
  await freeHsms(session, comparison, 1)
  const running = { clusterId, side: 'running', login: destination } as const
  await withLogins(session, [running], async () => undefined)
  // The records of that login show whether the sink can store any.
  await untilAudited(session, clusterId)
  if (planned !== undefined) await ask(comparison, planned)

  const clone = await createClone(session, comparison, 'key')
  await addHsms(session, clone, [hsm.availabilityZone])
  if (planned === undefined) {
    const compared = orFail(await session.compare(backupId, clusterId))
    await ask(compared, (planned = plan(compared)))
  }
  const { keys } = planned
  await withLogins(session, [{ clusterId: clone, side: 'backup', login: source }, running], async (client) => {
    stopIfInterrupted(session)
    for (const key of keys.filter(({ isRestored }) => isRestored))
      await replicate(session, client, clone, clusterId, key)
  })
  return planned
}
