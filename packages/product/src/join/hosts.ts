import { randomBytes } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { systemReason } from '@hsmlab/adapter-node/local'
import { mutex } from '@hsmlab/event-sourcing'
import type { Answer, Hosts } from '@hsmlab/operator'
import type { Logger } from '@hsmlab/ports'
import type { OperatorAddress, ServiceCredentials } from '@hsmlab/protocol/local'
import type { Instance } from '../instance/instance-folder.ts'
import { credentialsOf, type Surroundings } from '../link/credentials.ts'
import type { Caller, Links } from '../link/hub.ts'
import { hashOf, type Invitation, type Joined, proves, type Roster } from '../link/roster.ts'
import { type Part, titleOf } from '../part/part.ts'
import { emptyHomes } from './empty-homes.ts'
import { type Member, memberNamed, membersOf, partAmong, wordOf } from './members.ts'
import { fits, invitationOf, refuse } from './refusals.ts'
import { removeFiles, sendFiles } from './service-files.ts'
import { tokenText } from './token.ts'

export type HostsPart = Readonly<{
  instance: Instance
  logger: Logger
  version: string
  roster: () => Roster
  /** Rejects with the system's error, and the roster stays as it was. */
  keep: (roster: Roster) => Promise<void>
  links: () => Links
  /** Where other hosts reach the operator. */
  operator: () => OperatorAddress
  /** Settings of a part that hold on every host. */
  surroundings: (part: Part) => Pick<Surroundings, 'nats' | 'variables' | 'shell'>
  /** Stops and starts the process of a part on this host. Left out: the services are containers. */
  home?: Readonly<{ stop: (part: Part) => Promise<void>; start: (part: Part) => Promise<void> }> | undefined
}>

/** Invitations are kept after their time, so that a late token is refused by name. */
const INVITATIONS_MAX = 1000

const drawSecret = (): string => randomBytes(16).toString('base64url')
const isLoopback = (host: string): boolean => /^(127\.|localhost$|::1$)/.test(host)

