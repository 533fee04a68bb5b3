import * as E from 'fp-ts/lib/Either.js'
import type { ClusterClient, NeedsWatch } from '@hsmlab/client'
import { refuse, type Rejection } from '@hsmlab/pkcs11'
import type { ProgramIdentity } from '@hsmlab/ports'
import type { CallResult, Reply } from '../call-result.ts'
import { type ListedSlot, SDK_5_SLOT_BASE } from '../infos.ts'
import { NO_SESSION, NOT_INITIALIZED } from '../refusals.ts'
import type { ClusterFacts } from '../session/cluster-facts.ts'
import { firstObject } from '../session/first-object.ts'
import type { HandleSource } from '../session/handle-source.ts'
import { createObjectTable } from '../session/object-table.ts'
import type { Session, Token } from '../session/session.ts'
import type { CryptokiDependencies, CryptokiSettings } from '../settings.ts'

/** The state that all connections share. `programs` contains the initialized connections. */
export type SharedState = CryptokiDependencies &
  Readonly<{ facts: ClusterFacts; nextHandle: HandleSource; programs: Set<Connection> }>

/** The library state of one program. */
export type Connection = {
  readonly shared: SharedState
  readonly clients: ReadonlyArray<ClusterClient>
  /** The reason for a missing slot, for C_GetSlotInfo. */
  readonly whyNone: Pick<Rejection, 'message' | 'reasonCode'> | undefined
  readonly refusal: Rejection | undefined
  readonly needs: NeedsWatch | undefined
  readonly release: (() => void) | undefined
  /** The settings of the whole library. Each slot also has its own. */
  readonly settings: CryptokiSettings
  readonly ofClusters: ReadonlyArray<Partial<CryptokiSettings>>
  /** The name that the program has reported. */
  program: ProgramIdentity | undefined
  initialized: boolean
  /** The program knows the token's limits for PINs. */
  hasReadTokenInfo: boolean
  /** The program has been given SDK 5's slot numbers. */
  hasWideSlots: boolean
  /** The program has disconnected, but a delayed call may still run. */
  isClosed: boolean
  /** The seed of the program's object handles. */
  objectSeed: Uint8Array
  onLoss?: () => void
  readonly tokens: Map<number, Token>
  readonly sessions: Map<number, Session>
}

/** Slots are numbered from 1 in the order of the configuration, including unusable ones. */
export const slotClient = ({ clients }: Connection, slotId: number): ClusterClient | undefined => {
  const client = clients[slotId - 1]
  return client?.clusterId() === undefined ? undefined : client
}

export const listedSlot = ({ hasWideSlots }: Connection, slotId: number): ListedSlot =>
  hasWideSlots ? SDK_5_SLOT_BASE + BigInt(slotId) : slotId

/** Opens the program's application on a cluster, on first use. */
export const openToken = (connection: Connection, slotId: number, client: ClusterClient): Token => {
  const known = connection.tokens.get(slotId)
  if (known !== undefined) return known
  const { objectSeed, shared, program, needs } = connection
  const settings = { ...connection.settings, ...connection.ofClusters[slotId - 1] }
  const { keyAvailabilityCheck, strictness } = settings
  const token: Token = {
    slotId,
    client,
    needs,
    settings,
    application: client.openApplication('pkcs11', {
      keyAvailabilityCheck,
      strictness,
      program,
      needs,
      countsItself: true,
    }),
    objects: createObjectTable(firstObject(shared.engine, objectSeed, client.clusterId() ?? '')),
    sessions: new Map(),
    loginTurn: Promise.resolve(),
    hasLostLogin: false,
  }
  connection.tokens.set(slotId, token)
  return token
}

/** Calls `run` if the slot exists. */
export const onSlot = <A>(
  connection: Connection,
  slotId: number,
  run: (client: ClusterClient) => Reply<A>,
): Reply<A> => {
  if (!connection.initialized) return NOT_INITIALIZED
  const client = slotClient(connection, slotId)
  if (client !== undefined) return run(client)
  return connection.whyNone === undefined
    ? refuse('CKR_SLOT_ID_INVALID', `There is no slot ${slotId}.`, 'Take one from C_GetSlotList.')
    : E.left({ _tag: 'CKR_SLOT_ID_INVALID', hsmReturn: 0, ...connection.whyNone })
}

/** Runs the session's queued calls, until one of them is asynchronous. */
const release = (session: Session): void => {
  session.running = false
  while (!session.running) {
    const next = session.waiting.shift()
    if (next === undefined) return
    next()
  }
}

type Settle<A> = Readonly<{ resolve: (answer: CallResult<A>) => void; reject: (cause: unknown) => void }>

/** Blocks the session until `reply` settles. The caller gets the result before the next call starts, so responses are sent in order. */
const follow = <A>(session: Session, reply: Promise<CallResult<A>>, { resolve, reject }: Settle<A>): void => {
  session.running = true
  reply.then(
    (answer) => {
      resolve(answer)
      return release(session)
    },
    (cause: unknown) => {
      reject(cause)
      return release(session)
    },
  )
}

/** Runs a call in a session, after its earlier calls. */
export const inSession = <A>(connection: Connection, handle: number, run: (session: Session) => Reply<A>): Reply<A> => {
  if (!connection.initialized) return NOT_INITIALIZED
  const session = connection.sessions.get(handle)
  if (session === undefined) return NO_SESSION
  if (session.running) {
    return new Promise((resolve, reject) => {
      session.waiting.push(() => {
        const reply = connection.sessions.has(handle) ? run(session) : NO_SESSION
        if (reply instanceof Promise) follow(session, reply, { resolve, reject })
        else resolve(reply)
      })
    })
  }
  const reply = run(session)
  if (!(reply instanceof Promise)) return reply
  return new Promise((resolve, reject) => follow(session, reply, { resolve, reject }))
}
