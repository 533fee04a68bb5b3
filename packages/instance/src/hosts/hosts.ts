import { randomBytes } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { systemReason } from '@hsmlab/adapter-node/local'
import type { Hosts } from '@hsmlab/operator'
import type { CallResult } from '@hsmlab/operator-api'
import { isLoopback } from '../addresses/join-address.ts'
import type { Admission, Caller } from '../link/hub.ts'
import { hashOf, type Invitation, joinedSecret } from '../link/roster.ts'
import { type Service, titleOf } from '../services/service.ts'
import { outdatedVolumes } from '../watermarks/outdated-volumes.ts'
import { admitService, pollWatermarks } from './admit-service.ts'
import { forgetService } from './forget-service.ts'
import { changeRoster, credentialsFor, type HostsDeps } from './hosts-deps.ts'
import { type Member, memberNamed, membersOf } from './members.ts'
import { fits, invitationOf, refuse } from './refusals.ts'
import { removeFiles, sendFiles } from './service-files.ts'
import { tokenText } from './token.ts'

/** Expired invitations are kept, so that a late token is reported as expired rather than unknown. */
const INVITATIONS_MAX = 1000

const drawSecret = (): string => randomBytes(16).toString('base64url')

/** Invites other hosts, moves services to them, and decides who may link to the operator. */
export const openHosts = (deps: HostsDeps): Hosts & Admission => {
  const { instance, logger, version, roster, links, home, inTurn } = deps
  const members = (): ReadonlyArray<Member> => membersOf(instance.services, roster())

  const mayMove = (member: Member): E.Either<Readonly<{ code: string; message: string }>, void> => {
    const { service, title, isElsewhere } = member
    if (service.isClient === true) return E.right(undefined)
    if (home === undefined)
      return refuse('NotPossibleHere', `${title} has a container. Only a client proxy can be invited.`)
    if (!isElsewhere) return E.right(undefined)
    const lost = ` If that host is lost: hsmlab forget ${title}`
    const how = 'To move it again, stop it, copy its data folder, and run hsmlab join without a token.'
    return refuse('AlreadyElsewhere', `${title} has moved to another host. ${how}${lost}`)
  }

  const noSuchService = (typedName: string, among: ReadonlyArray<Member>) =>
    refuse(
      'ServiceUnknown',
      `There is no service ${typedName}. There are: ${among.map(({ title }) => title).join(', ')}.`,
    )

  /** Transfers a service to another host. If this fails before the roster records the move, the service restarts here. */
  const handOver = async ({ client, address }: Caller, invitation: Invitation, service: Service): CallResult<void> => {
    const moves = service.isClient !== true
    const proxies = roster().proxies + (moves ? 0 : 1)
    const title = moves ? titleOf(service) : `${service.name}-${proxies}`
    const atMicros = Math.max(
      Math.floor(systemClock.wallMicros()),
      Math.floor(roster().settledMicros?.[title] ?? 0) + 1,
    )
    const secret = joinedSecret(roster(), title, atMicros)
    const fit = await client.call('takeCredentials', credentialsFor(deps, service, title, secret))
    if (E.isLeft(fit)) return fit
    await deps.ledger.remove(title)
    if (moves) await home?.stop(service)
    const sent = moves ? await sendFiles(instance.paths.root, service, client) : E.right(undefined)
    const synced = E.isLeft(sent) ? sent : await client.call('keep', {})
    const kept = E.isLeft(synced)
      ? synced
      : await changeRoster(deps, ({ joined, invitations, settledMicros }) => ({
          proxies,
          settledMicros: { ...settledMicros, [title]: atMicros },
          joined: [...joined, { title, secretHash: hashOf(secret), address }],
          invitations: invitations.map((each) => (each === invitation ? { ...each, isUsed: true } : each)),
        }))
    if (E.isLeft(kept)) {
      logger.log('warn', `a host could not join. ${kept.left.message}`, { service: title, address })
      if (moves) await home?.start(service)
      return kept
    }
    logger.log('info', 'a host has joined', { service: title, address })
    if (moves) await removeFiles(instance.paths.root, service)
    return kept
  }

  const admitInvited = async (caller: Caller): CallResult<void> => {
    const invitation = invitationOf(roster(), caller.hello.secret, systemClock.wallMicros())
    if (E.isLeft(invitation)) return invitation
    const member = memberNamed(members(), invitation.right.title)
    if (member === undefined) return noSuchService(invitation.right.title, members())
    const free = mayMove(member)
    return E.isLeft(free) ? free : handOver(caller, invitation.right, member.service)
  }

  const admit = async (caller: Caller): CallResult<void> => {
    const { hello } = caller
    if (hello.purpose !== 'join') return admitService(deps, caller)
    const invited = invitationOf(roster(), hello.secret, systemClock.wallMicros())
    if (E.isLeft(invited)) return invited
    const fit = fits(hello, version, systemClock.wallMicros())
    return E.isLeft(fit) ? fit : inTurn(() => admitInvited(caller))
  }

  const invite: Hosts['invite'] = async ({ service: name, forMillis }) => {
    const first = members().filter(({ service, title }) => titleOf(service) === title)
    const member = memberNamed(first, name)
    if (member === undefined) return noSuchService(name, first)
    const free = mayMove(member)
    if (E.isLeft(free)) return free
    const { title } = member
    const [secret, operator, untilMicros] = [drawSecret(), deps.operator(), systemClock.wallMicros() + forMillis * 1000]
    const invitation = { title, secretHash: hashOf(secret), untilMicros, isUsed: false }
    const kept = await changeRoster(deps, ({ invitations }) => ({
      invitations: [...invitations, invitation].slice(-INVITATIONS_MAX),
    }))
    const token = tokenText({ operator, secret })
    return E.isLeft(kept) ? kept : E.right({ token, title, untilMicros, isLocal: isLoopback(operator.host) })
  }

  const forget: Hosts['forget'] = async ({ service: name, discardData = false }) => {
    const member = memberNamed(members(), name)
    if (member === undefined) return noSuchService(name, members())
    const done = await forgetService(deps, member, discardData)
    return E.isLeft(done) ? done : E.right({ title: member.title, text: done.right })
  }

  return {
    admit: async (caller) => {
      try {
        return await admit(caller)
      } catch (cause) {
        logger.log('error', `a service could not be admitted: ${systemReason(cause)}`)
        return refuse('OperatorFailed', `The operator has failed: ${systemReason(cause)}.`)
      }
    },
    follow: (caller, drop) => pollWatermarks(deps, caller, drop),
    invite: (params) => inTurn(() => invite(params)),
    forget: (params) => inTurn(() => forget(params)),
    outdatedVolumes: async () => (home === undefined ? outdatedVolumes(instance.paths.root) : []),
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
