import * as E from 'fp-ts/lib/Either.js'
import { checkNats, describeStartFailure as describeBusFailure } from '@hsmlab/adapter-nats'
import { systemClock } from '@hsmlab/adapter-node'
import { systemReason } from '@hsmlab/adapter-node/local'
import { type CallResult, LogsKept, type NatsAccess, type ServiceCredentials } from '@hsmlab/operator-api'
import type { Logger } from '@hsmlab/ports'
import { rightsOf } from '../bus-rights.ts'
import { serviceTitled } from '../hosts/members.ts'
import { refuse } from '../hosts/refusals.ts'
import { type FileReceiver, fileReceiver } from '../hosts/service-files.ts'
import type { Token } from '../hosts/token.ts'
import { readCredentials, writeCredentials } from '../link/credentials.ts'
import { greetOperator } from '../link/greet-operator.ts'
import { readLogsToMake, writeLogsToMake } from '../link/logs-to-make.ts'
import { clearRefusal, isRefusal, storedRefusal, storeRefusal } from '../link/refusal.ts'
import { hashOf } from '../link/roster.ts'
import { openBus } from '../runtime/start-service.ts'
import type { Service } from '../services/service.ts'
import { readFolderReport } from '../watermarks/folder-watermarks.ts'
import { isFree, type JoinedFolder, writeJoined } from './joined-folder.ts'

type OwnNats = Omit<NatsAccess, 'servers'>

/** The host that joins. */
export type JoiningHost = Readonly<{
  root: string
  version: string
  logger: Logger
  /** This host's certificates and user for NATS. The operator's settings are the defaults. */
  nats: OwnNats
  /** Receives the number of bytes of the service's files transferred so far. */
  progress?: ((bytes: number) => void) | undefined
}>

const USER = ['nkeySeed', 'creds', 'user', 'password', 'token'] as const

/** This host's NATS user replaces the operator's, whose secret is then not stored here. */
const withOwnNats = (credentials: ServiceCredentials, own: OwnNats): ServiceCredentials => {
  const hasUser = USER.some((name) => own[name] !== undefined)
  const given = Object.entries(credentials.nats).filter(([name]) => !hasUser || !USER.some((each) => each === name))
  const { servers } = credentials.nats
  return { ...credentials, nats: { ...Object.fromEntries(given), ...own, servers } }
}

const writing = async ({ root }: JoiningHost, work: () => Promise<unknown>): CallResult<object> => {
  try {
    await work()
    return E.right({})
  } catch (cause) {
    return refuse('FolderUnavailable', `The data folder ${root} cannot be written: ${systemReason(cause)}.`)
  }
}

/** Checks the service's NATS permissions before any file is moved. */
const whyNoNats = async (service: Service, nats: NatsAccess, logger: Logger): Promise<string | undefined> => {
  const checked = await checkNats(nats, [rightsOf(service)])
  const bus = E.isLeft(checked) ? checked : await openBus(service, nats, [], logger)
  if (E.isLeft(bus)) return describeBusFailure(bus.left)
  await bus.right.close()
  return undefined
}

const facts = ({ version }: JoiningHost) => ({ version, nowMicros: systemClock.wallMicros() })

