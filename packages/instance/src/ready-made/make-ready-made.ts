import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { createCustomerCa, signClusterCsr } from '@hsmlab/adapter-node'
import { connectToUnixSocket, readFileIfAny, writeCertificate, writeSecretFile } from '@hsmlab/adapter-node/local'
import type { InternalAccessKey } from '@hsmlab/aws-front'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { ClusterId, Username } from '@hsmlab/domain'
import { type ClusterMode, CREATION_FAILED, defaultVpc, homeZonesOf } from '@hsmlab/domain/cluster'
import { CLIENT_METHODS, type ClientMethods, type LocalClient, localClient } from '@hsmlab/operator-api'
import { type Clock, inTime, sleep, type Unsubscribe } from '@hsmlab/ports'
import { type AwsApiClient, awsApiClient, type DescribedCluster } from './aws-api-client.ts'
import { READY_MADE } from './facts.ts'

/** A step normally takes milliseconds. This limit allows for a heavily loaded machine. */
const STEP_MILLIS_MAX = 60_000
const POLL_MILLIS = 10
/** Clients connect within milliseconds. The limit is short, because a broken HSM never connects. */
const CONNECT_MILLIS_MAX = 2000
/** Polls less often when changes are announced. */
const SLOW_POLL_MILLIS = 100

export type ReadyMadeDeps = Readonly<{
  clock: Clock
  dataDirectory: string
  endpoint: string
  clientSocket: string
  /** The home Region. */
  region: string
  /** The number of HSMs in a new cluster. The default is one for each zone. */
  hsms?: number | undefined
  /** The access key for hsmlab's own calls, if IAM is enabled. */
  key?: InternalAccessKey | undefined
  /** Subscribes to cluster changes. Without it, the endpoint is polled frequently. */
  onChange?: ((listener: () => void) => Unsubscribe) | undefined
  /** Polls less often although no changes are announced, because each poll passes through several containers. */
  pollsSlowly?: boolean
  /** Ends the cluster's running transitions early. With `--time-scale real` they would take minutes. */
  hurry?: ((clusterId: ClusterId) => Promise<unknown>) | undefined
}>

/** The ready-made cluster could not be created. `step` names the step that failed. */
export type ReadyMadeFailure = Readonly<{ _tag: 'ReadyMadeFailed'; step: string; why: string }>

/** The data folder has a cluster, and it is not in the mode that is `wanted`. */
export type OtherMode = Readonly<{ _tag: 'OtherMode'; clusterId: string; mode: string; wanted: ClusterMode }>

/** `isNew`: this start created the cluster. */
export type ReadyMade = Readonly<{ clusterId: string; isNew: boolean }>

type Step<A> = Promise<E.Either<ReadyMadeFailure, A>>
type StepContext = ReadyMadeDeps & Readonly<{ api: AwsApiClient; mode?: ClusterMode | undefined }>

const failed = (step: string, why: string): E.Either<ReadyMadeFailure, never> =>
  E.left({ _tag: 'ReadyMadeFailed', step, why })

const taken = async <A>(step: string, answer: Promise<E.Either<string, A>>): Step<A> => {
  const answered = await answer
  return E.isLeft(answered) ? failed(step, answered.left) : answered
}

/** Resolves at the next change, or after the polling interval. */
const nextChange = ({ clock, onChange, pollsSlowly = onChange !== undefined }: ReadyMadeDeps): Promise<void> =>
  new Promise((resolve) => {
    const settle = (): void => {
      cancel()
      end?.()
      resolve()
    }
    const end = onChange?.(settle)
    const cancel = clock.after(pollsSlowly ? SLOW_POLL_MILLIS : POLL_MILLIS, settle)
  })

const isSettled = ({ State }: DescribedCluster): boolean =>
  State !== 'CREATE_IN_PROGRESS' && State !== 'INITIALIZE_IN_PROGRESS'

const failedHsms = ({ Hsms }: DescribedCluster): DescribedCluster['Hsms'] =>
  Hsms.filter(({ StateMessage = '' }) => StateMessage.startsWith(CREATION_FAILED))

const describeProgress = ({ State, Hsms }: DescribedCluster): string =>
  [
    `The cluster is ${State}.`,
    ...Hsms.map(({ HsmId, State: state, StateMessage = '' }) => `${HsmId} is ${state}. ${StateMessage}`.trimEnd()),
  ].join(' ')

