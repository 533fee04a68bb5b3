import * as E from 'fp-ts/lib/Either.js'
import { controllerFold } from '@hsmlab/controller'
import { payloadOf, startReplay } from '@hsmlab/event-store'
import { canonicalControlPlane } from '@hsmlab/domain/cluster'
import type { Cluster } from '../cluster/cluster.ts'
import type { Violation } from './violation.ts'

/** P1: every change that the controller acknowledged has happened. */
const checkRequests = ({ controller, operator }: Cluster): ReadonlyArray<Violation> => {
  const { hsms = {}, gone = {} } = controller.cluster() ?? {}
  const { created, deleted } = operator.acknowledged()
  const lost = created.filter((hsmId) => !(hsmId in hsms) && !(hsmId in gone))
  const back = deleted.filter((hsmId) => hsmId in hsms)
  return [
    ...lost.map((hsmId) => `the creation of ${hsmId} was acknowledged, but the HSM does not exist`),
    ...back.map((hsmId) => `the deletion of ${hsmId} was acknowledged, but the HSM exists`),
  ].map((what) => ({ promise: 'P1', what }))
}

/** P4: replaying the controller's log gives its live state. */
const checkControllerReplay = async ({ controller }: Cluster): Promise<ReadonlyArray<Violation>> => {
  const running = controller.controller()
  if (running === undefined) return []
  const { plane, position } = running.state()
  const fold = startReplay(controllerFold, { length: position })
  const read = await running.store.read(0, position, (_, record) => fold.apply(payloadOf(record)))
  const broken = (why: string): ReadonlyArray<Violation> => [{ promise: 'P4', what: `the controller's log ${why}` }]
  if (E.isLeft(read)) return broken(`cannot be read: ${read.left._tag}`)
  const folded = fold.result()
  if (E.isLeft(folded)) return broken(`has a record that cannot be read, at ${folded.left.position}`)
  const isSame = canonicalControlPlane(folded.right.state) === canonicalControlPlane(plane)
  return isSame ? [] : broken('does not fold to its live state')
}

export const checkController = async (cluster: Cluster): Promise<ReadonlyArray<Violation>> => [
  ...checkRequests(cluster),
  ...(await checkControllerReplay(cluster)),
]
