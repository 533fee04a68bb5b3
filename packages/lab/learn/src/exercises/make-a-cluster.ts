import type { HomeZones } from '@hsmlab/domain/cluster'
import { clusterStarted, cryptoUserCreated, type Exercise, onCluster, placeOf, whatOf } from '../progress.ts'
import { ACTIVATE, AS_ADMIN, createCluster, createHsm, INITIALIZE } from './commands.ts'

export const makeACluster = ([firstZone, secondZone]: HomeZones): Exercise => ({
  name: 'make-a-cluster',
  title: 'Make a cluster',
  about: 'AWS gives the machines; trust and users are yours. The ready-made cluster went through the same steps.',
  own: { folder: 'learn-empty', options: '--empty' },
  steps: [
    {
      title: 'Create the cluster',
      text: 'It spans the zones of its subnets, and has no HSM yet.',
      command: createCluster('hsm2m.medium --mode FIPS', 'learn-cluster'),
      done: (action) => clusterStarted(action, 'learn-cluster')?.clusterId,
    },
    {
      title: 'Create the first HSM',
      text: 'It makes the key pair of the cluster, and a certificate request for it.',
      command: createHsm(firstZone, 0),
      done: (action, { ticked: [first] }) => onCluster(action, 'HsmCreated', first)?.hsmId,
    },
    {
      title: 'Initialise it with your CA',
      text: 'Clients trust the cluster because your CA has signed its certificate.',
      command: INITIALIZE,
      done: (action, { ticked: [first] }) =>
        onCluster(action, 'ClusterInitialized', first) && 'The certificate is signed.',
    },
    {
      title: 'Activate it',
      text: 'The first admin gets a password. AWS does not know it, and cannot reset it.',
      command: ACTIVATE,
      done: (action, { ticked: [first] }) => onCluster(action, 'ClusterActivated', first)?.clusterId,
    },
    {
      title: 'Create a crypto user',
      text: 'Admins manage users. Crypto users have keys.',
      command: `${AS_ADMIN} user create --username alice --role crypto-user --password password2`,
      done: (action, { past, ticked: [first] }) => {
        const username = cryptoUserCreated(action, 'alice')
        return username && placeOf(past, action.log)?.clusterId === whatOf(first, 'ClusterStarted')?.clusterId
          ? username
          : undefined
      },
    },
    {
      title: 'Create a second HSM, in another zone',
      text: 'A key may be used when two HSMs have it.',
      command: createHsm(secondZone, 1),
      done: (action, { past, ticked: [first, firstHsm] }) => {
        const hsmId = onCluster(action, 'HsmCreated', first)?.hsmId
        return hsmId && placeOf(past, hsmId)?.zone !== placeOf(past, whatOf(firstHsm, 'HsmCreated')?.hsmId)?.zone
          ? hsmId
          : undefined
      },
    },
  ],
})
