import * as E from 'fp-ts/lib/Either.js'
import { type Base64, fromBase64 } from '@hsmlab/base'
import {
  CLIENT_METHODS,
  type ClientMethods,
  type LocalConnection,
  type LocalHandlers,
  type LocalPeer,
  serveLocal,
} from '@hsmlab/operator-api'
import { CKR, type CkrName, refuse, rejection } from '@hsmlab/pkcs11'
import { type CallWatch, ruleNote, type Strictness } from '@hsmlab/ports'
import type { CallTracker, CallWatchers } from '../calls/call-notes.ts'
import { CLI_CALL } from '../calls/record-of.ts'
import type { Application, ClientResult } from '../api.ts'
import type { ThrottleFault } from '../throttle-fault.ts'
import { type Applications, applicationsOf, applicationCaller, type ClientSocket, nothing } from './client-socket.ts'
import { cryptoHandlers } from './crypto-handlers.ts'
import { keyHandlers } from './key-handlers.ts'
import { mtlsHandlers } from './mtls-handlers.ts'
import { quorumHandlers } from './quorum-handlers.ts'
import { replicateHandlers } from './replicate-handlers.ts'
import { CLI_PROGRAM, type HandlerResult, watchCliRequest } from './watch-cli-request.ts'

type Handlers = Omit<LocalHandlers<ClientMethods>, 'announce'>
/** `watch` injects faults into calls and records them. */
type Watchers = CallWatchers & Readonly<{ watch?: CallWatch | undefined; throttle?: ThrottleFault }>

/** Passes the password's bytes to `use` and wipes them afterwards. */
const withPassword = async <A>(password: Base64, use: (bytes: Uint8Array) => ClientResult<A>): ClientResult<A> => {
  const bytes = fromBase64(password)
  try {
    return await use(bytes)
  } finally {
    bytes.fill(0)
  }
}

/** An admin cannot change the password of another user who is logged in ("Change a user's password with CloudHSM CLI"). */
const checkLoggedOut = async (
  application: Application,
  strictness: Strictness,
  username: string,
): ClientResult<unknown> => {
  const caller = application.loggedIn()
  if (!strictness.isChecked() || caller?.role !== 'admin' || caller.username === username) return E.right(undefined)
  const users = await application.listUsers()
  if (E.isLeft(users)) return strictness.enforces('logged-in-password') ? users : E.right(undefined)
  const isLoggedIn = users.right.some((user) => user.username === username && user.isLoggedIn === true)
  return isLoggedIn && strictness.refuses('logged-in-password')
    ? refuse(
        'CKR_FUNCTION_FAILED',
        'The password of a user who is logged in cannot be changed.',
        `Stop the user's programs first. ${ruleNote('logged-in-password')}`,
      )
    : users
}

const handlersOf = (applications: Applications): Handlers => {
  const ask = applicationCaller(applications)
  return {
    configure: async ({ settings, path }) => {
      applications.configure(settings, path)
      return E.right({})
    },
    relax: async () => {
      applications.relax()
      return E.right({})
    },
    leniency: async ({ name }) => E.right({ isRefused: applications.strictness().refuses(name) }),
    clusters: async ({ setsToken = false }) => {
      const clusters = await applications.clusters()
      // A missing cluster is not an error, because health checks and the first start poll this call until a cluster exists.
      if (E.isLeft(clusters)) return clusters.left.code === 'NoCluster' ? E.right({ clusterIds: [] }) : clusters
      const { enforces, refuses } = applications.strictness()
      const isRefused = setsToken ? refuses('token-attribute') : enforces('token-attribute')
      return E.right({
        clusterIds: clusters.right.map(({ clusterId }) => clusterId),
        ...(isRefused && { strict: true }),
      })
    },
    hsmInfo: async ({ clusterId }) => {
      const hsms = await ask(clusterId, (application) => application.hsmInfo())
      return E.isLeft(hsms) ? hsms : E.right({ hsms: hsms.right })
    },
    activate: async ({ clusterId, password }) =>
      nothing(await ask(clusterId, (application) => withPassword(password, application.activate))),
    login: ({ clusterId, username, role, password, signed }) =>
      // `login` keeps and wipes the password itself.
      ask(clusterId, (application) => application.login(role, username, fromBase64(password), signed)),
    logout: async ({ clusterId }) => nothing(await ask(clusterId, (application) => application.logout())),
    listUsers: async ({ clusterId }) => {
      const users = await ask(clusterId, (application) => application.listUsers())
      return E.isLeft(users) ? users : E.right({ users: users.right })
    },
    createUser: async ({ clusterId, username, role, password }) =>
      nothing(
        await ask(clusterId, ({ createUser }) => withPassword(password, (bytes) => createUser(username, role, bytes))),
      ),
    changePassword: async ({ clusterId, username, role, password, change }) =>
      nothing(
        await ask(clusterId, async (application) => {
          const checked = await checkLoggedOut(application, applications.strictness(), username)
          if (E.isRight(checked))
            return withPassword(password, (bytes) => application.changePassword(username, role, bytes, change))
          application.beginRequest({ operation: 'change a password', subject: `of ${username}` })(checked.left)
          return checked
        }),
      ),
    deleteUser: async ({ clusterId, username, role }) =>
      nothing(await ask(clusterId, (application) => application.deleteUser(username, role))),
    ...keyHandlers(applications),
    ...cryptoHandlers(applications),
    ...replicateHandlers(applications),
    ...quorumHandlers(applications),
    ...mtlsHandlers(applications),
  }
}