/** Invites other hosts, moves services to them, and decides who may link to the operator. */
export const openHosts = (house: HostsPart): Hosts & Readonly<{ admit: (caller: Caller) => Answer<void> }> => {
  const { instance, logger, version, roster, links, home } = house
  const members = (): ReadonlyArray<Member> => membersOf(instance.parts, roster())
  const inTurn = mutex()

  const keep = async (change: (before: Roster) => Partial<Roster>): Answer<void> => {
    try {
      return E.right(await house.keep({ ...roster(), ...change(roster()) }))
    } catch (cause) {
      return refuse('RosterNotWritten', `The operator cannot write to ${instance.paths.keys}: ${systemReason(cause)}.`)
    }
  }

  /** The digest leaves out what only `hsmlab env` prints: no service restarts for that. */
  const credentialsFor = (part: Part, title: string, secret: string): ServiceCredentials => {
    const { shell, ...settings } = house.surroundings(part)
    const own = credentialsOf(instance, part, { title, secret, operator: house.operator(), ...settings })
    return { ...own, ...(shell && { shell }), digest: hashOf(JSON.stringify([own, version])) }
  }

  const mayMove = (member: Member): E.Either<Readonly<{ code: string; message: string }>, void> => {
    const { part, title, isElsewhere } = member
    if (part.isClient === true) return E.right(undefined)
    if (home === undefined) return refuse('NotPossibleHere', `${title} has a container. Only a proxy can be invited.`)
    if (!isElsewhere) return E.right(undefined)
    const lost = part.zone === undefined ? '' : ` If that host is lost: hsmlab forget ${wordOf(member)}`
    const how = 'To move it again, stop it, copy its data folder, and run hsmlab join without a token.'
    return refuse('AlreadyElsewhere', `${title} has moved to another host. ${how}${lost}`)
  }

  const noSuchService = (word: string, among: ReadonlyArray<Member>) =>
    refuse('ServiceUnknown', `There is no service ${word}. There are: ${among.map(wordOf).join(', ')}.`)

  /** Hands a service over. Until the roster says that it has moved, it starts here again. */
  const handOver = async ({ client, address }: Caller, invitation: Invitation, part: Part): Answer<void> => {
    const moves = part.isClient !== true
    const proxies = roster().proxies + (moves ? 0 : 1)
    const [title, secret] = [moves ? titleOf(part) : `${part.name}-${proxies}`, drawSecret()]
    const fit = await client.call('takeCredentials', credentialsFor(part, title, secret))
    if (E.isLeft(fit)) return fit
    if (moves) await home?.stop(part)
    const sent = moves ? await sendFiles(instance.paths.root, part, client) : E.right(undefined)
    const synced = E.isLeft(sent) ? sent : await client.call('keep', {})
    const kept = E.isLeft(synced)
      ? synced
      : await keep(({ joined, invitations }) => ({
          proxies,
          joined: [...joined, { title, secretHash: hashOf(secret), address }],
          invitations: invitations.map((each) => (each === invitation ? { ...each, isUsed: true } : each)),
        }))
    if (E.isLeft(kept)) {
      logger.log('warn', `a host could not join. ${kept.left.message}`, { service: title, address })
      if (moves) await home?.start(part)
      return kept
    }
    logger.log('info', 'a host has joined', { service: title, address })
    if (moves) await removeFiles(instance.paths.root, part)
    return kept
  }

  const admitInvited = async (caller: Caller): Answer<void> => {
    const invitation = invitationOf(roster(), caller.hello.secret, systemClock.wallMicros())
    if (E.isLeft(invitation)) return invitation
    const member = memberNamed(members(), invitation.right.title)
    if (member === undefined) return noSuchService(invitation.right.title, members())
    const free = mayMove(member)
    return E.isLeft(free) ? free : handOver(caller, invitation.right, member.part)
  }

  /** Notes where a service runs now. A roster that cannot be written does not keep it out. */
  const noteWhere = async ({ hello: { title, endpoint }, address }: Caller, before: Joined): Promise<void> => {
    if (before.address === address && before.endpoint === endpoint) return
    const now = { ...before, address, ...(endpoint !== undefined && { endpoint }) }
    const kept = await inTurn(() =>
      keep(({ joined }) => ({ joined: joined.map((each) => (each.title === title ? now : each)) })),
    )
    if (E.isLeft(kept)) logger.log('error', kept.left.message)
  }

  const admit = async (caller: Caller): Answer<void> => {
    const { hello } = caller
    const { purpose, title, secret } = hello
    const fit = purpose === 'serve' ? E.right(undefined) : fits(hello, version, systemClock.wallMicros())
    if (purpose === 'join') {
      const invited = invitationOf(roster(), secret, systemClock.wallMicros())
      if (E.isLeft(invited)) return invited
      return E.isLeft(fit) ? fit : inTurn(() => admitInvited(caller))
    }
    const part = partAmong(instance.parts, title)
    if (part === undefined || !proves(roster(), title, secret, titleOf(part) === title)) {
      const cure = 'Remove its data folder, and join with a new token.'
      return refuse('ServiceUnknown', `The operator does not know this ${title}, or has forgotten it. ${cure}`)
    }
    const joined = roster().joined.find((each) => each.title === title)
    if (E.isLeft(fit) || joined === undefined) return fit
    const credentials = credentialsFor(part, title, secret)
    if (purpose === 'start') return E.map(() => undefined)(await caller.client.call('takeCredentials', credentials))
    if (hello.digest !== credentials.digest) return refuse('SettingsChanged', 'The operator has other settings now.')
    await noteWhere(caller, joined)
    return fit
  }

  const invite: Hosts['invite'] = async ({ service, forMillis }) => {
    const first = members().filter(({ part, title }) => titleOf(part) === title)
    const member = memberNamed(first, service)
    if (member === undefined) return noSuchService(service, first)
    const free = mayMove(member)
    if (E.isLeft(free)) return free
    const { title } = member
    const [secret, operator, untilMicros] = [
      drawSecret(),
      house.operator(),
      systemClock.wallMicros() + forMillis * 1000,
    ]
    const invitation = { title, secretHash: hashOf(secret), untilMicros, isUsed: false }
    const kept = await keep(({ invitations }) => ({
      invitations: [...invitations, invitation].slice(-INVITATIONS_MAX),
    }))
    const token = tokenText({ operator, secret })
    return E.isLeft(kept) ? kept : E.right({ token, title, untilMicros, isLocal: isLoopback(operator.host) })
  }

  const forget: Hosts['forget'] = async ({ service }) => {
    const member = memberNamed(members(), service)
    if (member === undefined) return noSuchService(service, members())
    const { part, title, isElsewhere } = member
    if (!isElsewhere) return refuse('NotElsewhere', `${title} has not joined from another host.`)
    if (part.zone === undefined && part.isClient !== true) {
      const cure = 'Put a copy of its data folder on any host, and run hsmlab join without a token.'
      return refuse('NotPossibleHere', `No other service has the logs of ${title}. ${cure}`)
    }
    const link = links().of(title)
    if (await link?.answers())
      return refuse('StillRunning', `${title} runs on ${link?.address}. Stop it there: hsmlab down`)
    const emptied = part.zone === undefined ? E.right(undefined) : await emptyHomes(instance.paths, links(), part.zone)
    if (E.isLeft(emptied)) return emptied
    const kept = await keep(({ joined, forgotten }) => ({
      joined: joined.filter((each) => each.title !== title),
      forgotten: part.zone === undefined ? [...forgotten, title] : forgotten,
    }))
    if (E.isLeft(kept)) return kept
    link?.close()
    logger.log('warn', 'a service on another host was given up', { service: title })
    if (part.zone === undefined) return E.right({ title, text: `${title} is forgotten, with its counts of key uses.` })
    await home?.start(part)
    return E.right({ title, text: `${title} runs here again, without its HSMs. The controller replaces them.` })
  }

  return {
    admit: async (caller) => {
      try {
        return await admit(caller)
      } catch (cause) {
        return refuse('OperatorFailed', `The operator has failed: ${systemReason(cause)}.`)
      }
    },
    invite: (params) => inTurn(() => invite(params)),
    forget: (params) => inTurn(() => forget(params)),
    forgotten: () => roster().forgotten,
    services: () =>
      members().map(({ title, isElsewhere }) => {
        const link = links().of(title)
        const address = link?.address ?? roster().joined.find((each) => each.title === title)?.address
        return {
          title,
          isElsewhere,
          isConnected: link?.isSilent() === false,
          ...(address !== undefined && { address }),
        }
      }),
  }
}
