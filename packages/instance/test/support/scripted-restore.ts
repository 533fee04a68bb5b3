/** An instance for restores, in memory: clusters with their content, backups and one key store. A script can disturb each call. */
import * as E from 'fp-ts/lib/Either.js'
import { changesBetween, type FieldValue, type Item } from '@hsmlab/audit'
import type { RestorePorts } from '../../src/restore/session.ts'

export const ZONES = ['us-east-1a', 'us-east-1b', 'us-east-1c']
const SCOPE = { account: '000000000000', region: 'us-east-1' }

type Fields = Readonly<Record<string, FieldValue>>
export const keyItem = (name: string, number: number, fields: Fields = {}): Item => ({
  kind: 'key',
  id: `0x${number.toString(16).padStart(16, '0')}`,
  name,
  ...(fields['class'] !== 'certificate' && { material: name }),
  fields: { class: 'secret-key', owner: 'user1', ...fields },
})
export const userItem = (id: string, role = 'crypto-user', fields: Fields = {}, passwordTime = 1): Item => ({
  kind: 'user',
  id,
  fields: { role, locked: false, mfa: false, ...fields },
  passwordTimes: [passwordTime],
})
export const policyItem = (fields: Fields = {}): Item => ({
  kind: 'cluster',
  id: 'policies',
  fields: { 'user-quorum': 1, 'mtls-enforcement': 'none', ...fields },
})

type Hsm = {
  hsmId: string
  state: string
  createdAt: number
  origin: string
  restoredFrom: string
  place: { availabilityZone: string }
}
type Backup = {
  backupId: string
  clusterId: string
  hsmId: string
  takenAt: number
  state: string
  items: ReadonlyArray<Item>
}
type Cluster = {
  clusterId: string
  phase: string
  createdAt: number
  tags: Array<{ key: string; value: string }>
  hsms: Record<string, Hsm>
  backups: Backup[]
  items: ReadonlyArray<Item>
  source?: { backupId: string }
}
type TextMember =
  | 'SourceBackupId'
  | 'ClusterId'
  | 'AvailabilityZone'
  | 'HsmId'
  | 'BackupId'
  | 'ResourceId'
  | 'CloudHsmClusterId'
  | 'clusterId'
  | 'destinationClusterId'
  | 'username'
  | 'name'
/** The members of all calls. */
type Input = Readonly<
  Record<TextMember, string> & {
    Filters: { clusterIds: [string] }
    TagList: Array<{ Key: string; Value: string }>
    TagKeyList: string[]
    to: { clusterId: string }
    handle: number
    isDefault: boolean
  }
>

/** Runs one call. `effect` changes the instance, and returns the response. */
export type Script = (name: string, effect: () => E.Either<object, unknown>) => Promise<E.Either<object, unknown>>

const refused = (message: string) => E.left({ code: 'Refused', message, reasonCode: 'refused' })

