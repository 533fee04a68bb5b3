import { canonicalJson, toBase64, utf8Bytes } from '@hsmlab/base'
import type { AvailabilityZone, ClusterId, HsmId } from '@hsmlab/domain'
import { quickEngine } from '@hsmlab/crypto/testing'
import type { Primitives } from '@hsmlab/crypto'
import { type Bus, LENIENT, STRICT, subject } from '@hsmlab/ports'
import { memoryBus, memoryLogger, seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { type Member, Membership, type SignedMembership, subjects } from '@hsmlab/protocol'
import { keySyncDelay } from '../../src/key-sync-delay.ts'
import { callHold } from '../../src/call-hold.ts'
import { connectCluster } from '../../src/connect-cluster.ts'
import type { Application, ClusterSettings } from '../../src/api.ts'
import { openCallTracker } from '../../src/calls/open-call-tracker.ts'
import type { ClusterFollower } from '../../src/follow-clusters.ts'
import type { UseCounter } from '../../src/use-counter.ts'
import { type LossRates, lossyBus } from './lossy-bus.ts'
import type { ScriptedHsm, SharedByHsms } from './scripted-api.ts'
import { scriptedHsm } from './scripted-hsm.ts'
import { toyCertificate, toyVerifier } from './toy-certificates.ts'

export const CLUSTER_ID = 'cluster-aaaaaaaaaaa' as ClusterId
const CA = 'ca-of-the-customer'

export type ScriptedClusterOptions = Readonly<{
  hsms?: number
  seed?: number
  settings?: Partial<ClusterSettings>
  network?: LossRates
  uses?: UseCounter
  clusters?: ClusterFollower
  tracksCalls?: boolean
  /** The bus has `afterInput`, as NATS does. */
  gathers?: boolean
  /** Applies to the applications that `loggedIn` opens. */
  strict?: boolean
  /** Receives the plaintext buffer of each frame that is encrypted. */
  onSeal?: (plaintext: Uint8Array) => void
  /** Runs before the client connects. */
  prepare?: (hsms: ReadonlyArray<ScriptedHsm>) => void
}>

/** Creates `count` scripted HSMs, each in its own AZ, with a client and a manual clock. */
export const scriptedCluster = ({
  hsms: count = 3,
  seed = 1,
  settings = {},
  prepare,
  onSeal,
  network,
  uses,
  clusters,
  tracksCalls = false,
  gathers = false,
  strict,
}: ScriptedClusterOptions = {}) => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => void setImmediate(resolve)) })
  const ideal = memoryBus({ clock })
  const bus: Bus = network ? lossyBus(ideal, clock, seededRandom(`network ${seed}`), network) : ideal
  const logger = memoryLogger()
  const random = seededRandom(seed)
  const engine: Primitives = quickEngine({ random: seededRandom(`engine ${seed}`) })
  const controller = engine.ed25519.generate()
  const clusterKey = engine.ed25519.generate()

  const memberAt = (i: number): Member => ({
    hsmId: `hsm-${'abcdefghij'.charAt(i).repeat(11)}` as HsmId,
    availabilityZone: `us-east-1${'abcdefghij'.charAt(i)}` as AvailabilityZone,
    eniIp: `10.0.${i}.10`,
    lane: i + 1,
    identityKey: toBase64(new Uint8Array(32)),
  })

  const signed = (version: number, members: ReadonlyArray<Member>, by = controller): SignedMembership => {
    const membership: Membership = { clusterId: CLUSTER_ID, version, mode: 'FIPS', hsmType: 'hsm2m.medium', members }
    const document = canonicalJson(Membership.encode(membership))
    return { document, signature: toBase64(engine.ed25519.sign(by.privateKey, utf8Bytes(document))) }
  }

  const shared: SharedByHsms = {
    bus,
    clock,
    random: seededRandom(`hsms ${seed}`),
    engine,
    clusterId: CLUSTER_ID,
    clusterCertificate: toyCertificate(CA, clusterKey),
    signByCluster: (statement) => engine.ed25519.sign(clusterKey.privateKey, statement),
  }
  const members = Array.from({ length: count }, (_, i) => memberAt(i))
  const first = signed(1, members)
  const addHsm = (member: Member, membership: SignedMembership): ScriptedHsm => {
    const hsm = scriptedHsm(shared, member, membership)
    hsm.users.set('admin', { role: 'admin', password: 'password1', failures: 0 })
    hsm.users.set('user1', { role: 'crypto-user', password: 'password1', failures: 0 })
    return hsm
  }
  const hsms = members.map((member) => addHsm(member, first))
  prepare?.(hsms)

  const watched: Primitives = {
    ...engine,
    aesGcm: (key) => {
      const { seal, open } = engine.aesGcm(key)
      return {
        open,
        seal: (nonce, associatedData, plaintext) => {
          onSeal?.(plaintext)
          return seal(nonce, associatedData, plaintext)
        },
      }
    },
  }
  const afterInput: Bus['afterInput'] = gathers ? (send) => void clock.after(0, send) : undefined
  const env = { bus: { ...bus, afterInput }, clock, random, logger, engine: watched, certificates: toyVerifier(engine) }
  const hold = callHold(clock)
  const syncDelay = keySyncDelay(clock)
  const tracker = openCallTracker(env)
  const client = connectCluster(
    {
      ...env,
      hold,
      uses,
      clusters,
      keySyncDelay: syncDelay,
      callTracker: tracksCalls ? tracker.callTracker : undefined,
    },
    {
      servers: members.slice(0, 1).map(({ eniIp }) => eniIp),
      hsmCaCertificate: CA,
      retryMode: 'standard',
      controllerKey: controller.publicKey,
      ...settings,
    },
  )

  /** Advances the clock until `promise` settles. Returns its value and the elapsed milliseconds. */
  const soon = async <A>(promise: Promise<A>, millisMax = 60_000): Promise<Readonly<{ value: A; millis: number }>> => {
    const started = clock.monotonicMillis()
    let ended = false
    const watch = async (): Promise<void> => {
      await promise.catch(() => undefined)
      ended = true
    }
    void watch()
    await clock.advance(0)
    while (!ended) {
      if (clock.monotonicMillis() - started > millisMax) throw new Error(`nothing after ${millisMax} ms`)
      await clock.advance(5)
    }
    const millis = clock.monotonicMillis() - started
    return { value: await promise, millis }
  }
  const settled = async <A>(promise: Promise<A>): Promise<A> => (await soon(promise)).value

  /** Opens an application and logs in as `user1`. */
  const loggedIn = async (keyAvailabilityCheck = true): Promise<Application> => {
    const application = client.openApplication('test', {
      keyAvailabilityCheck,
      strictness: strict === true ? STRICT : LENIENT,
    })
    await settled(application.login('crypto-user', 'user1', utf8Bytes('password1')))
    // Wait for the heartbeats that report the HSMs as serving.
    await clock.advance(100)
    return application
  }

  const serveMemberships = (memberships: ReadonlyArray<SignedMembership>) =>
    bus.serve(subject(subjects.memberships), async () => utf8Bytes(canonicalJson({ memberships })))

  return {
    clock,
    bus,
    logger,
    engine,
    env,
    hold,
    syncDelay,
    tracker,
    client,
    hsms,
    memberAt,
    signed,
    addHsm,
    soon,
    settled,
    loggedIn,
    serveMemberships,
  }
}
export type ScriptedCluster = ReturnType<typeof scriptedCluster>
