import type { NatsAccess } from '@hsmlab/operator-api'
import type { Logger } from '@hsmlab/ports'
import * as E from 'fp-ts/lib/Either.js'
import { Empty, headers, type NatsConnection, PermissionViolationError } from '@nats-io/transport-node'
import { delay, openConnection } from './connection.ts'
import { findLimit } from './limits.ts'
import { checkServer } from './nats-bus.ts'
import { CONNECT_WITHIN_MILLIS, inboxOf } from './options.ts'
import { type BusRights, natsPermissions } from './permissions.ts'
import { retryAfterStall } from './retry-after-stall.ts'
import type { NatsStartFailure } from './start-failure.ts'

type CheckResult = E.Either<NatsStartFailure, void>
type DeniedSubjects = Readonly<{ publish: ReadonlyArray<string>; subscribe: ReadonlyArray<string> }>

/** Replaces the wildcards in a subject. No HSM, proxy or consumer has this name. */
const PROBE = 'permission-probe'

const silent: Logger = { log: () => undefined, with: () => silent }

const probesOf = (subjects: ReadonlyArray<string>): ReadonlySet<string> =>
  new Set(subjects.map((subject) => subject.replaceAll(/[*>]/g, PROBE)))

/**
 * A server reveals a user's permissions only by refusing, so each subject is tried once. The messages are empty and name a nonexistent
 * stream, so nothing is stored or changed. Deleting the feed is not tried.
 */
const deniedSubjects = async (nats: NatsConnection, rights: ReadonlyArray<BusRights>): Promise<DeniedSubjects> => {
  const needed = rights.map((each) => natsPermissions(each))
  const denied = { publish: new Set<string>(), subscribe: new Set<string>() }
  const inbox = `${inboxOf(rights[0]?.name ?? '')}.${PROBE}`
  const watch = async (): Promise<void> => {
    for await (const status of nats.status()) {
      const what = status.type === 'error' ? status.error : undefined
      if (!(what instanceof PermissionViolationError)) continue
      denied[what.operation === 'publish' ? 'publish' : 'subscribe'].add(
        what.subject.startsWith(`${inbox}.`) ? '_INBOX.>' : what.subject.replaceAll(PROBE, '*'),
      )
    }
  }
  void watch()
  const noStream = headers()
  noStream.set('Nats-Expected-Stream', PROBE)
  // `allow_responses` allows one reply to each reply subject.
  const send = (subject: string): void =>
    nats.publish(subject, Empty, { reply: `${inbox}.${subject}`, headers: noStream })
  const sent = probesOf(needed.flatMap(({ publish }) => publish))
  for (const subject of sent) if (!subject.includes('.STREAM.DELETE.')) send(subject)
  // The services take turns, because max_subscriptions applies to each connection.
  for (const { subscribe } of needed) {
    const subjects = [...probesOf(subscribe)]
    const subscriptions = subjects.map((subject) =>
      nats.subscribe(subject, {
        callback: (error, asked) => void (error === null && asked.reply?.startsWith(inbox) === true && asked.respond()),
      }),
    )
    subjects.filter((subject) => sent.has(subject)).forEach(send)
    await nats.flush()
    for (const subscription of subscriptions) subscription.unsubscribe()
  }
  // This flush delivers the refusals of our last replies.
  await nats.flush()
  await new Promise(setImmediate)
  return { publish: [...denied.publish], subscribe: [...denied.subscribe] }
}

const checkOne = async (access: NatsAccess, server: string, rights: ReadonlyArray<BusRights>): Promise<CheckResult> => {
  const opened = await openConnection({
    ...access,
    servers: [server],
    name: 'hsmlab check',
    logger: silent,
    connectWithinMillis: 0,
  })
  if (E.isLeft(opened)) return opened
  let limited: CheckResult | undefined
  const watchLimits = async (): Promise<void> => {
    for await (const status of opened.right.nats.status()) {
      const refusal = status.type === 'error' ? findLimit(status.error) : undefined
      if (refusal && refusal.limit !== 'permissions') limited = E.left({ _tag: 'NatsLimitReached', server, refusal })
    }
  }
  void watchLimits()
  try {
    // The max_payload of an account arrives in a second greeting.
    await opened.right.nats.flush()
    const checked = checkServer(opened.right)
    if (E.isLeft(checked)) return checked
    const denied = await deniedSubjects(opened.right.nats, rights)
    if (limited !== undefined) return limited
    const isAllowed = denied.publish.length + denied.subscribe.length === 0
    return isAllowed ? checked : E.left({ _tag: 'NatsDenies', server, ...denied })
  } catch (cause) {
    return limited ?? E.left({ _tag: 'NatsUnreachable', servers: [server], cause })
  } finally {
    await opened.right.nats.close()
  }
}

const RETRY_MILLIS = 250

/**
 * Checks TLS, credentials and the permissions for `rights` at each server, before services start. Fails with the first refusal, or if no
 * server has responded within ten seconds. A server may be down as long as another server responds.
 */
export const checkNats = async (access: NatsAccess, rights: ReadonlyArray<BusRights>): Promise<CheckResult> => {
  const { servers } = access
  const deadline = performance.now() + CONNECT_WITHIN_MILLIS
  for (;;) {
    const results = await Promise.all(servers.map((server) => retryAfterStall(() => checkOne(access, server, rights))))
    const failures = results.filter(E.isLeft).map(({ left }) => left)
    const refusal = failures.find(({ _tag }) => _tag !== 'NatsUnreachable')
    if (refusal !== undefined) return E.left(refusal)
    const [first] = failures
    if (first?._tag !== 'NatsUnreachable' || failures.length < servers.length) return E.right(undefined)
    if (performance.now() > deadline) return E.left({ ...first, servers })
    await delay(RETRY_MILLIS)
  }
}
