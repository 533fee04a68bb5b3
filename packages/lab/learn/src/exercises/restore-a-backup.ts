import type { HomeZones } from '@hsmlab/domain/cluster'
import type { Action } from '../action.ts'
import { clusterStarted, type Exercise, createdKey, isDeleted, onCluster, placeOf, whatOf } from '../progress.ts'
import { AS_USER, AWS } from './commands.ts'

/** Whether a backup was taken of the key's cluster, after the key's creation and before its deletion. */
const holdsKey = (past: ReadonlyArray<Action>, backupId: string, created: Action | undefined): boolean => {
  const taken = past.findLastIndex((action) => whatOf(action, 'BackupTaken')?.backupId === backupId)
  const clusterId = whatOf(past[taken], 'BackupTaken')?.clusterId
  return (
    created !== undefined &&
    taken > past.indexOf(created) &&
    (placeOf(past, created.log)?.clusterId ?? clusterId) === clusterId &&
    !isDeleted(past.slice(0, taken), whatOf(created, 'KeyMade')?.handle)
  )
}

export const restoreABackup = ([zone]: HomeZones): Exercise => ({
  name: 'restore-a-backup',
  title: 'Restore a backup',
  about: 'A deleted key comes back in a new cluster, made from a backup of the old one.',
  own: { folder: 'learn-backup' },
  steps: [
    {
      title: 'Make a key',
      text: 'It is the one that will be missed.',
      command: `name=precious-$RANDOM
${AS_USER} key generate-symmetric aes --label $name --key-length-bytes 32`,
      done: (action) => {
        const created = createdKey(action, 'precious')
        return created && `Key ${created.label}`
      },
    },
    {
      title: 'Have a backup taken',
      text: 'AWS takes one every day, and whenever you add an HSM.',
      command: `cluster=$(${AWS} cloudhsmv2 describe-clusters --query 'Clusters[0].ClusterId' --output text)
${AWS} cloudhsmv2 create-hsm --cluster-id $cluster --availability-zone ${zone}`,
      look: `${AWS} cloudhsmv2 describe-backups`,
      done: (action, { past, ticked: [first] }) => {
        const backupId = whatOf(action, 'BackupTaken')?.backupId
        return backupId !== undefined && holdsKey(past, backupId, first) ? backupId : undefined
      },
    },
    {
      title: 'Delete the key',
      text: 'All HSMs of the cluster delete it permanently.',
      command: `${AS_USER} key delete --filter attr.label=\${name:?}`,
      done: (action, { ticked: [first] }) => {
        const created = whatOf(first, 'KeyMade')
        return created !== undefined && whatOf(action, 'KeyDeleted')?.handle === created.handle
          ? `Key ${created.label} is gone`
          : undefined
      },
    },
    {
      title: 'Make a cluster from the backup',
      text: 'It needs no certificate and no activation: it has those of the old one.',
      command: `backup=$(${AWS} cloudhsmv2 describe-backups --filters clusterIds=$cluster --query 'Backups[0].BackupId' --output text)
clone=$(${AWS} cloudhsmv2 create-cluster --hsm-type hsm2m.medium --mode FIPS --source-backup-id $backup \\
  --tag-list Key=Name,Value=learn-restored \\
  --subnet-ids $(${AWS} ec2 describe-subnets --query 'Subnets[].SubnetId' --output text) --query Cluster.ClusterId --output text)`,
      done: (action, { past, ticked: [first] }) => {
        const started = clusterStarted(action, 'learn-restored')
        return started?.backupId !== undefined && holdsKey(past, started.backupId, first)
          ? `${started.clusterId} from ${started.backupId}`
          : undefined
      },
    },
    {
      title: 'Give it an HSM, and find the key',
      text: 'The HSM starts with all users and keys of the backup.',
      command: `until ${AWS} cloudhsmv2 create-hsm --cluster-id $clone --availability-zone ${zone}; do sleep 1; done`,
      look: 'hsmlab replay',
      done: (action, { ticked }) => {
        const created = onCluster(action, 'HsmCreated', ticked[3])
        return created && `${created.hsmId} has the keys of the backup`
      },
    },
  ],
})
