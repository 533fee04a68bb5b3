import * as E from 'fp-ts/lib/Either.js'
import type { Rejection } from '@hsmlab/pkcs11'
import type { HasClock } from '@hsmlab/ports'
import { type AdmitProgram, type Start, START_MILLIS } from './admit-program.ts'
import type { ClusterClients } from './cluster-clients.ts'
import type { SelectedCluster } from './cluster-selector.ts'
import type { NoCluster } from './why-no-cluster.ts'

/** The clusters that a PKCS#11 program can use. Without any, `refusal` fails its start, or `whyNone` explains the empty list of slots. */
export type Slots = Readonly<{
  slots: ReadonlyArray<SelectedCluster>
  whyNone?: NoCluster
  refusal?: Rejection
  release?: () => void
}>

type Needs = HasClock & Readonly<{ clients: ClusterClients; admit: AdmitProgram }>

/** HSMs that respond late in a start still get this time to list their users. */
const LIST_MILLIS = 1000

/** Left: the refusal of the start, or the reason why the cluster is not active. */
const slotOf = async (
  { clock, clients, admit }: Needs,
  cluster: SelectedCluster,
  start: Omit<Start, 'waitsForHsms'>,
): Promise<E.Either<Rejection | NoCluster, () => void>> => {
  const { client } = cluster
  const deadline = clock.monotonicMillis() + START_MILLIS
  const admitted = await admit(cluster, { ...start, waitsForHsms: !clients.isKnownActive(client) })
  if (E.isLeft(admitted)) return admitted
  const left = client.connections().length === 0 ? 0 : deadline - clock.monotonicMillis()
  const inactive = await clients.whyInactive(client, Math.max(left, LIST_MILLIS))
  if (inactive === undefined) return admitted
  admitted.right()
  return E.left(inactive)
}

/** Admits a program to each of its clusters. One usable cluster is enough for a start. */
export const programSlots = async (
  needs: Needs,
  clusters: ReadonlyArray<SelectedCluster>,
  start: Omit<Start, 'waitsForHsms'>,
): Promise<Slots> => {
  const results = await Promise.all(clusters.map((cluster) => slotOf(needs, cluster, start)))
  const releases = results.flatMap((result) => (E.isRight(result) ? [result.right] : []))
  const problems = results.flatMap((result) => (E.isLeft(result) ? [result.left] : []))
  if (releases.length > 0) {
    const release = (): void => {
      for (const each of releases) each()
    }
    return { slots: clusters.filter((_, i) => results[i]?._tag === 'Right'), release }
  }
  const refusal = problems.find((problem): problem is Rejection => '_tag' in problem)
  if (refusal !== undefined) return { slots: [], refusal }
  const message = problems.map((problem) => problem.message).join(' ')
  return { slots: [], whyNone: { ...problems.find(({ component }) => component), message } }
}
