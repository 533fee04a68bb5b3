/**
 * Adds the causes that make calls fail although every component works: a cluster without HSMs, a key store that is not connected, and a
 * process that refuses connections. They are part of the status, but the operator's log does not record them as outages.
 */

import { andList, awsCommand } from '@hsmlab/base'
import {
  type Capability,
  CAPABILITY_TITLES,
  type ClusterStatus,
  type Diagnosis,
  isOutOfFiles,
  type KeyStoreStatus,
  OPEN_FILES_FIX,
  type OpenFiles,
  openFilesText,
  type OutageCause,
} from '@hsmlab/operator-api'

type Name = Capability['name']
type Cluster = Pick<ClusterStatus, 'clusterId' | 'state' | 'restoringBackupId'> &
  Readonly<{ hsms: ReadonlyArray<Pick<ClusterStatus['hsms'][number], 'state'>> }>

type Resources = Readonly<{
  clusters: ReadonlyArray<Cluster>
  stores: ReadonlyArray<KeyStoreStatus>
  processes: ReadonlyArray<Readonly<{ name: string; files: OpenFiles }>>
}>

/** `effect` applies to the `affected` kinds of calls. */
type Obstacle = Readonly<{
  causes: ReadonlyArray<OutageCause>
  affected: ReadonlyArray<Name>
  effect: Omit<Capability, 'name'>
}>

/** The name of a process that runs all services. */
export const ONLY_PROCESS = 'hsmlab'

const NAMES = Object.keys(CAPABILITY_TITLES) as ReadonlyArray<Name>
const OF_PROXY: ReadonlyArray<Name> = ['useHsmKeys', 'createHsmKeys']
const OF_STORES: ReadonlyArray<Name> = ['useStoreKeys', 'createStoreKeys']

/** All calls fail if nothing else could serve them. */
const effectOn = (names: ReadonlyArray<string>, total: number): Obstacle['effect'] =>
  names.length === total ? { verdict: 'no' } : { verdict: 'partly', limit: `Calls to ${andList(names)} fail.` }

/** A new cluster, and the clone of a restore, have no HSM for a while, and no program uses them yet. */
const emptyClusters = ({ clusters }: Resources): ReadonlyArray<Obstacle> => {
  const used = clusters.filter(
    ({ state, restoringBackupId }) => (state === 'ACTIVE' || state === 'DEGRADED') && restoringBackupId === undefined,
  )
  const empty = used.filter(({ hsms }) => !hsms.some(({ state }) => state === 'ACTIVE' || state === 'DEGRADED'))
  const causes = empty.map(({ clusterId, hsms }): OutageCause => {
    const summary = `${clusterId} has no active HSM`
    const fix = hsms.some(({ state }) => state === 'CREATE_IN_PROGRESS')
      ? 'Wait until its new HSM is ACTIVE.'
      : `Add one, which starts from the cluster's last backup: ${awsCommand(`cloudhsmv2 create-hsm --cluster-id ${clusterId} --availability-zone ZONE`)}`
    return { components: [clusterId], summary, text: `${summary}, so its keys cannot be used.`, fix }
  })
  const effect = effectOn(
    empty.map(({ clusterId }) => clusterId),
    used.length,
  )
  return empty.length === 0 ? [] : [{ causes, affected: [...OF_PROXY, ...OF_STORES], effect }]
}

const unusableStores = ({ stores }: Resources): ReadonlyArray<Obstacle> => {
  const causes = stores.flatMap(({ storeId, connection, problem }) =>
    problem === undefined
      ? []
      : { components: [storeId], summary: `key store ${storeId} is ${connection}`, ...problem },
  )
  const effect = effectOn(
    causes.flatMap(({ components }) => components),
    stores.length,
  )
  return causes.length === 0 ? [] : [{ causes, affected: OF_STORES, effect }]
}

const callsAcceptedBy = (process: string): ReadonlyArray<Name> => {
  if (process === ONLY_PROCESS) return NAMES
  if (process === 'region') return NAMES.filter((name) => !OF_PROXY.includes(name))
  return process.startsWith('client-proxy') ? OF_PROXY : []
}

const fileShortages = ({ processes }: Resources): ReadonlyArray<Obstacle> =>
  processes
    .filter(({ files }) => isOutOfFiles(files))
    .map(({ name, files }) => {
      const summary = `${name} has too many open files`
      return {
        causes: [{ components: [name], summary, text: openFilesText(name, files), fix: OPEN_FILES_FIX }],
        affected: callsAcceptedBy(name),
        effect: { verdict: 'partly', limit: 'Calls on new connections fail.' },
      }
    })

const limitedBy = (capability: Capability | undefined, name: Name, { effect }: Obstacle): Capability | undefined => {
  if (effect.verdict === 'no' || capability?.verdict === 'yes') return { name, ...effect }
  return capability?.verdict === 'partly'
    ? { ...capability, limit: [capability.limit, effect.limit].join(' ').trim() }
    : capability
}

export const withResourceCauses = (diagnosis: Diagnosis, resources: Resources): Diagnosis => {
  const obstacles = [...fileShortages(resources), ...emptyClusters(resources), ...unusableStores(resources)]
  if (obstacles.length === 0) return diagnosis
  const capabilities = NAMES.flatMap(
    (name) =>
      obstacles
        .filter(({ affected }) => affected.includes(name))
        .reduce(
          (capability, obstacle) => limitedBy(capability, name, obstacle),
          diagnosis.capabilities.find((each) => each.name === name),
        ) ?? [],
  )
  return { ...diagnosis, causes: [...diagnosis.causes, ...obstacles.flatMap(({ causes }) => causes)], capabilities }
}
