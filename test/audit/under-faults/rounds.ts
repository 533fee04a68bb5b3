import { join } from 'node:path'
import { KMS } from '@aws-sdk/client-kms'
import type { ExecutionContext } from 'ava'
import { withControl } from '@hsmlab/adapter-node/local'
import { type Fault, type FaultName, FAULTS } from '@hsmlab/operator-api'
import { must } from '../../reset/scene.ts'
import { approversIn } from '../../support/approvers.ts'
import { agreement, hsmsOf, succeeds } from '../../support/cluster.ts'
import { dataOf, type Instance, type Owner, startInstance } from '../../support/instance.ts'
import { root } from '../../support/repository.ts'
import { requireTool, toolOf } from '../../support/tools.ts'
import { until } from '../../support/until.ts'
import { REQUEST_CASES, type RequestCase } from '../request-cases.ts'
import { prepareKeys, prepareTokens, runCases, withCli, withDriver } from '../request-drivers.ts'
import { FAULT_PLANS, type FaultPlan, type Group, GROUPS } from './fault-plans.ts'
import { differences, type Verdicts, verdictsOf } from './verdicts.ts'

/** An instance with the users and keys of the cases. `fromMicros` is a time after their creation. */
export type PreparedInstance = Instance & Readonly<{ fromMicros: number; clusterId: string }>

/** One run of the cases. `check` compares the audit with that of the calm run. `caused` matches the lines that the test itself adds. */
export type Round = Readonly<{
  instance: PreparedInstance
  run: (groups?: ReadonlyArray<Group>) => Promise<void>
  check: (options?: Readonly<{ mayLose?: boolean; data?: string; caused?: RegExp }>) => Promise<void>
}>

/**
 * The rounds compare the audit of identical requests, so the client completes a call whose HSM is lost. One case reads a key that is not
 * sensitive.
 */
export const ROUND_ARGUMENTS = ['failover', 'repeated-request', 'non-sensitive-key'].flatMap((rule) => [
  '--allow-rule',
  rule,
])

const HSM_COUNT = 3
const casesOf = (client: 'cli' | 'pkcs11') => Object.values(REQUEST_CASES).flatMap((each) => each[client] ?? [])
const isOnKeys = ([, call]: RequestCase): boolean => /^key (?!replicate)/.test(call)
/** The other cases leave no changed user behind. */
const NEW_PASSWORD: RequestCase = [
  'admin',
  'user change-password --username user1 --role crypto-user --password password2',
]

export const sdkOptions = ({ ready, env }: Instance) => ({
  endpoint: ready.endpoint,
  region: env['AWS_REGION'] ?? '',
  credentials: { accessKeyId: '000000000000', secretAccessKey: 'anything' },
})

const RUNS: Readonly<Record<Group, (t: ExecutionContext, instance: Instance) => Promise<void>>> = {
  users: (t, instance) =>
    runCases(t, instance, withCli, [...casesOf('cli').filter((each) => !isOnKeys(each)), NEW_PASSWORD]),
  keys: (t, instance) => runCases(t, instance, withCli, casesOf('cli').filter(isOnKeys)),
  pkcs11: (t, instance) =>
    runCases(
      t,
      instance,
      withDriver(toolOf(t, 'pytest with PyKCS11'), [join(root, 'test/audit/requests.py')]),
      casesOf('pkcs11'),
    ),
  kms: async (t, instance) => {
    const kms = new KMS(sdkOptions(instance))
    t.teardown(() => kms.destroy())
    const { CustomKeyStoreId } = (await kms.describeKey({ KeyId: 'alias/hsmlab' })).KeyMetadata ?? {}
    const { KeyId } = (await kms.createKey({ Origin: 'AWS_CLOUDHSM', CustomKeyStoreId })).KeyMetadata ?? {}
    await kms.createAlias({ AliasName: 'alias/audited', TargetKeyId: KeyId })
    const { CiphertextBlob } = await kms.encrypt({ KeyId, Plaintext: Buffer.from('audited') })
    await kms.scheduleKeyDeletion({ KeyId })
    await t.throwsAsync(kms.decrypt({ CiphertextBlob }), { name: 'KMSInvalidStateException' })
  },
}

const prepared = async (t: ExecutionContext, instance: Instance): Promise<PreparedInstance> => {
  const approvers = approversIn(t, instance)
  t.is((await instance.configure('configure-pkcs11', '--enable-certificate-storage')).status, 0)
  // The first call creates the key store and its user, which needs all HSMs.
  const kms = new KMS(sdkOptions(instance))
  await kms.describeKey({ KeyId: 'alias/hsmlab' })
  kms.destroy()
  await prepareKeys(t, instance)
  if (approvers !== undefined) await prepareTokens(t, instance, approvers)
  return { ...instance, fromMicros: Date.now() * 1000, clusterId: instance.ready.clusters[0]?.clusterId ?? '' }
}