/** Resolves when the cluster satisfies `wanted`, or when the creation of one of its HSMs has failed. */
const waitFor = async (
  working: StepContext,
  clusterId: string,
  step: string,
  wanted: (cluster: DescribedCluster) => boolean,
): Step<DescribedCluster> => {
  const { api, clock } = working
  const start = clock.monotonicMillis()
  let progress = 'The cluster is not listed.'
  while (clock.monotonicMillis() - start < STEP_MILLIS_MAX) {
    const changed = nextChange(working)
    await working.hurry?.(clusterId as ClusterId)
    const described = await taken(step, api.describeClusters())
    if (E.isLeft(described)) return described
    const cluster = described.right.find(({ ClusterId }) => ClusterId === clusterId)
    if (cluster !== undefined && wanted(cluster)) return E.right(cluster)
    const [{ StateMessage: why } = {}] = cluster === undefined ? [] : failedHsms(cluster)
    if (why !== undefined) return failed(step, `${why.slice(CREATION_FAILED.length + 1)} The next start tries again.`)
    if (cluster !== undefined) progress = describeProgress(cluster)
    await changed
  }
  return failed(step, `it took more than ${STEP_MILLIS_MAX / 1000} seconds. ${progress} The next start continues.`)
}

/** The CA of the ready-made cluster. It is stored, so that an interrupted start can resume. */
export const customerCa = async (dataDirectory: string, nowMicros: number) => {
  const paths = {
    certificate: join(dataDirectory, 'customerCA.crt'),
    privateKey: join(dataDirectory, 'customerCA.key'),
  }
  const certificate = await readFileIfAny(paths.certificate)
  const privateKey = await readFileIfAny(paths.privateKey)
  if (certificate !== undefined && privateKey !== undefined) return { certificate, privateKey }
  const created = createCustomerCa(nowMicros)
  await writeSecretFile(paths.privateKey, created.privateKey)
  await writeCertificate(paths.certificate, created.certificate)
  return created
}

const existingOrNew = async (deps: StepContext): Step<DescribedCluster> => {
  const step = 'create the cluster'
  const described = await taken(step, deps.api.describeClusters())
  if (E.isLeft(described)) return described
  const existing = described.right.find(({ State }) => State !== 'DELETED')
  // An earlier start may have been interrupted during a transition.
  if (existing !== undefined) return waitFor(deps, existing.ClusterId, step, isSettled)
  const accountRegion = { account: READY_MADE.account, region: deps.region }
  const { subnets } = defaultVpc(accountRegion, homeZonesOf(deps.region))
  const created = await taken(
    step,
    deps.api.createCluster(
      subnets.map(({ subnetId }) => subnetId),
      deps.mode,
    ),
  )
  return E.isLeft(created) ? created : waitFor(deps, created.right, step, ({ State }) => State === 'UNINITIALIZED')
}

/** Deletes the HSMs whose creation failed in an earlier start. */
const withoutFailedHsms = async (deps: StepContext, cluster: DescribedCluster): Step<DescribedCluster> => {
  const step = 'delete the HSMs that could not be made'
  const ids = failedHsms(cluster).map(({ HsmId = '' }) => HsmId)
  if (ids.length === 0) return E.right(cluster)
  for (const hsmId of ids) {
    const deleted = await taken(step, deps.api.deleteHsm(cluster.ClusterId, hsmId))
    if (E.isLeft(deleted)) return deleted
  }
  return waitFor(deps, cluster.ClusterId, step, ({ Hsms }) => Hsms.every(({ HsmId = '' }) => !ids.includes(HsmId)))
}

const firstHsm = async (deps: StepContext, { ClusterId, Hsms }: DescribedCluster): Step<DescribedCluster> => {
  const step = 'create the first HSM'
  const [zone] = homeZonesOf(deps.region)
  if (Hsms.length === 0) {
    const created = await taken(step, deps.api.createHsm(ClusterId, zone))
    if (E.isLeft(created)) return created
  }
  return waitFor(deps, ClusterId, step, ({ Certificates }) => Certificates.ClusterCsr !== undefined)
}

const initialize = async (deps: StepContext, { ClusterId, Certificates }: DescribedCluster): Step<DescribedCluster> => {
  const step = 'initialize the cluster'
  const nowMicros = deps.clock.wallMicros()
  const ca = await customerCa(deps.dataDirectory, nowMicros)
  const signedCert = signClusterCsr(ca, Certificates.ClusterCsr ?? '', nowMicros)
  if (signedCert === undefined) return failed(step, 'its CSR cannot be signed')
  const started = await taken(step, deps.api.initializeCluster(ClusterId, signedCert, ca.certificate))
  return E.isLeft(started) ? started : waitFor(deps, ClusterId, step, ({ State }) => State === 'INITIALIZED')
}

