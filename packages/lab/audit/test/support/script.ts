/** A script lists the events of all logs in their stored form. They happen one second apart, after the creation of a cluster. */
import { createHash } from 'node:crypto'
import { gunzipSync, gzipSync } from 'node:zlib'
import { eventFold, linesOfBatch } from '@hsmlab/aws-cloudtrail'
import { isoTime, utf8Bytes } from '@hsmlab/base'
import type { HsmId, KeyHandle } from '@hsmlab/domain'
import { plainRecord } from '@hsmlab/domain/arbitrary'
import { encodeHsmFact, type MutableAttributes } from '@hsmlab/domain/hsm'
import type { Logs } from '../../src/logs/log-source.ts'
import { CLUSTER, FIRST, logs, memoryLog, provisioned, SECOND } from './memory-logs.ts'
import { DAMAGE } from './results.ts'

export type Step = Readonly<{ log: string; payloadAt: (atMicros: number) => Uint8Array }>
export type Script = ReadonlyArray<Step>

export const step = (log: string, type: string, data: object = {}, timesAt = (_at: number): object => ({})): Step => ({
  log,
  payloadAt: (at) => utf8Bytes(JSON.stringify({ at, type, version: 1, data: { ...timesAt(at), ...data } })),
})

export const PLACE = { account: '000000000000', region: 'us-east-1' }
export const control = (type: string, data: object = {}): Step =>
  step('controller', type, { clusterId: CLUSTER, ...data })
/** Readers take records with the same MAC for equal. */
const withMac = ({ record }: Readonly<{ record?: object }>) =>
  record && { record: { ...record, mac: createHash('sha256').update(JSON.stringify(record)).digest('base64') } }
export const hsm = (type: string, data: object, hsmId = FIRST): Step =>
  step(hsmId, type, { session: 1, commandId: 'command', superseded: [], source: 'client', ...data, ...withMac(data) })
export const onBoth = (type: string, data: object): Script => [hsm(type, data), hsm(type, data, SECOND)]
export const user = (username: string, role = 'crypto-user') => ({ username, role, verifier: 'AAAA' })

export const stampOf = (version: number): string => `${String(version).padStart(17, '0')}-${FIRST}`

/** An AES key that was never extractable, unless `mutable` says so. A greater `version` is a later change. */
export const record = (handle: number, label: string, mutable: Partial<MutableAttributes> = {}, version = 1) => {
  const plain = plainRecord(handle as KeyHandle, label)
  return {
    ...plain,
    fixed: { ...plain.fixed, CKA_NEVER_EXTRACTABLE: mutable.CKA_EXTRACTABLE !== true },
    mutable: { ...plain.mutable, CKA_EXTRACTABLE: false, ...mutable },
    stamps: Object.fromEntries(
      version === 1 ? [] : Object.keys({ ...plain.mutable, ...mutable }).map((name) => [name, stampOf(version)]),
    ),
    seen: { [FIRST]: stampOf(version) },
  }
}
export const generate = (...key: Parameters<typeof record>): Step => hsm('KeyGenerated', { record: record(...key) })
export const change = (...key: Parameters<typeof record>): Step =>
  hsm('KeyChanged', { what: 'attributes', record: record(...key) })
export const share = (handle: number, label: string, shared: boolean, version: number): Script =>
  onBoth('KeyChanged', {
    what: 'share',
    record: { ...record(handle, label), shares: { bob: { shared, stamp: stampOf(version) } } },
  })
export const replicate = (...key: Parameters<typeof record>): Step =>
  hsm('KeyInserted', { record: record(...key) }, SECOND)
export const destroy = (handle: number, hsmId = FIRST): Step =>
  hsm(
    'KeyDeleted',
    { tombstone: { handle, generation: 1, mac: 'DEAD', maskingKeyId: '0'.repeat(16), stamp: stampOf(9) } },
    hsmId,
  )
export const wrap = (handle: number, through: number): Step => hsm('KeyWrapped', { handle, through, aesWrap: true })

