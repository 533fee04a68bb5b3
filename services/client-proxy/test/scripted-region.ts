import * as E from 'fp-ts/lib/Either.js'
import { canonicalJson, toBase64, utf8Bytes } from '@hsmlab/base'
import { followClusters } from '@hsmlab/client'
import { type ScriptedHsm, scriptedHsm } from '@hsmlab/client/testing'
import { quickEngine } from '@hsmlab/crypto/testing'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import { type CertificateVerifier, type ClientFiles, type ClientTool, subject } from '@hsmlab/ports'
import { memoryBus, memoryLogger, seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { type Member, subjects, trustAnchorStatement } from '@hsmlab/protocol'
import { pemText } from '@hsmlab/user-files'
import { openClusterClients } from '../src/cluster-clients.ts'
import { type ClusterSelector, clusterSelector } from '../src/cluster-selector.ts'

const engine = quickEngine({ random: seededRandom('engine') })
const controller = engine.ed25519.generate()
const sign = (bytes: Uint8Array) => toBase64(engine.ed25519.sign(controller.privateKey, bytes))

export const right = <A>(result: E.Either<unknown, A>): A => {
  if (E.isLeft(result)) throw new Error(JSON.stringify(result.left))
  return result.right
}

/** Tests name clusters and CAs with one letter. */
export const idOf = (letter: string): string => `cluster-${letter.repeat(11)}`
export const caOf = (letter: string): string => pemText({ label: 'CERTIFICATE', base64: toBase64(utf8Bytes(letter)) })
export const fingerprintOf = (letter: string): string =>
  Buffer.from(engine.sha256(utf8Bytes(letter))).toString('hex', 0, 16)

export const credentialsOf = (certificates: string) => ({ certificates, sign: () => new Uint8Array(1) })

export const at = (...addresses: ReadonlyArray<string>) => ({ servers: addresses.map((hostname) => ({ hostname })) })

export const settingsText = (...clusters: ReadonlyArray<object>): string =>
  JSON.stringify({ clusters: clusters.map((cluster) => ({ cluster })) })

/** Settings as a client sends them. `ca` is the content of a cluster's CA file. */
export const sentText = (...clusters: ReadonlyArray<object>): string =>
  JSON.stringify({
    hsm_ca_certificates: clusters.map((cluster) => ('ca' in cluster ? cluster.ca : '')),
    clusters: clusters.map((cluster) => ({ cluster: { ...cluster, ca: undefined } })),
  })

/** A settings file as a client library sends it. */
export const libraryFile = (tool: ClientTool, ...clusters: ReadonlyArray<object>): Uint8Array =>
  utf8Bytes(`${sentText(...clusters)}\0${tool}\0/app/etc/own.cfg`)

/** A cluster's certificate is the text of its CA. A client's certificate is the text of its anchor, followed by any defect. */
const certificates: CertificateVerifier = {
  verifyChain: (certificate, anchor) =>
    certificate.trim() === anchor.trim()
      ? E.right(undefined)
      : E.left({ _tag: 'CertificateNotIssuedByNext', subject: '' }),
  verifyClient: (certificate, anchor) => {
    if (certificate === `${anchor} expired`)
      return E.left({ _tag: 'CertificateExpired', subject: '', notAfterMicros: 0 })
    if (certificate === `${anchor} early`)
      return E.left({ _tag: 'CertificateNotYetValid', subject: '', notBeforeMicros: 0 })
    return certificates.verifyChain(certificate, anchor, 0)
  },
  verifyClusterCertificate: () => E.right(undefined),
  verifySignature: () => true,
  verifyTrustAnchor: () => E.right(undefined),
  certifiesKey: () => false,
}

/** A controller, scripted HSMs and the files of a machine, all in memory. `files` has texts by path, and settings by tool. */
export const scriptedRegion = () => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => void setImmediate(resolve)) })
  const bus = memoryBus({ clock })
  const files = new Map<string, string>()
  const read = (path: string) => E.fromNullable(`${path} is missing`)(files.get(path))
  const clientFiles: ClientFiles = {
    configuration: async (tool) => E.right(files.get(tool)),
    certificate: async (path) => read(path),
    credentials: async (path) => E.map(credentialsOf)(read(path)),
    appendLog: () => undefined,
  }
  const env = {
    bus,
    clock,
    engine,
    certificates,
    clientFiles,
    logger: memoryLogger(),
    random: seededRandom('region'),
    lastKnown: new Map<string, string>(),
  }
  const clusters = new Map<string, Readonly<{ membership: object; anchor: object }>>()
  const stopController = bus.serve(subject(subjects.memberships), async () => {
    const all = [...clusters.values()]
    return utf8Bytes(
      JSON.stringify({
        subnets: ['172.16.0.0/24'],
        memberships: all.map(({ membership }) => membership),
        trustAnchors: all.map(({ anchor }) => anchor),
      }),
    )
  })

  /** Lets the controller announce a cluster, but starts no HSM. */
  const announce = (letter: string, addresses: ReadonlyArray<string>, ca = letter) => {
    const clusterId = idOf(letter)
    const members = addresses.map((eniIp, i): Member => ({
      hsmId: `hsm-${letter.repeat(10)}${i + 2}` as HsmId,
      availabilityZone: 'us-east-1a' as AvailabilityZone,
      eniIp,
      lane: i + 1,
      identityKey: toBase64(new Uint8Array(32)),
    }))
    const document = canonicalJson({ clusterId, version: 1, mode: 'FIPS', hsmType: 'hsm2m.medium', members })
    const membership = { document, signature: sign(utf8Bytes(document)) }
    const anchor = { clusterId, certificate: caOf(ca), signature: sign(trustAnchorStatement(clusterId, caOf(ca))) }
    clusters.set(letter, { membership, anchor })
    return { members, membership }
  }

  /** Starts a cluster, and returns its first HSM. */
  const addCluster = (
    letter: string,
    addresses: ReadonlyArray<string>,
    role: 'admin' | 'unactivated-admin' = 'admin',
  ): ScriptedHsm => {
    const { members, membership } = announce(letter, addresses)
    const shared = {
      ...env,
      clusterId: idOf(letter),
      clusterCertificate: caOf(letter),
      signByCluster: () => new Uint8Array(1),
    }
    const hsms = members.map((member) => scriptedHsm(shared, member, membership))
    for (const { users } of hsms) users.set('admin', { role, password: 'password1', failures: 0 })
    return hsms[0]!
  }

  /** Advances the clock until `promise` settles. */
  const settled = async <A>(promise: Promise<A>): Promise<A> => {
    const deadline = clock.monotonicMillis() + 60_000
    const ended = promise.then(() => true)
    for (let millis = 0; clock.monotonicMillis() < deadline; millis = 25) {
      await clock.advance(millis)
      if (await Promise.race([ended, Promise.resolve(false)])) return promise
    }
    throw new Error('no result after a minute')
  }

  const options = { controllerKey: controller.publicKey, isOwnAddress: (address: string) => address === '10.0.9.9' }
  const following = { ...env, clusters: followClusters(env, controller.publicKey) }
  const clients = openClusterClients(following)
  const selector = clusterSelector(following, options, clients)
  const select: ClusterSelector['select'] = (tool, preferences) => settled(selector.select(tool, preferences))
  return { env, clock, files, options, clients, clusters, announce, addCluster, stopController, settled, select }
}
