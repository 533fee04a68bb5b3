import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { Application, ClientResult } from '@hsmlab/client'
import type { HsmId, Username } from '@hsmlab/domain'
import { SECRETS } from '../check/secrets.ts'
import { placementsOf, proxyNamed } from '../cluster/cluster.ts'
import { proxyOf } from '../cluster/programs.ts'
import { DONE, NOTHING_TO_DO, nothingOf, type Performance, type Result } from './performance.ts'
import type { Operation } from './steps.ts'

type UserChange = Extract<Operation, { type: 'create-user' | 'change-password' | 'delete-user' }>

export const usernameOf = (step: number): Username => `user_${step}` as Username

/** The password that a step sets. */
export const passwordOf = (step: number): string => `${SECRETS.user} ${step}`

const send = (application: Application, id: number, change: UserChange): ClientResult<void> => {
  switch (change.type) {
    case 'create-user':
      return application.createUser(usernameOf(id), 'crypto-user', utf8Bytes(passwordOf(id)))
    case 'change-password':
      return application.changePassword(usernameOf(change.user), 'crypto-user', utf8Bytes(passwordOf(id)))
    case 'delete-user':
      return application.deleteUser(usernameOf(change.user), 'crypto-user')
  }
}

/** Changes a user. A success without a warning promises that all HSMs of the client have the change, and the journal records them. */
export const changeUser = async (
  { application, cluster, step, journal }: Performance,
  change: UserChange,
): Promise<Result> => {
  const proxy = proxyNamed(cluster, proxyOf(step.program))
  const members = (): ReadonlyArray<HsmId> =>
    proxy
      ?.client()
      ?.connections()
      .map(({ hsmId }) => hsmId) ?? []
  const [membersBefore, warningsBefore] = [members(), proxy?.warnings()]
  const result = await send(application, step.id, change)
  if (E.isLeft(result)) return result
  const hsmIds = members()
  if (proxy?.warnings() === warningsBefore && hsmIds.join() === membersBefore.join()) {
    const isComplete = placementsOf(cluster).every(({ place }) => hsmIds.includes(place.hsmId))
    journal.reaches.set(step.id, { hsmIds, isComplete })
  }
  return DONE
}

/** Starts a program that logs in and exits. */
export const logInOnce = async (
  { cluster, step }: Performance,
  { user, password }: Extract<Operation, { type: 'log-in' }>,
): Promise<Result> => {
  const client = proxyNamed(cluster, proxyOf(step.program))?.client()
  if (client === undefined) return NOTHING_TO_DO
  const application = client.openApplication(`login-${step.id}`, { keyAvailabilityCheck: true })
  const result = await application.login('crypto-user', usernameOf(user), utf8Bytes(passwordOf(password)))
  void application.close()
  return nothingOf(result)
}
