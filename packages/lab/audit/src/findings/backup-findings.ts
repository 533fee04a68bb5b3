import { countText } from '@hsmlab/base'
import { backupArn } from '@hsmlab/domain/cluster'
import { accountText, EVERY_ACCOUNT } from '../format.ts'
import type { SharedBackupFacts } from './facts.ts'
import { type Finding, finding } from './finding.ts'
import { regionCommand } from './fixes.ts'
import { evidenceOf, listText } from './texts.ts'

const contentText = (keyNames: SharedBackupFacts['keyNames']): string => {
  if (keyNames === undefined) return 'keys that no readable log lists'
  return keyNames.length === 0
    ? 'no secret or private key'
    : `${countText(keyNames.length, 'key')}: ${listText(keyNames)}`
}

/** The finding has the name of the account, so that a file of accepted findings can allow one account for all backups. */
export const sharedBackupFinding = ({
  backup,
  account,
  isByPolicy,
  shareArns,
  keyNames,
  calls,
}: SharedBackupFacts): Finding => {
  const { backupId, clusterId, region } = backup
  const arn = backupArn(backup)
  const evidence = (resource: string, text: string) => {
    const call = calls.get(resource)
    return call === undefined ? { text } : evidenceOf(call, text)
  }
  const name = account === EVERY_ACCOUNT ? 'everybody' : account
  return finding(
    'shared-backup',
    { kind: 'backup', id: `${backupId}/${name}`, name, clusterId },
    {
      ...(keyNames?.length === 0 && { severity: 'medium' }),
      message: `${backupId} in ${region} can be restored by ${accountText(account)}. It has the users of ${clusterId}, and ${contentText(keyNames)}.`,
      who: `${accountText(account)}, with a password that an HSM user had at the time of the backup`,
      evidence: [
        ...(isByPolicy ? [evidence(arn, 'shared by its resource policy')] : []),
        ...shareArns.map((shareArn) => evidence(shareArn, `shared through ${shareArn}`)),
      ],
      mend: {
        text: `Stop sharing the backup, in the account ${backup.account}. A cluster that was already created from it keeps the keys, and hsmlab audit key lists it.`,
        commands: [
          ...(isByPolicy ? [regionCommand(region, 'cloudhsmv2', 'delete-resource-policy', '--resource-arn', arn)] : []),
          ...shareArns.map((shareArn) =>
            regionCommand(
              region,
              'ram',
              'disassociate-resource-share',
              '--resource-share-arn',
              shareArn,
              '--resource-arns',
              arn,
            ),
          ),
        ],
      },
    },
  )
}
