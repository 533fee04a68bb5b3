import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import type { CallResult } from '@hsmlab/operator'
import { LOCAL_ERROR } from '@hsmlab/protocol/local'
import type { FolderUse } from '../checkpoints/ledger.ts'
import type { Caller } from '../link/hub.ts'
import { refusal } from '../link/refusal.ts'
import { hashOf, issuedAt, proves } from '../link/roster.ts'
import { type Service, titleOf } from '../services/service.ts'
import { changeRoster, credentialsFor, type HostsDeps } from './hosts-deps.ts'
import { serviceAmong } from './members.ts'
import { fits } from './refusals.ts'
import { setFilesAside } from './service-files.ts'

/** The polling interval for a joined service's checkpoint. The operator may miss changes within the last interval. */
const POLL_MILLIS = 250

/**
 * Adds a service that joined after the roster was backed up. Its secret proves that this operator issued it, and when. A folder that sends
 * no report is left over from an interrupted move.
 */
const adopt = async (house: HostsDeps, { hello, address }: Caller, service: Service): CallResult<void> => {
  const { title, secret, folder } = hello
  const roster = house.roster()
  const sinceMicros = folder === undefined ? undefined : issuedAt(roster, title, secret)
  if (sinceMicros === undefined || sinceMicros <= (roster.settledMicros?.[title] ?? 0)) return E.right(undefined)
  const wasHere = titleOf(service) === title && !roster.joined.some((each) => each.title === title)
  await house.ledger.remove(title)
  const kept = await changeRoster(house, ({ joined, proxies, settledMicros }) => ({
    joined: [...joined.filter((each) => each.title !== title), { title, secretHash: hashOf(secret), address }],
    proxies: Math.max(proxies, Number(/-(\d+)$/.exec(title)?.[1] ?? 0)),
    settledMicros: { ...settledMicros, [title]: sinceMicros },
  }))
  if (E.isLeft(kept)) return kept
  house.logger.log('warn', 'a service has joined after the backup of this data folder', { service: title, address })
  if (!wasHere) return kept
  await house.home?.stop(service)
  const keptIn = await setFilesAside(house.instance.paths.root, service)
  await house.ledger.recordLoss({ service: title, kind: 'superseded', missing: [], keptIn })
  return kept
}

const unknown = ({ roster }: HostsDeps, { hello: { title, secret } }: Caller) =>
  refusal(
    'ServiceUnknown',
    issuedAt(roster(), title, secret) === undefined
      ? `The operator does not know this ${title}: it was forgotten, or the operator's data folder is older than its move. If it was forgotten, remove its data folder, and join with a new token.`
      : `This ${title} was forgotten or replaced. Remove its data folder, and join with a new token.`,
  )

/** Records a service's current address. The service is admitted even if the roster cannot be written. */
const noteWhere = async (house: HostsDeps, { hello: { title, endpoint }, address }: Caller): Promise<void> => {
  const before = house.roster().joined.find((each) => each.title === title)
  if (before === undefined || (before.address === address && before.endpoint === endpoint)) return
  const now = { address, ...(endpoint !== undefined && { endpoint }) }
  const kept = await house.inTurn(() =>
    changeRoster(house, ({ joined }) => ({
      joined: joined.map((each) => (each.title === title ? { ...each, ...now } : each)),
    })),
  )
  if (E.isLeft(kept)) house.logger.log('error', kept.left.message)
}

const useOf = ({ hello }: Caller): FolderUse => {
  if (hello.purpose !== 'start') return 'run'
  return hello.isRestore === true ? 'restore' : 'check'
}

/** Admits or refuses a service that already has credentials. Rejects with the system's error. */
export const admitService = async (house: HostsDeps, caller: Caller): CallResult<void> => {
  const { hello, address, client } = caller
  const { purpose, title, secret, folder } = hello
  const service = serviceAmong(house.instance.services, title)
  if (service === undefined) return unknown(house, caller)
  const isKnown = (): boolean => proves(house.roster(), title, secret, titleOf(service) === title)
  const adopted = isKnown() ? E.right(undefined) : await house.inTurn(() => adopt(house, caller, service))
  if (E.isLeft(adopted)) return adopted
  if (!isKnown()) return unknown(house, caller)
  const fit = purpose === 'start' ? fits(hello, house.version, systemClock.wallMicros()) : E.right(undefined)
  const alone = E.isLeft(fit) ? fit : await caller.alone()
  if (E.isLeft(alone) || !house.roster().joined.some((each) => each.title === title)) return alone
  const current = folder && (await house.ledger.admit({ title, address }, folder, useOf(caller)))
  if (current !== undefined && E.isLeft(current)) {
    house.logger.log('warn', 'an outdated copy of a service was refused', { service: title, address })
    return current
  }
  if (purpose === 'report') return E.right(undefined)
  const credentials = credentialsFor(house, service, title, secret)
  if (purpose === 'start') return E.map(() => undefined)(await client.call('takeCredentials', credentials))
  if (hello.digest !== credentials.digest) return refusal('SettingsChanged', 'The operator has other settings now.')
  return E.right(await noteWhere(house, caller))
}

/** Exchanges checkpoints with a joined service until its link ends. `drop` ends the link, so that the service is checked again. */
export const pollCheckpoints = async (house: HostsDeps, { hello, client }: Caller, drop: () => void): Promise<void> => {
  while (hello.folder !== undefined) {
    const shell = house.shell(house.roster())
    const answer = await client.call('checkpoint', { ...(await house.ledger.copies()), ...(shell && { shell }) })
    if (E.isLeft(answer) && answer.left.code === LOCAL_ERROR.connectionClosed) return
    if (E.isRight(answer) && !(await house.ledger.advance(hello.title, answer.right))) return drop()
    await after(POLL_MILLIS, undefined, { ref: false })
  }
}