export const NEW = 'hsm-ccccccccccc' as HsmId

/** A new HSM gets user1, these accounts and these keys from a backup. */
export const restore = (accounts: ReadonlyArray<object>, keys: ReadonlyArray<object> = []): Script => [
  control('HsmCreationStarted', {
    hsmId: NEW,
    lane: 3,
    origin: 'first',
    availabilityZone: 'us-east-1a',
    subnetId: 'subnet-00000000000000000',
    eniId: 'eni-00000000000000003',
    eniIp: '10.0.0.11',
  }),
  hsm('HsmProvisioned', provisioned(NEW, 3), NEW),
  hsm(
    'BackupRestoreStarted',
    {
      backupId: 'backup',
      maskingKeyId: '0'.repeat(16),
      sealedMaskingKey: 'AAAA',
      sealedClusterKey: 'AAAA',
      clusterCertificate: 'PEM',
      trustAnchor: 'PEM',
      staticSignature: 'AAAA',
    },
    NEW,
  ),
  ...[...accounts, user('user1'), user('app_user', 'appliance-user')].map((each) =>
    hsm('UserRestored', { failures: 0, ...each, verifier: 'BBBB' }, NEW),
  ),
  ...keys.map((key) => hsm('KeyInserted', { source: 'backup', record: key }, NEW)),
  hsm('BackupRestoreFinished', { backupId: 'backup' }, NEW),
  control('HsmCreated', { hsmId: NEW }),
]

const counted = (type: string, data: object): Step =>
  step('key-uses', type, { clusterId: CLUSTER, user: 'user1', program: 'app', count: 1, ...data }, (at) => ({
    minuteMicros: at - (at % 60e6),
    firstMicros: at,
    lastMicros: at,
  }))
export const REFUSED = { refusal: { code: 'CKR_FUNCTION_FAILED', reason: 'No.' } }
export const use = (handle: number, more: object = {}): Step =>
  counted('KeyUsed', { handle, operation: 'sign', ...more })
export const request = (handle: number, operation: string, more: object = {}): Step =>
  counted('RequestMade', { handle, operation, ...more })

const lastSecond = (at: number) => ({ fromMicros: at - 1e6, toMicros: at, keptIn: 'damaged-1', why: 'Damaged.' })
export const USES_LOST = step('key-uses', 'UsesLost', { records: 1 }, lastSecond)
export const CALLS_LOST = step('cloudtrail', 'HistoryLost', { batches: 1 }, lastSecond)

export const KEY_ID = '11111111-1111-4111-8111-111111111111'
export const ARN = `arn:aws:kms:us-east-1:000000000000:key/${KEY_ID}`
export const CAROL = 'arn:aws:iam::000000000000:user/carol'
export const kms = (type: string, data: object = {}): Step => step('kms', type, { ...PLACE, arn: ARN, ...data })
export const createKey = (more: object = {}): Step =>
  kms('KeyCreated', {
    keyId: KEY_ID,
    manager: 'CUSTOMER',
    origin: 'AWS_KMS',
    spec: 'SYMMETRIC_DEFAULT',
    usage: 'ENCRYPT_DECRYPT',
    description: '',
    policy: '{}',
    tags: [],
    materials: [{ materialId: '1'.repeat(64), sealed: 'AAAA' }],
    ...more,
  })
export const ALIAS = { name: 'alias/pay', aliasArn: 'arn:aws:kms:us-east-1:000000000000:alias/pay', keyArn: ARN }

/** The CloudTrail event of a call by carol, by default on the KMS key. */
export const call = (eventName: string, more: object = {}): Step => ({
  log: 'cloudtrail-events',
  payloadAt: (at) => {
    const event = {
      eventName,
      eventType: 'AwsApiCall',
      eventTime: isoTime(at),
      eventID: String(at),
      eventSource: 'kms.amazonaws.com',
      userIdentity: { arn: CAROL },
      awsRegion: PLACE.region,
      recipientAccountId: PLACE.account,
      requestParameters: null,
      resources: [{ ARN }],
      ...more,
    }
    return eventFold.facts.encode({ at, event: { lines: gzipSync(JSON.stringify(event)) } })
  },
})

