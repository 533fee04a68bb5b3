import * as E from 'fp-ts/lib/Either.js'
import { equalBytes } from '@hsmlab/base'
import type { KeyHandle } from '@hsmlab/domain'
import type { Mechanism, Rejection } from '@hsmlab/pkcs11'
import { LENIENT } from '@hsmlab/ports'
import {
  encodeCryptoRequest,
  encodeRandomRequest,
  encodeRevealKeyRequest,
  type KeyView,
  NO_MECHANISM,
  OPERATION,
  OPERATIONS,
} from '@hsmlab/protocol'
import { garbageFailure } from '../failure.ts'
import type { Application, ClientResult, ApplicationSettings } from '../api.ts'
import { APPLICATIONS_MAX } from '../limits.ts'
import type { ApplicationState, Cluster } from '../state.ts'
import { callCountOf } from './call-counts.ts'
import { abandonCalls, call } from './calls.ts'
import { changeKey } from './change-key.ts'
import { adoptKey, adoptUser, maskedKey, maskedUser } from './clone-clusters.ts'
import { countingCalls, countingMisses, missCounter, useBeginner } from './count-uses.ts'
import { createKey } from './create-key.ts'
import { destroyKey } from './destroy-key.ts'
import { notingSearches } from './note-searches.ts'
import { findKeys, findKeysIn } from './find-keys.ts'
import { checkKey } from './first-holder.ts'
import { generateKey, generateKeyPair } from './generate.ts'
import { forgetIdentity, login, logout } from './login.ts'
import { restoreSession } from './present-password.ts'
import { closeSession, createHsmSession } from './hsm-sessions.ts'
import { mtlsOf } from './mtls.ts'
import { quorumOf } from './quorum.ts'
import { recordingRequests, requestBeginner, storingReads } from './record-requests.ts'
import { endTag, namingSessionKey } from './session-keys.ts'
import { isSilent, awaitTasks } from './await-tasks.ts'
import { changeCertificate, createCertificate } from './store-certificate.ts'
import { wrapKey } from './wrap-key.ts'
import { activate, changePassword, createUser, deleteUser, hsmInfo, listUsers } from './users.ts'

const notAPause = <A>(application: ApplicationState, work: Promise<A>): Promise<A> =>
  application.cluster.env.throttle?.exclude(application, work) ?? work

const NOTHING: Uint8Array = new Uint8Array(0)
const DONE: E.Either<Rejection, void> = E.right(undefined)

const closeApplication = async (application: ApplicationState): Promise<void> => {
  const { cluster, hsmSessions } = application
  if (application.closed) return
  application.closed = true
  forgetIdentity(application)
  abandonCalls(application)
  const tasks = hsmSessions.map((hsmSession) => ({ hsmSession, ended: closeSession(application, hsmSession) }))
  await awaitTasks(cluster, tasks, isSilent)
  cluster.applications.delete(application)
}

/** Programs read a key's attributes one by one. An HSM answers each read, but a reply that equals the previous one is not decoded again. */
const latestReads = new WeakMap<ApplicationState, Readonly<{ body: Uint8Array; key: KeyView }>>()

const getKey = async (application: ApplicationState, handle: KeyHandle): ClientResult<KeyView> => {
  const { request, reply } = OPERATIONS.getKey
  const answer = await call(application, OPERATION.getKey, handle, request.encode({ handle }))
  if (E.isLeft(answer)) return answer
  const latest = latestReads.get(application)
  if (latest !== undefined && equalBytes(latest.body, answer.right)) return E.right(latest.key)
  const read = reply.decode(answer.right)
  if (read === undefined) return E.left(garbageFailure)
  latestReads.set(application, { body: new Uint8Array(answer.right), key: read.key })
  return E.right(read.key)
}

const cryptoCall = (
  application: ApplicationState,
  operation: number,
  handle: KeyHandle,
  mechanism: Mechanism,
  input: Uint8Array,
  signature = NOTHING,
): ClientResult<Uint8Array> =>
  call(application, operation, handle, encodeCryptoRequest({ handle, mechanism, input, signature }))

const verify = async (
  application: ApplicationState,
  handle: KeyHandle,
  mechanism: Mechanism,
  message: Uint8Array,
  signature: Uint8Array,
): ClientResult<void> => {
  const answer = await cryptoCall(application, OPERATION.verify, handle, mechanism, message, signature)
  return E.isLeft(answer) ? answer : DONE
}

const random = async (application: ApplicationState, count: number): ClientResult<Uint8Array> => {
  const answer = await call(application, OPERATION.random, 0, encodeRandomRequest(count))
  return E.isRight(answer) && answer.right.length !== count ? E.left(garbageFailure) : answer
}

/** True if the limit of applications is reached. A new application then starts out closed. */
const isFull = ({ applications, env }: Cluster): boolean => {
  if (applications.size < APPLICATIONS_MAX) return false
  env.logger.log('warn', 'too many applications', { limit: APPLICATIONS_MAX })
  return true
}