/** Redeems a token: stores the credentials, and the files of the service that moves here. */
export const redeem = async (host: JoiningHost, { operator, secret }: Token): CallResult<JoinedFolder> => {
  const { root, logger } = host
  let folder: JoinedFolder | undefined
  let files: FileReceiver | undefined

  const takeCredentials = async (given: ServiceCredentials): CallResult<object> => {
    const credentials = withOwnNats(given, host.nats)
    const service = serviceTitled(credentials.title)
    if (service === undefined) return refuse('ServiceUnknown', `This hsmlab has no service ${credentials.title}.`)
    const free = await isFree(root, service)
    if (E.isLeft(free)) return free
    const unusable = await whyNoNats(service, credentials.nats, logger)
    if (unusable !== undefined) return refuse('NatsUnusable', `${unusable} The token is not used up.`)
    const draft = { title: credentials.title, invitation: hashOf(secret), isConfirmed: false, service }
    folder = draft
    files = fileReceiver(root, service)
    return writing(host, async () => {
      await writeJoined(root, draft)
      await writeCredentials(root, service, credentials)
      await writeLogsToMake(root, service, service.isClient === true ? (service.logFolders ?? []) : [])
    })
  }

  const greeted = await greetOperator({
    operator,
    hello: { purpose: 'join', title: '', secret, ...facts(host) },
    takes: {
      takeCredentials,
      takeFile: (piece) =>
        writing(host, async () => {
          const size = await files?.take(piece)
          host.progress?.(size ?? 0)
        }),
      keep: () => writing(host, async () => files?.sync()),
    },
  })
  if (E.isLeft(greeted)) return greeted
  greeted.right.close()
  return folder === undefined ? refuse('OperatorFailed', 'The operator has sent no credentials.') : E.right(folder)
}

const logsOf = ({ keys }: ServiceCredentials): ReadonlyArray<string> => (LogsKept.is(keys) ? keys.logs : [])

/** `ownAddress`: this host's source address towards the operator, if the operator responded. */
export type RenewedCredentials = Readonly<{ credentials: ServiceCredentials; ownAddress: string | undefined }>

/**
 * Has the operator check the folder before a start, and fetches the current credentials. A service that has moved here starts without
 * the operator too, unless it was refused before. `isRestore`: the operator accepts an outdated folder, and records the loss.
 */
export const renew = async (
  host: JoiningHost,
  folder: JoinedFolder,
  isRestore = false,
): CallResult<RenewedCredentials> => {
  const { root } = host
  const { service } = folder
  const kept = await readCredentials(root, service)
  if (E.isLeft(kept)) return refuse('JoinedFolderDamaged', `${kept.left}.`)
  const { operator, title, secret } = kept.right
  let credentials = kept.right
  const takeCredentials = async (given: ServiceCredentials): CallResult<object> => {
    // An operator that is starting does not know the endpoint yet.
    const { shell } = kept.right
    credentials = withOwnNats({ ...given, ...(given.shell === undefined && shell && { shell }) }, host.nats)
    return E.right({})
  }
  const report = folder.isConfirmed && { folder: await readFolderReport(root, [service]), isRestore }
  const hello = { purpose: 'start', title, secret, ...facts(host), ...report } as const
  const greeted = await greetOperator({ operator, hello, takes: { takeCredentials } })
  if (E.isLeft(greeted)) {
    if (isRefusal(greeted.left)) await storeRefusal(root, greeted.left)
    if (!folder.isConfirmed || isRefusal(greeted.left)) return greeted
    const { code, message } = greeted.left
    if (isRestore) return refuse(code, `${message} A restore needs the operator, which records the loss.`)
    const before = await storedRefusal(root)
    if (before !== undefined) {
      return refuse(before.code, `${message} It has refused this folder before: ${before.message}`)
    }
    credentials = withOwnNats(kept.right, host.nats)
  } else greeted.right.close()
  const ownAddress = E.isRight(greeted) ? greeted.right.ownAddress : undefined
  const written = await writing(host, async () => {
    if (E.isRight(greeted)) await clearRefusal(root)
    // A later version of hsmlab may have given the service another log.
    const added = logsOf(credentials).filter((log) => !logsOf(kept.right).includes(log))
    if (added.length > 0) await writeLogsToMake(root, service, [...(await readLogsToMake(root, service)), ...added])
    if (JSON.stringify(credentials) !== JSON.stringify(kept.right)) await writeCredentials(root, service, credentials)
    const isMoved = ownAddress !== undefined && ownAddress !== folder.ownAddress
    if (!folder.isConfirmed || isMoved)
      await writeJoined(root, { ...folder, isConfirmed: true, ...(isMoved && { ownAddress }) })
  })
  if (E.isLeft(written)) return written
  return E.right({ credentials, ownAddress })
}
