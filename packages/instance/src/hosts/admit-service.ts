import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { type CallResult, LOCAL_ERROR } from '@hsmlab/operator-api'
import type { Caller } from '../link/hub.ts'
import { refusal } from '../link/refusal.ts'
import { hashOf, issuedAt, proves } from '../link/roster.ts'
import { type Service, titleOf } from '../services/service.ts'
import type { FolderUse } from '../watermarks/ledger.ts'
import { noteOutdated, outdatedVolumeText } from '../watermarks/outdated-volumes.ts'
import { changeRoster, credentialsFor, type HostsDeps } from './hosts-deps.ts'
import { serviceAmong } from './members.ts'
import { fits } from './refusals.ts'
import { setFilesAside } from './service-files.ts'

/** The polling interval for a joined service's watermark. The operator may miss changes within the last interval. */
const POLL_MILLIS = 250

/**
 * Adds a service that joined after the roster was backed up. Its secret proves that this operator issued it, and when. A folder that sends
 * no report is left over from an interrupted move.
 */
const adopt = async (deps: HostsDeps, { hello, address }: Caller, service: Service): CallResult<void> => {
  const { title, secret, folder } = hello
  const roster = deps.roster()
  const sinceMicros = folder === undefined ? undefined : issuedAt(roster, title, secret)
  if (sinceMicros === undefined || sinceMicros <= (roster.settledMicros?.[title] ?? 0)) return E.right(undefined)
  const wasHere = titleOf(service) === title && !roster.joined.some((each) => each.title === title)
  await deps.ledger.remove(title)
  const kept = await changeRoster(deps, ({ joined, proxies, settledMicros }) => ({
    joined: [...joined.filter((each) => each.title !== title), { title, secretHash: hashOf(secret), address }],
    proxies: Math.max(proxies, Number(/-(\d+)$/.exec(title)?.[1] ?? 0)),
    settledMicros: { ...settledMicros, [title]: sinceMicros },
  }))
  if (E.isLeft(kept)) return kept
  deps.logger.log('warn', 'a service has joined after the backup of this data folder', { service: title, address })
  if (!wasHere) return kept
  await deps.home?.stop(service)
  const keptIn = await setFilesAside(deps.instance.paths.root, service)
  await deps.ledger.recordLoss({ service: title, kind: 'superseded', missing: [], keptIn })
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
const noteWhere = async (deps: HostsDeps, { hello: { title, endpoint }, address }: Caller): Promise<void> => {
  const before = deps.roster().joined.find((each) => each.title === title)
  if (before === undefined || (before.address === address && before.endpoint === endpoint)) return
  const now = { address, ...(endpoint !== undefined && { endpoint }) }
  const kept = await deps.inTurn(() =>
    changeRoster(deps, ({ joined }) => ({
      joined: joined.map((each) => (each.title === title ? { ...each, ...now } : each)),
    })),
  )
  if (E.isLeft(kept)) deps.logger.log('error', kept.left.message)
}

const useOf = ({ hello }: Caller): FolderUse => {
  if (hello.purpose !== 'start') return 'run'
  return hello.isRestore === true ? 'restore' : 'check'
}

const admitVolume = async (
  { instance, ledger, logger }: HostsDeps,
  caller: Caller,
  service: Service,
): CallResult<void> => {
  const { title, folder } = caller.hello
  if (folder === undefined) return E.right(undefined)
  const refusalText = (cause: string): string => outdatedVolumeText(instance, service, cause)
  const current = await ledger.admit({ title, address: caller.address, refusalText }, folder, 'run')
  const message = E.isLeft(current) ? current.left.message : undefined
  if (message !== undefined) logger.log('warn', message)
  // A full disk must not change the verdict. The service prints the message too.
  await noteOutdated(instance, service, message).catch(() => undefined)
  return current
}

/** Admits or refuses a service that already has credentials. Rejects with the system's error. */
export const admitService = async (deps: HostsDeps, caller: Caller): CallResult<void> => {
  const { hello, address, client } = caller
  const { purpose, title, secret, folder } = hello
  const service = serviceAmong(deps.instance.services, title)
  if (service === undefined) return unknown(deps, caller)
  const isKnown = (): boolean => proves(deps.roster(), title, secret, titleOf(service) === title)
  const adopted = isKnown() ? E.right(undefined) : await deps.inTurn(() => adopt(deps, caller, service))
  if (E.isLeft(adopted)) return adopted
  if (!isKnown()) return unknown(deps, caller)
  const fit = purpose === 'start' ? fits(hello, deps.version, systemClock.wallMicros()) : E.right(undefined)
  const alone = E.isLeft(fit) ? fit : await caller.alone()
  if (E.isRight(alone) && deps.inContainers?.includes(title) === true) return admitVolume(deps, caller, service)
  if (E.isLeft(alone) || !deps.roster().joined.some((each) => each.title === title)) return alone
  const current = folder && (await deps.ledger.admit({ title, address }, folder, useOf(caller)))
  if (current !== undefined && E.isLeft(current)) {
    deps.logger.log('warn', 'an outdated copy of a service was refused', { service: title, address })
    return current
  }
  if (purpose === 'report') return E.right(undefined)
  const credentials = credentialsFor(deps, service, title, secret)
  if (purpose === 'start') return E.map(() => undefined)(await client.call('takeCredentials', credentials))
  if (hello.digest !== credentials.digest) return refusal('SettingsChanged', 'The operator has other settings now.')
  return E.right(await noteWhere(deps, caller))
}

/** Exchanges watermarks with a service until its link ends. `drop` ends the link, so that the service is checked again. */
export const pollWatermarks = async (deps: HostsDeps, { hello, client }: Caller, drop: () => void): Promise<void> => {
  const isContainer = deps.inContainers?.includes(hello.title) === true
  while (hello.folder !== undefined) {
    // A container needs no news of the endpoint, so an idle one may delay its answer.
    const shell = isContainer ? undefined : deps.shell(deps.roster())
    const seen = isContainer ? deps.ledger.lastSeen(hello.title) : undefined
    const answer = await client.call('checkpoint', {
      ...(await deps.ledger.copies()),
      ...(shell && { shell }),
      ...(seen && { afterStep: seen.step }),
    })
    if (E.isLeft(answer) && answer.left.code === LOCAL_ERROR.connectionClosed) return
    if (E.isRight(answer) && !(await deps.ledger.advance(hello.title, answer.right))) return drop()
    await after(POLL_MILLIS, undefined, { ref: false })
  }
}