const newApplication = (
  cluster: Cluster,
  name: string,
  {
    keyAvailabilityCheck,
    isOwn = false,
    needs,
    strictness = LENIENT,
    warn = (text) => cluster.env.logger.log('warn', text),
  }: ApplicationSettings,
): ApplicationState => ({
  cluster,
  name,
  isOwn,
  needs,
  keyAvailabilityCheck,
  strictness,
  failsOver: !strictness.enforces('failover') && cluster.settings.retryMode !== 'off',
  warn,
  hsmSessions: cluster.links.map(createHsmSession),
  identity: undefined,
  loggingIn: false,
  loginNumber: 0,
  placements: new Map(),
  checkedKeys: new Set(),
  deletedKeys: new Map(),
  sessionKeys: new Map(),
  sessionKeyHost: undefined,
  approvedOn: undefined,
  lookUps: new Map(),
  turn: 0,
  turnedAt: 0,
  calls: callCountOf(cluster, name),
  closed: isFull(cluster),
})

/** Opens an application with a session on every HSM of the cluster, including HSMs that join later. */
export const openApplication = (cluster: Cluster, name: string, settings: ApplicationSettings): Application => {
  const application = newApplication(cluster, name, settings)
  if (!application.closed) cluster.applications.add(application)
  for (const hsmSession of application.hsmSessions) void restoreSession(application, hsmSession)
  const { program = { program: name } } = settings
  const on = <A>(handles: ReadonlyArray<number>, result: ClientResult<A>): ClientResult<A> =>
    result.then(E.mapLeft((failure) => namingSessionKey(application, handles, failure)))
  const opened: Application = {
    login: (role, username, password, signed) =>
      notAPause(application, login(application, role, username, password, signed)),
    logout: () => notAPause(application, logout(application)),
    endLoginWithConnection: () => {
      application.identity &&= { ...application.identity, endsWithConnection: true }
    },
    loggedIn: () => {
      const { identity } = application
      return identity && { username: identity.username, role: identity.loggedInAs }
    },
    close: () => closeApplication(application),

    generateKey: (template, options) => generateKey(application, template, options),
    generateKeyPair: (publicTemplate, privateTemplate, options) =>
      generateKeyPair(application, publicTemplate, privateTemplate, options),
    wrapKey: (wrappingKey, mechanism, key, room) =>
      on([wrappingKey, key], wrapKey(application, wrappingKey, mechanism, key, room)),
    unwrapKey: (handle, mechanism, value, template, options) =>
      on([handle], createKey(application, { by: 'unwrap', handle, mechanism, value }, template, options)),
    deriveKey: (handle, mechanism, template, options) =>
      on([handle], createKey(application, { by: 'derive', handle, mechanism, value: NOTHING }, template, options)),
    createKey: (template, value, options) =>
      createKey(application, { by: 'import', handle: 0, mechanism: NO_MECHANISM, value }, template, options),
    copyKey: (handle, template, options) =>
      on(
        [handle],
        createKey(application, { by: 'copy', handle, mechanism: NO_MECHANISM, value: NOTHING }, template, options),
      ),
    revealKey: (handle) => call(application, OPERATION.revealKey, handle, encodeRevealKeyRequest(handle)),
    createCertificate: (certificate) => createCertificate(application, certificate),
    changeCertificate: (handle, changes) => changeCertificate(application, handle, changes),
    findKeys: (filter) => findKeys(application, filter),
    findKeysIn: (filter, window) => notAPause(application, findKeysIn(application, filter, window)),
    checkKey: (handle) => checkKey(application, handle),
    getKey: (handle) => getKey(application, handle),
    destroyKey: (handle) => on([handle], destroyKey(application, handle)),
    changeKey: (handle, change) => on([handle], changeKey(application, handle, change)),
    endTag: (tag) => endTag(application, tag),
    maskedKey: (handle) => maskedKey(application, handle),
    adoptKey: (record) => adoptKey(application, record),

    sign: (handle, mechanism, message) => cryptoCall(application, OPERATION.sign, handle, mechanism, message),
    verify: (handle, mechanism, message, signature) => verify(application, handle, mechanism, message, signature),
    encrypt: (handle, mechanism, plaintext) => cryptoCall(application, OPERATION.encrypt, handle, mechanism, plaintext),
    decrypt: (handle, mechanism, ciphertext) =>
      cryptoCall(application, OPERATION.decrypt, handle, mechanism, ciphertext),
    random: (count) => random(application, count),
    beginUse: useBeginner(application, program),
    countMiss: missCounter(application, program),
    beginRequest: requestBeginner(application, program),

    activate: (password) => activate(application, password),
    hsmInfo: () => hsmInfo(application),
    listUsers: () => listUsers(application),
    createUser: (username, role, password) => createUser(application, username, role, password),
    deleteUser: (username, role) => deleteUser(application, username, role),
    maskedUser: (username, role) => maskedUser(application, username, role),
    adoptUser: (user, source) => adoptUser(application, user, source),
    changePassword: (username, role, password, change) => changePassword(application, username, role, password, change),
    quorum: quorumOf(application),
    mtls: mtlsOf(application),
  }
  if (cluster.env.uses === undefined || application.isOwn) return opened
  const storing = storingReads(notingSearches(opened, application, program), application, program)
  return countingMisses(settings.countsItself === true ? storing : recordingRequests(countingCalls(storing)))
}