type Tool = Pick<LocalClient<ClientMethods>, 'call'>

const asked = async <A>(step: string, answer: Promise<E.Either<Readonly<{ message: string }>, A>>): Step<A> => {
  const answered = await answer
  return E.isLeft(answered) ? failed(step, answered.left.message) : answered
}

const password = (text: string) => toBase64(utf8Bytes(text))

const makeCryptoUser = async ({ call }: Tool): Step<unknown> => {
  const step = 'create the crypto user'
  const { admin, cryptoUser } = READY_MADE
  const users = await asked(step, call('listUsers', {}))
  if (E.isLeft(users) || users.right.users.some(({ username }) => username === cryptoUser.username)) return users
  const adminLogin = {
    username: admin.username as Username,
    role: 'admin',
    password: password(admin.password),
  } as const
  const loggedIn = await call('login', adminLogin)
  const fix = `While "hsmlab up --empty" runs, you can create it: cloudhsm-cli user create --username ${cryptoUser.username} --role crypto-user`
  if (E.isLeft(loggedIn)) return failed(step, `${loggedIn.left.message}\n${fix}`)
  const user = { username: cryptoUser.username as Username, password: password(cryptoUser.password) }
  return asked(step, call('createUser', { ...user, role: 'crypto-user' }))
}

/** Activates the cluster and creates its users, through the socket of `cloudhsm-cli`. */
const activate = async (deps: StepContext, { ClusterId }: DescribedCluster): Step<DescribedCluster> => {
  const step = 'activate the cluster'
  const connected = await connectToUnixSocket(deps.clientSocket, (connection) =>
    localClient(CLIENT_METHODS, connection),
  )
  if (E.isLeft(connected)) return failed(step, connected.left._tag)
  const tool = connected.right
  try {
    const relaxed = await tool.call('relax', {})
    if (E.isLeft(relaxed)) return failed(step, relaxed.left.message)
    // The CA that clients trust is stored shortly after the cluster is initialized.
    const known = await waitForCluster(deps, tool)
    if (!known) return failed(step, 'no HSM answered')
    const listed = await asked(step, tool.call('listUsers', {}))
    if (E.isLeft(listed)) return listed
    // The cluster's state lags behind its HSM, which an interrupted start may have activated already.
    if (listed.right.users.some(({ role }) => role === 'unactivated-admin')) {
      const activated = await asked(step, tool.call('activate', { password: password(READY_MADE.admin.password) }))
      if (E.isLeft(activated)) return activated
    }
    const created = await makeCryptoUser(tool)
    if (E.isLeft(created)) return created
  } finally {
    tool.close()
  }
  return waitFor(deps, ClusterId, step, (cluster) => cluster.State !== 'INITIALIZED')
}

const waitForCluster = async ({ clock }: StepContext, { call }: Tool): Promise<boolean> => {
  const start = clock.monotonicMillis()
  while (clock.monotonicMillis() - start < STEP_MILLIS_MAX) {
    const clusters = await call('clusters', {})
    if (E.isRight(clusters) && clusters.right.clusterIds.length > 0) return true
    await sleep(clock, POLL_MILLIS)
  }
  return false
}

/** Adds the missing HSMs, to the zones in turn. */
const addHsms = async (deps: StepContext, { ClusterId, Hsms }: DescribedCluster): Step<DescribedCluster> => {
  const step = 'create the other HSMs'
  const zones = homeZonesOf(deps.region)
  const { hsms = zones.length } = deps
  for (let index = 0; index < hsms; index += 1) {
    const zone = zones[index % zones.length] ?? zones[0]
    const { length } = Hsms.filter(({ AvailabilityZone }) => AvailabilityZone === zone)
    if (length > Math.floor(index / zones.length)) continue
    const created = await taken(step, deps.api.createHsm(ClusterId, zone))
    if (E.isLeft(created)) return created
  }
  const isActive = ({ State }: Readonly<{ State?: string }>): boolean => State === 'ACTIVE'
  return waitFor(deps, ClusterId, step, (cluster) => cluster.Hsms.filter(isActive).length >= hsms)
}