type AnyHandler = (params: never, events: never) => Promise<HandlerResult>

const isCkr = (code: string): code is CkrName => code in CKR

/** Counts the request, and records it if it is refused. `run` fills `faults`. */
const noted = async (
  callTracker: CallTracker,
  programWatch: Watchers['programWatch'],
  method: string,
  { handle }: Readonly<{ handle?: number }>,
  faults: ReadonlyArray<string>,
  run: () => Promise<HandlerResult>,
): Promise<HandlerResult> => {
  const notes = { name: CLI_CALL + method, faults, startedAt: callTracker.now(), isSampled: false, hasWaited: true }
  const answer = await run()
  if (E.isRight(answer)) {
    programWatch?.succeeded()
    return answer
  }
  const error = programWatch?.withOwnFix(answer.left) ?? answer.left
  const { code, message, cure, reasonCode, component, login, hsmReturn = 0 } = error
  const refused = programWatch?.failed({ call: method, code, reasonCode, key: handle })
  if (isCkr(code))
    callTracker.end(
      { ...notes, refused },
      { ...rejection(code, message, cure), hsmReturn, ...(component && { component }), ...(login && { login }) },
    )
  else
    callTracker.latest.add({
      client: 'cloudhsm-cli',
      call: method,
      code,
      cause: message,
      cure,
      component,
      faults,
      ...refused,
    })
  return E.left(error)
}

/** Reports each request to the tracer and the call tracker, and after `announce` also to the watch. */
const watched = (
  applications: Applications,
  { tracer, callTracker, watch, programWatch }: Watchers,
  onSingleCommand: (uptimeMillis: number) => void,
): LocalHandlers<ClientMethods> => {
  let isAnnounced = false
  const announce: LocalHandlers<ClientMethods>['announce'] = async ({ uptimeMillis }) => {
    if (!isAnnounced && uptimeMillis !== undefined) onSingleCommand(uptimeMillis)
    isAnnounced = true
    programWatch?.identify(CLI_PROGRAM, 'cli')
    return E.right({})
  }
  const all = Object.entries<AnyHandler>(handlersOf(applications)).map(([method, handler]): [string, AnyHandler] => [
    method,
    (params, events) => {
      const [name, faults] = [CLI_CALL + method, [] as string[]]
      const handle = (): Promise<HandlerResult> => handler(params, events)
      const run = (): Promise<HandlerResult> =>
        isAnnounced && watch?.isOn() === true
          ? watchCliRequest(watch, applications, { method, params, faults }, handle, programWatch)
          : handle()
      const traced = (): Promise<HandlerResult> =>
        tracer?.run({ name }, run, (answer) => (E.isLeft(answer) ? answer.left.code : undefined)) ?? run()
      return callTracker === undefined ? traced() : noted(callTracker, programWatch, method, params, faults, traced)
    },
  ])
  return { ...(Object.fromEntries(all) as unknown as Handlers), announce }
}

/**
 * Serves one `cloudhsm-cli`. Each connection to `client.sock` is an application, and disconnecting is CN_APP_FINALIZE. Failures have the
 * `CKR_` name as their code. The codes `NoCluster`, `ClusterIdRequired` and `ClusterUnknown` mean that no cluster could be chosen.
 */
export const serveApplication = (
  socket: ClientSocket,
  connection: LocalConnection,
  watchers: Watchers = {},
): LocalPeer => {
  let warnings: ReadonlyArray<string> = []
  const warn = (text: string): void => {
    warnings = [...warnings, text]
  }
  const takeWarnings = (): ReadonlyArray<string> => {
    const taken = warnings
    warnings = []
    return taken
  }
  const applications = applicationsOf(socket, 'cloudhsm-cli', warn, watchers.programWatch)
  let endProcess: (() => void) | undefined
  const handlers = watched(applications, watchers, (uptimeMillis) => {
    endProcess = watchers.throttle?.excludeProcess(uptimeMillis)
  })
  const ended = (): void => {
    watchers.programWatch?.disconnected()
    void applications.close().finally(endProcess)
  }
  return serveLocal(CLIENT_METHODS, { handlers, ended, takeWarnings }, connection)
}
