import * as E from 'fp-ts/lib/Either.js'
import { mutex } from '@hsmlab/base'
import type { ClusterId } from '@hsmlab/domain'
import type { LocalError } from '@hsmlab/operator-api'
import type { Rejection } from '@hsmlab/pkcs11'
import { LENIENT, type Strictness } from '@hsmlab/ports'
import type { Application, ClientResult, ClusterClient } from '../api.ts'
import type { NeedsWatch } from '../program-watch.ts'

/** A cluster in `cloudhsm-cli.cfg`, with the file's settings for the application. */
export type ServedCluster = Readonly<{
  clusterId: ClusterId
  client: Pick<ClusterClient, 'openApplication'>
  keyAvailabilityCheck: boolean
  ecdsaWithWeakHashFunction?: boolean
  /** Admits the tool as a new program. Resolves to a function that ends its connection. Default: every program is admitted. */
  admit?: (strictness: Strictness) => Promise<E.Either<LocalError, () => void>>
}>

/**
 * The clusters behind `client.sock`. They are read again for each application, so configuration changes take effect. `note` receives hints
 * for the user about the choice of cluster. Without a configuration, `wanted` may be any cluster. `own` is the text of the tool's own
 * settings file, if it has one.
 */
export type ClientSocket = Readonly<{
  strictness?: Strictness | undefined
  /** A client on the network is never hsmlab itself, whatever it claims. */
  isRemote?: boolean
  clusters: (
    note: (text: string) => void,
    wanted?: ClusterId,
    own?: string,
    ownPath?: string,
  ) => Promise<E.Either<LocalError, ReadonlyArray<ServedCluster>>>
}>

const toLocalError = ({ _tag, hsmReturn, outcome: _outcome, ...reason }: Rejection): LocalError =>
  hsmReturn === 0 ? { code: _tag, ...reason } : { code: _tag, ...reason, hsmReturn }

const refusal = (code: string, message: string): E.Either<LocalError, never> => E.left({ code, message })

/** The applications of one connection. Each cluster has one, opened on first use. */
export type Applications = Readonly<{
  /** Sets the text of the tool's settings file. It applies to clusters that are opened later. */
  configure: (own: string, path?: string) => void
  /** Marks the applications that are opened later as hsmlab's own. Strict mode does not apply to them. */
  relax: () => void
  strictness: () => Strictness
  /** Whether the application's settings have `--enable-ecdsa-with-weak-hash-function`. */
  allowsWeakHash: (application: Application) => boolean
  clusters: () => ReturnType<ClientSocket['clusters']>
  isOpen: (clusterId: ClusterId | undefined) => boolean
  of: (clusterId: ClusterId | undefined) => Promise<E.Either<LocalError, Application>>
  close: () => Promise<void>
}>

const chosen = (
  clusters: ReadonlyArray<ServedCluster>,
  clusterId: ClusterId | undefined,
): E.Either<LocalError, ServedCluster> => {
  const [first, ...others] = clusters
  if (first === undefined) return refusal('NoCluster', 'No cluster is configured, and no cluster exists.')
  if (clusterId === undefined && others.length === 0) return E.right(first)
  const named = clusters.map((cluster) => cluster.clusterId).join(', ')
  if (clusterId === undefined) {
    return refusal('ClusterIdRequired', `Several clusters are configured; choose one with --cluster-id: ${named}`)
  }
  const found = clusters.find((cluster) => cluster.clusterId === clusterId)
  if (found === undefined)
    return refusal('ClusterUnknown', `Cluster ${clusterId} is not configured; these are: ${named}`)
  return E.right(found)
}

/** `warn` receives hints for the user. Hints about the choice of a cluster are sent only once. */
export const applicationsOf = (
  socket: ClientSocket,
  name: string,
  warn: (text: string) => void,
  needs?: NeedsWatch,
): Applications => {
  /** By the cluster's id, and under `undefined` if the tool named none. A running tool keeps the settings with which it started. */
  const opened = new Map<ClusterId | undefined, Application>()
  const withWeakHash = new Set<Application>()
  const releases: Array<() => void> = []
  const inTurn = mutex()
  let isClosed = false
  let isOwn = false
  const noted = new Set<string>()
  let own: string | undefined
  let ownPath: string | undefined
  let { strictness = LENIENT } = socket

  const noteOnce = (text: string): void => {
    if (!noted.has(text)) warn(text)
    noted.add(text)
  }

  const open: Applications['of'] = async (wanted) => {
    if (isClosed) return refusal('CKR_SESSION_CLOSED', 'The connection has ended.')
    const clusters = await socket.clusters(noteOnce, wanted, own, ownPath)
    const cluster = E.isLeft(clusters) ? clusters : chosen(clusters.right, wanted)
    if (E.isLeft(cluster)) return cluster
    const { clusterId, client, keyAvailabilityCheck, admit } = cluster.right
    let application = opened.get(clusterId)
    if (application === undefined) {
      const admitted = await admit?.(strictness)
      if (admitted !== undefined && E.isLeft(admitted)) return admitted
      if (admitted !== undefined) releases.push(admitted.right)
      application = client.openApplication(name, { keyAvailabilityCheck, strictness, warn, isOwn, needs })
      if (cluster.right.ecdsaWithWeakHashFunction === true) withWeakHash.add(application)
    }
    opened.set(clusterId, application).set(wanted, application)
    return E.right(application)
  }

  return {
    strictness: () => strictness,
    allowsWeakHash: (application) => withWeakHash.has(application),
    relax: () => {
      strictness = LENIENT
      isOwn = socket.isRemote !== true
    },
    configure: (text, path) => {
      own = text
      ownPath = path
    },
    clusters: () => socket.clusters(() => undefined, undefined, own, ownPath),
    isOpen: (clusterId) => opened.has(clusterId),
    of: async (clusterId) => {
      const running = opened.get(clusterId)
      return running === undefined ? inTurn(() => open(clusterId)) : E.right(running)
    },
    close: () =>
      inTurn(async () => {
        const applications = new Set(opened.values())
        isClosed = true
        opened.clear()
        for (const release of releases.splice(0)) release()
        for (const application of applications) await application.close()
      }),
  }
}

/** Runs a call on the application of one cluster and converts its failure for the socket. */
export const applicationCaller =
  (applications: Applications) =>
  async <A>(
    clusterId: ClusterId | undefined,
    ask: (application: Application) => ClientResult<A>,
  ): Promise<E.Either<LocalError, A>> => {
    const application = await applications.of(clusterId)
    if (E.isLeft(application)) return application
    const answer = await ask(application.right)
    return E.isLeft(answer) ? E.left(toLocalError(answer.left)) : answer
  }

/** Maps the result of a call without a return value to an empty response. */
export const nothing = E.map((): Record<string, never> => ({}))
