import type { HomeZones } from '@hsmlab/domain/cluster'
import { clusterStarted, type Exercise, latest, onCluster } from '../progress.ts'
import { ACTIVATE, AWS, INITIALIZE, createCluster, createHsm } from './commands.ts'

export const fromHsm1ToHsm2m = ([firstZone, secondZone]: HomeZones): Exercise => ({
  name: 'from-hsm1-to-hsm2m',
  title: 'From hsm1 to hsm2m',
  about:
    'AWS replaces the HSMs of an old cluster one after the other. Programs keep working if they repeat a failed call.',
  own: { folder: 'learn-hsm1', options: '--empty --allow-hsm1' },
  steps: [
    {
      title: 'Make a cluster of the old type',
      text: 'AWS accepts no new ones since April 2025. hsmlab does, for the exercise.',
      command: createCluster('hsm1.medium', 'learn-hsm1'),
      done: (action) => {
        const started = clusterStarted(action, 'learn-hsm1')
        return started?.hsmType === 'hsm1.medium' ? started.clusterId : undefined
      },
    },
    {
      title: 'Activate it',
      text: 'It needs an HSM, a certificate of your CA, and an admin.',
      command: `${createHsm(firstZone, 0)}\n${INITIALIZE}\n${ACTIVATE}`,
      done: (action, { ticked: [first] }) => onCluster(action, 'ClusterActivated', first)?.clusterId,
    },
    {
      title: 'Add a second HSM',
      text: 'One serves the programs while the other is replaced.',
      command: createHsm(secondZone, 1),
      done: (action, { ticked: [first] }) => onCluster(action, 'HsmCreated', first)?.hsmId,
    },
    {
      title: 'Change the type',
      text: 'Meanwhile programs can sign, but cannot change keys and users.',
      command: `${AWS} cloudhsmv2 modify-cluster --cluster-id $cluster --hsm-type hsm2m.medium`,
      done: (action, { ticked: [first] }) => {
        const started = onCluster(action, 'TypeChangeStarted', first)
        return started?.hsmType === 'hsm2m.medium' ? started.clusterId : undefined
      },
    },
    {
      title: 'See that all HSMs are new',
      text: 'The users and keys came along. For 24 hours you can go back with the same command.',
      command: 'hsmlab status',
      done: (action, { past, ticked: [first] }) => {
        const changed = onCluster(action, 'TypeChanged', first)
        if (changed === undefined) return undefined
        // A rollback ends with the same event.
        const cause = latest(
          past,
          ['TypeChangeStarted', 'TypeRollbackStarted'],
          ({ clusterId }) => clusterId === changed.clusterId,
        )
        return cause?._tag === 'TypeChangeStarted' && cause.hsmType === 'hsm2m.medium'
          ? 'All HSMs are hsm2m.medium.'
          : undefined
      },
    },
  ],
})