const everyStep = async (working: StepContext): Step<DescribedCluster> => {
  let step = await existingOrNew(working)
  if (E.isRight(step)) step = await withoutFailedHsms(working, step.right)
  const isUninitialized = (): boolean => E.isRight(step) && step.right.State === 'UNINITIALIZED'
  if (E.isRight(step) && isUninitialized()) step = await firstHsm(working, step.right)
  if (E.isRight(step) && isUninitialized()) step = await initialize(working, step.right)
  if (E.isRight(step)) step = await activate(working, step.right)
  if (E.isRight(step)) step = await addHsms(working, step.right)
  return step
}

/** Resumes the set-up of the first existing cluster from its current state. */
export const finishCluster = (deps: ReadyMadeDeps): Step<unknown> =>
  everyStep({ ...deps, api: awsApiClient(deps, deps.key) })

/** Users are not replicated, so a user created before the client has found all HSMs would be permanently missing on some. */
const untilConnected = async ({ clock, clientSocket }: StepContext, { Hsms }: DescribedCluster): Promise<void> => {
  const connected = await connectToUnixSocket(clientSocket, (connection) => localClient(CLIENT_METHODS, connection))
  // The cluster is complete, so the wait is optional. It also ends without an error at its time limit.
  if (E.isLeft(connected)) return
  const tool = connected.right
  const lookForAll = async (): Promise<void> => {
    const { length } = Hsms.filter(({ State }) => State === 'ACTIVE')
    const end = clock.monotonicMillis() + CONNECT_MILLIS_MAX
    while (clock.monotonicMillis() < end) {
      const seen = await tool.call('hsmInfo', {})
      if (E.isRight(seen) && seen.right.hsms.length >= length) return
      await sleep(clock, POLL_MILLIS)
    }
  }
  await inTime(clock, CONNECT_MILLIS_MAX, lookForAll())
  tool.close()
}

/** Checks that the ready-made cluster has the requested mode. If that cluster does not exist, another cluster must have the mode. */
const otherMode = (
  clusters: ReadonlyArray<DescribedCluster>,
  readyMadeId: string | undefined,
  wanted: ClusterMode,
): OtherMode | undefined => {
  const living = clusters.filter(({ State }) => !State.startsWith('DELETE'))
  const meant =
    living.find(({ ClusterId }) => ClusterId === readyMadeId) ?? living.find(({ Mode }) => Mode === wanted) ?? living[0]
  return meant === undefined || meant.Mode === wanted
    ? undefined
    : { _tag: 'OtherMode', clusterId: meant.ClusterId, mode: meant.Mode, wanted }
}

/**
 * Creates the ready-made cluster with the same steps as a customer: AWS API, CA, activation, users. Each step checks the current state, so
 * an interrupted start resumes and nothing is created twice. Returns `undefined` if the instance has clusters that a user created.
 */
export const makeReadyMade = async (
  deps: ReadyMadeDeps,
  mode?: ClusterMode,
): Promise<E.Either<ReadyMadeFailure | OtherMode, ReadyMade | undefined>> => {
  const working: StepContext = { ...deps, mode, api: awsApiClient(deps, deps.key) }
  const marker = join(deps.dataDirectory, 'ready-made')
  const before = await readFileIfAny(marker)
  const clusters = await taken('look at the clusters', working.api.describeClusters())
  if (E.isLeft(clusters)) {
    const refused = await working.api.ask('cloudhsm', 'DescribeClusters', {})
    // The controller's log is damaged. The other services run, and the start reports the damage.
    return E.isLeft(refused) && refused.left.code === 'ServiceUnavailable' ? E.right(undefined) : clusters
  }
  const [existing] = clusters.right
  const madeId = before?.startsWith('made ') === true ? before.slice(5).trim() : undefined
  const other = mode === undefined ? undefined : otherMode(clusters.right, madeId, mode)
  if (other !== undefined) return E.left(other)
  if (madeId !== undefined) {
    if (existing !== undefined) await untilConnected(working, existing)
    return E.right({ clusterId: madeId, isNew: false })
  }
  if (existing !== undefined && before === undefined) return E.right(undefined)
  await writeSecretFile(marker, 'begun\n')

  const step = await everyStep(working)
  if (E.isLeft(step)) return step
  await writeSecretFile(marker, `made ${step.right.ClusterId}\n`)
  await untilConnected(working, step.right)
  return E.right({ clusterId: step.right.ClusterId, isNew: true })
}