const startCalm = async (t: ExecutionContext, owner: Owner) => {
  const instance = await prepared(t, await startInstance(owner, { args: ROUND_ARGUMENTS }))
  const { data, clusterId, fromMicros } = instance
  await must(withControl(data, ({ call }) => call('checkpoint', {})))
  for (const group of GROUPS) await RUNS[group](t, instance)
  const calm = await verdictsOf(data, clusterId, { fromMicros, toMicros: Date.now() * 1000 })
  for (const [view, { lines, mayLack }] of Object.entries(calm)) t.true(lines.length > 0 && mayLack === undefined, view)
  t.deepEqual(
    calm['diff to now']?.lines.filter((line) => line.includes('password')),
    ['changed user user1: {"name":"password"}'],
  )
  return { instance, calm }
}

const roundOn = (t: ExecutionContext, instance: PreparedInstance, calm: Verdicts): Round => {
  const { clusterId, fromMicros } = instance
  let toMicros = fromMicros
  return {
    instance,
    run: async (groups = GROUPS) => {
      for (const group of groups) await RUNS[group](t, instance)
      toMicros = Date.now() * 1000
    },
    check: async ({ mayLose = false, data = instance.data, caused } = {}) => {
      const found = differences(calm, await verdictsOf(data, clusterId, { fromMicros, toMicros }), mayLose)
      t.deepEqual(
        found.filter((line) => caused?.test(line) !== true),
        [],
      )
    },
  }
}

/**
 * Returns a function that starts a round: on a new instance that the test passes, or after a reset of the calm run's instance. Its result
 * is `undefined` if a tool is missing.
 */
export const auditRounds = (owner: Owner) => {
  let started: ReturnType<typeof startCalm> | undefined
  return async (t: ExecutionContext, own?: Instance): Promise<Round | undefined> => {
    if (requireTool(t, 'openssl') === undefined || requireTool(t, 'pytest with PyKCS11') === undefined) return undefined
    const { instance, calm } = await (started ??= startCalm(t, owner))
    if (own !== undefined) return roundOn(t, await prepared(t, own), calm)
    await must(withControl(instance.data, ({ call }) => call('reset', {})))
    return roundOn(t, instance, calm)
  }
}

/** Waits until the HSMs agree, and a client reaches them all. */
const recovery = async (instance: Instance): Promise<void> => {
  await agreement(instance, HSM_COUNT)
  await until(
    () => instance.cloudhsmCli(undefined, 'cluster', 'hsm-info'),
    (result) => result.status === 0 && dataOf<{ hsms: unknown[] }>(result).hsms.length === HSM_COUNT,
  )
}

/** Injects a fault at the oldest HSM. If the fault ends by itself, this waits until the cluster has recovered. */
export const inject = async (
  instance: Instance,
  name: FaultName,
  plan: FaultPlan = FAULT_PLANS[name],
): Promise<void> => {
  const [oldest] = await hsmsOf(instance)
  if (oldest === undefined) throw new Error('the cluster has no HSM')
  const fault = { fault: name, ...plan.values({ hsm: oldest.hsmId, zone: oldest.availabilityZone }) } as Fault
  await must(withControl(instance.data, ({ call }) => call('chaosInject', { fault })))
  if (plan.replaces)
    await until(
      () => hsmsOf(instance),
      (hsms) => hsms.every(({ hsmId }) => hsmId !== oldest.hsmId),
    )
  if (FAULTS[name].atOnce) await recovery(instance)
}

/** A fault that ends by itself occurs before and after the cases. Any other fault lasts while they run. */
export const checkUnder = async (
  t: ExecutionContext,
  { instance, run, check }: Round,
  name: FaultName,
): Promise<void> => {
  const { blocks = [], loses = false, failsExport, needsNewHsm } = FAULT_PLANS[name]
  const attempt = failsExport && { caused: /invents alice: (?:login|refusal|failure) / }
  await run(blocks)
  await inject(instance, name)
  if (needsNewHsm) await succeeds(t, instance, 'chaos', 'replace-hsm', (await hsmsOf(instance))[0]?.hsmId ?? '')
  if (failsExport) t.deepEqual(await withCli(instance, REQUEST_CASES.wrapKey.cli?.slice(0, 1) ?? []), ['refused'])
  await run(GROUPS.filter((group) => !blocks.includes(group)))
  if (FAULTS[name].atOnce) await inject(instance, name)
  else {
    await check({ mayLose: true, ...attempt })
    await succeeds(t, instance, 'chaos', 'heal')
    await recovery(instance)
  }
  await check({ mayLose: loses, ...attempt })
}