/** One record with several calls. */
export const calls = (count: number): Step => ({
  log: 'cloudtrail-events',
  payloadAt: (at) => {
    const lines = Array.from({ length: count }, (_, index) =>
      gunzipSync(linesOfBatch(call(`Call${index}`).payloadAt(at))),
    )
    return eventFold.facts.encode({ at, event: { lines: gzipSync(lines.join('\n')) } })
  },
})

const SUBNETS = ['a', 'b'].map((zone, index) => ({
  availabilityZone: `us-east-1${zone}`,
  networkPrefix: `10.0.${index}.`,
  subnetId: `subnet-0000000000000000${index}`,
}))

const SETTINGS = {
  ...PLACE,
  backupRetentionDays: 90,
  hsmType: 'hsm2m.medium',
  mode: 'FIPS',
  networkType: 'IPV4',
  securityGroup: 'sg-00000000000000001',
  subnets: SUBNETS,
  tags: [],
  vpcId: 'vpc-00000000000000001',
}

/** The data of `ClusterCreationStarted` for a cluster from a backup of the first one. */
export const cloneSettings = (tags: ReadonlyArray<object>) => ({
  ...SETTINGS,
  subnets: SUBNETS.slice(0, 1),
  tags,
  source: {
    backupId: 'backup-aaaaaaaaaaa',
    certificate: 'PEM',
    lineage: CLUSTER,
    digest: 'AAAA',
    size: 1,
    trustAnchor: 'PEM',
  },
})

/** An active cluster with an HSM in each of two zones. user1 is logged in. */
const START: Script = [
  step('key-uses', 'RecordingBegan'),
  control('ClusterCreationStarted', SETTINGS),
  control('ClusterCreated'),
  ...[FIRST, SECOND].flatMap((hsmId, index): Script => [
    control('HsmCreationStarted', {
      ...SUBNETS[index],
      hsmId,
      lane: index + 1,
      origin: 'first',
      eniId: `eni-0000000000000000${index}`,
      eniIp: `10.0.${index}.10`,
    }),
    {
      log: hsmId,
      payloadAt: (at) =>
        encodeHsmFact({
          at,
          event: provisioned(hsmId, index + 1, SUBNETS[index]?.availabilityZone),
        }),
    },
    control('HsmCreated', { hsmId }),
  ]),
  ...onBoth('HsmInitialized', {
    maskingKeyId: '0'.repeat(16),
    precoVerifier: 'AAAA',
    sealedClusterKey: 'AAAA',
    sealedMaskingKey: 'AAAA',
  }),
  ...onBoth('ClusterCertificateStored', { clusterCertificate: 'PEM', staticSignature: 'AAAA', trustAnchor: 'PEM' }),
  ...onBoth('PasswordChanged', user('admin', 'PRECO')),
  control('ClusterActivated', { hsmId: FIRST }),
  ...onBoth('UserCreated', user('user1')),
  ...onBoth('LoginSucceeded', user('user1')),
]

/** The time of a script's step, in microseconds. */
export const timeOf = (index: number): number => (100 + index) * 1e6
export const pointAt = (index: number) => ({ _tag: 'time', atMicros: timeOf(index) }) as const

export const payloadsOf = (script: Script): ReadonlyMap<string, ReadonlyArray<Uint8Array>> => {
  const payloads = new Map<string, ReadonlyArray<Uint8Array>>()
  for (const [index, { log, payloadAt }] of [...START, ...script].entries())
    payloads.set(log, [...(payloads.get(log) ?? []), payloadAt(timeOf(index - START.length))])
  return payloads
}

/** The log named `damaged` fails after its last record. */
export const logsOf = (script: Script, damaged?: string): Logs =>
  logs(
    [...payloadsOf(script)].map(([log, payloads]) =>
      memoryLog(log, payloads, log === damaged ? { broken: DAMAGE } : {}),
    ),
  )