export const scriptedInstance = (saved: ReadonlyArray<Item>, now: ReadonlyArray<Item>, hsmCount = 3) => {
  let tick = 0
  const clusters: Record<string, Cluster> = {}
  const world = {
    clusters,
    store: undefined as { CustomKeyStoreId: string; CloudHsmClusterId: string; ConnectionState: string } | undefined,
    /** The cluster that the clients' settings name. */
    usedId: 'original',
    /** Whether clients without settings were told to follow too. */
    wasDefault: false,
    /** The changes, and the logins, in their order. */
    changes: [] as string[],
    logins: [] as string[],
    /** HSMs that were deleted while the audit sink lacked their records. */
    unaudited: [] as string[],
    silentHsms: new Set<string>(),
    /** Only the other HSMs have these items, so the last backup of a cluster lacks them. */
    notOnLastHsm: [] as string[],
    /** The members that replace those of a comparison, and of `backupSettings`, `clientSettings` and `cliSettings`. */
    comparison: {} as object,
    settings: { clustersMax: 4, hsmsMax: 6, silent: 0, path: 'cli.cfg' } as Record<string, unknown>,
    script: (async (_name, effect) => effect()) as Script,
  }
  let collectedAt = 0
  const at = (id: string): Cluster => clusters[id] as Cluster
  const living = (): Cluster[] => Object.values(clusters).filter(({ phase }) => phase === 'ACTIVE')
  const backupOf = (id: string): Backup | undefined =>
    Object.values(clusters)
      .flatMap(({ backups }) => backups)
      .find(({ backupId }) => backupId === id)
  const backUp = (cluster: Cluster, hsmId = Object.keys(cluster.hsms)[0] ?? '', items = cluster.items): string => {
    const backupId = `backup-${(tick += 1)}`
    cluster.backups.push({ backupId, clusterId: cluster.clusterId, hsmId, takenAt: tick, state: 'READY', items })
    return backupId
  }
  const addCluster = (clusterId: string, items: ReadonlyArray<Item>, more: Partial<Cluster> = {}): Cluster => {
    const subnets = ZONES.map((availabilityZone) => ({ availabilityZone, subnetId: availabilityZone }))
    const settings = { ...SCOPE, subnets, hsmType: 'hsm2m.medium', backupRetentionDays: 90 }
    return (clusters[clusterId] = {
      ...settings,
      clusterId,
      phase: 'ACTIVE',
      createdAt: (tick += 1),
      tags: [],
      hsms: {},
      backups: [],
      items,
      ...more,
    })
  }
  const addHsm = (cluster: Cluster, availabilityZone: string): string => {
    const hsmId = `hsm-${(tick += 1)}`
    cluster.hsms[hsmId] = {
      hsmId,
      state: 'ACTIVE',
      createdAt: tick,
      origin: 'backup',
      restoredFrom: 'any',
      place: { availabilityZone },
    }
    return hsmId
  }
  const original = addCluster('original', saved)
  for (let i = 0; i < hsmCount; i += 1) addHsm(original, ZONES[i % 3] ?? '')
  const backupId = backUp(original)
  original.items = now

  const tagsOf = (list: ReadonlyArray<{ Key: string; Value: string }>) =>
    list.map(({ Key, Value }) => ({ key: Key, value: Value }))
  const described = ({ clusterId, phase, hsms, tags }: Cluster) => ({
    ClusterId: clusterId,
    State: phase,
    SubnetMapping: Object.fromEntries(ZONES.map((zone) => [zone, zone])),
    Hsms: Object.values(hsms).map(({ hsmId, state, place }) => ({
      HsmId: hsmId,
      State: state,
      AvailabilityZone: place.availabilityZone,
    })),
    TagList: tags.map(({ key, value }) => ({ Key: key, Value: value })),
  })
  const changeStore = (from: ReadonlyArray<string>, change: object) =>
    world.store && from.includes(world.store.ConnectionState) ? Object.assign(world.store, change) : 'wrong state'
  const statusOf = ({ clusterId, phase, hsms }: Cluster) => ({
    clusterId,
    state: phase,
    hsms: Object.values(hsms).map(({ hsmId, state, place }) => ({
      hsmId,
      state,
      ...place,
      ...(!world.silentHsms.has(hsmId) && { digest: 'd', position: tick }),
    })),
  })

  /** A string is a refusal. */
  const calls: Readonly<Record<string, (input: Input) => object | string>> = {
    DescribeClusters: ({ Filters: { clusterIds } }) => ({ Clusters: [described(at(clusterIds[0]))] }),
    DescribeBackups: ({ Filters: { clusterIds } }) => ({
      Backups: at(clusterIds[0])
        .backups.flatMap((each) => (each.state === 'READY' ? { BackupId: each.backupId } : []))
        .toReversed(),
    }),
    DescribeCustomKeyStores: () => ({ CustomKeyStores: world.store ? [{ ...world.store }] : [] }),
    CreateCluster: ({ SourceBackupId, TagList }) => {
      const more = { tags: tagsOf(TagList), source: { backupId: SourceBackupId } }
      return { Cluster: described(addCluster(`clone-${tick}`, backupOf(SourceBackupId)?.items ?? [], more)) }
    },
    CreateHsm: ({ ClusterId, AvailabilityZone }) =>
      living().flatMap(({ hsms }) => Object.keys(hsms)).length >= Number(world.settings['hsmsMax'])
        ? 'quota'
        : { Hsm: { HsmId: addHsm(at(ClusterId), AvailabilityZone) } },
    DeleteHsm: ({ ClusterId, HsmId }) => {
      const cluster = at(ClusterId)
      if (collectedAt < tick) world.unaudited.push(HsmId)
      delete cluster.hsms[HsmId]
      return [
        backUp(
          cluster,
          HsmId,
          cluster.items.filter(({ id }) => !world.notOnLastHsm.includes(id)),
        ),
      ]
    },
    DeleteBackup: ({ BackupId }) => Object.assign(backupOf(BackupId) ?? {}, { state: 'PENDING_DELETION' }),
    DeleteCluster: ({ ClusterId }) => Object.assign(at(ClusterId), { phase: 'DELETED' }),
    TagResource: ({ ResourceId, TagList }) => [at(ResourceId).tags.push(...tagsOf(TagList))],
    UntagResource: ({ ResourceId, TagKeyList }) =>
      (at(ResourceId).tags = at(ResourceId).tags.filter(({ key }) => !TagKeyList.includes(key))),
    DisconnectCustomKeyStore: () => changeStore(['CONNECTED', 'FAILED'], { ConnectionState: 'DISCONNECTED' }),
    ConnectCustomKeyStore: () =>
      changeStore(['DISCONNECTED'], { ConnectionState: world.settings['connectsAs'] ?? 'CONNECTED' }),
    UpdateCustomKeyStore: ({ CloudHsmClusterId }) =>
      Object.keys(at(CloudHsmClusterId).hsms).length < 2
        ? 'two HSMs'
        : changeStore(['DISCONNECTED'], { CloudHsmClusterId }),

    status: () => ({ clusters: living().map(statusOf) }),
    hurry: () => ({}),
    customerCa: () => ({}),
    backupSettings: () => world.settings,
    clientSettings: () => world.settings,
    auditHeads: () => [(collectedAt = tick)],
    sinkPositions: () => ({
      isStopped: world.settings['isSinkStopped'],
      positions: living().flatMap(({ hsms }) => Object.keys(hsms).map((hsmId) => ({ hsmId, length: collectedAt }))),
    }),
    readyMadeLogins: () => ({
      clusters: living().map(({ clusterId }) => ({
        clusterId,
        logins: [{ username: 'admin', state: world.settings['admin'] ?? 'holds' }],
      })),
    }),
    followCluster: ({ to: { clusterId }, isDefault }) => {
      Object.assign(world, { usedId: clusterId, wasDefault: isDefault })
      return { tools: ['cli'] }
    },

    configure: () => ({}),
    hsmInfo: ({ clusterId }) => ({ hsms: Object.keys(at(clusterId).hsms) }),
    login: ({ clusterId, username }) => [world.logins.push(`${username} ${clusterId}`)],
    listUsers: ({ clusterId }) => ({ users: at(clusterId).items.map(({ id }) => ({ username: id })) }),
    changePassword: () => ({}),
    createUser: ({ clusterId, username }) => (at(clusterId).items = [...at(clusterId).items, userItem(username)]),
    changeKey: () => ({}),
    replicateKey: ({ clusterId, destinationClusterId: to, handle }) =>
      (at(to).items = [...at(to).items, ...at(clusterId).items.filter(({ id }) => Number(id) === handle)]),

    plane: () => structuredClone({ clusters }),
    lastContents: ({ clusterId }) => (hsmCount === 0 ? [] : at(clusterId).items),
    compare: ({ name, clusterId }) => {
      const plane = structuredClone({ clusters })
      const own = living().filter(({ tags }) => tags.every(({ key }) => key !== 'hsmlab:restore'))
      const cluster = plane.clusters[clusterId ?? own[0]?.clusterId ?? 'original'] as Cluster
      const backup = name === 'latest' ? cluster.backups.at(-1) : backupOf(name)
      if (backup === undefined || (clusterId && cluster.phase !== 'ACTIVE')) return 'no such backup or cluster'
      const effects = { access: [], changes: changesBetween(cluster.items, backup.items) }
      const contents = { saved: backup.items, now: cluster.items, effects, unchecked: [] }
      return { backup: { ...backup, ...SCOPE }, plane, original: cluster, ...contents, ...world.comparison }
    },
  }
  const call = (name: string, input: object = {}) =>
    world.script(name, () => {
      const result = calls[name]?.(input as Input) ?? `no such call: ${name}`
      if (/^(?!Describe)[A-Z]|^(change|create|replicate|follow)/.test(name)) world.changes.push(name)
      return typeof result === 'string' ? refused(result) : E.right(result)
    })
  const ports = {
    control: { call },
    aws: () => ({ ask: (_service: string, operation: string, input: object) => call(operation, input) }),
    connect: async () => E.right({ call, close: () => undefined }),
    cliSettings: async () => world.settings,
    isCliTrusted: async () => world.settings['isCliTrusted'] === true,
    plane: () => call('plane'),
    compare: (name: string, clusterId: string) => call('compare', { name, clusterId }),
    lastContents: (clusterId: string) => call('lastContents', { clusterId }),
  } as unknown as RestorePorts
  return Object.assign(world, { ports, original, backupId, living, addCluster, backUp })
}

export type ScriptedInstance = ReturnType<typeof scriptedInstance>
