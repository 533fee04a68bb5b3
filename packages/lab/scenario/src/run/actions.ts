import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { AsyncResult } from '@hsmlab/operator-api'
import { CKA, CKK, CKO } from '@hsmlab/pkcs11'
import type { Commands } from '../command/commands.ts'
import { TIMEOUT_MILLIS } from '../file/own-programs.ts'
import { AGREEMENT_MILLIS_MAX } from '../file/scenario.ts'
import type { Action, KeyType, LoadStep } from '../file/steps.ts'
import { startsCommand } from '../file/uses.ts'
import { codeOfError, connection, logInAgain } from '../load/connection.ts'
import { isThrottled, isTransient, withRetries } from '../load/retry.ts'
import { INTERRUPTED, OK, type Result } from '../load/samples.ts'
import type { LoadTarget } from '../load/target.ts'
import { type Thread, threadLabels, type Work, workIn } from '../load/work.ts'
import type { RunningInstance } from '../ports/instance.ts'
import type { Program, Template } from '../program/index.ts'
import { untilAgreed } from './agreement.ts'
import type { ClusterPlaces } from './cluster-places.ts'
import { meetsExpectation, NOT_CHECKED } from './expectation.ts'
import { kmsActions } from './kms-actions.ts'
import { userActions } from './user-actions.ts'

export type Actor = Readonly<{
  instance: RunningInstance
  places: ClusterPlaces
  target: LoadTarget
  commands: Commands
  labelOf: (key: string) => string
  /** KMS keys are those of `alias/hsmlab` and its key store. */
  usesAlias?: boolean
  /** Missing if the actions only prepare a state, without a load. */
  onLoad?: (step: LoadStep) => Promise<string> | undefined
  signal: AbortSignal
}>

const labelled = (label: string, template: Template): Template => ({ CKA_LABEL: utf8Bytes(label), ...template })

const generate = (
  program: Program,
  session: number,
  type: Exclude<KeyType, 'kms'>,
  label: string,
): Promise<unknown> => {
  const template = labelled(label, { CKA_TOKEN: true })
  switch (type) {
    case 'aes':
      return program.generateAes(session, { ...template, CKA_ENCRYPT: true })
    case 'ec':
      return program.generateEc(session, template)
    case 'rsa':
      return program.generateRsa(session, template)
  }
}

const codeOfResult = async (answer: AsyncResult<unknown>): Promise<string> => {
  const result = await answer
  return E.isLeft(result) ? result.left.message : OK
}

/** Signs with a key pair and encrypts with a secret key. `undefined`: the key does not exist. */
const useOf = async (thread: Thread, target: LoadTarget): Promise<Work | undefined> => {
  const label = { CKA_LABEL: utf8Bytes(thread.key ?? '') }
  const { program, session } = thread
  const pairs = await program.find(session, { ...label, CKA_CLASS: CKO.CKO_PRIVATE_KEY })
  const [key] = pairs
  if (key === undefined) {
    const secrets = await program.find(session, { ...label, CKA_ENCRYPT: true })
    return secrets.length === 0 ? undefined : workIn('encrypt-aes-gcm', thread, target)
  }
  const { attributes } = await program.done('C_GetAttributeValue', session, key, [{ type: CKA.CKA_KEY_TYPE, room: 8 }])
  return workIn(attributes[0]?.value === CKK.CKK_RSA ? 'sign-rsa' : 'sign-p256', thread, target)
}

/** The name of the environment variable that gives commands a key's label, or a KMS key's ARN. */
const keyVariable = (key: string): string => `HSMLAB_KEY_${key.toUpperCase().replaceAll('-', '_')}`

/** These actions change nothing, or check first whether an earlier attempt has taken effect. */
const REPEATABLE: ReadonlySet<Action['do']> = new Set([
  'create-key',
  'delete-key',
  'sign',
  'decrypt',
  'create-user',
  'delete-user',
  'set-password',
  'log-in',
  'check-rows',
] as const)

/** The user's commands are never repeated, and the other actions only after a refusal that had no effect. */
const mayRepeat = (action: Action, code: string): boolean => {
  if (startsCommand(action) || meetsExpectation(action, code)) return false
  return REPEATABLE.has(action.do) ? isTransient(code) : isThrottled(code)
}

export type Actions = Readonly<{
  /** Performs an action, and repeats it after a transient error that the step does not expect. */
  perform: (action: Action) => Promise<Result>
  /** Like `perform`, and resolves to CKR_OK or the reason of the failure. */
  run: (action: Action) => Promise<string>
  /** The label that a key of the scenario has in the HSMs. */
  labelOf: (key: string) => string
  close: () => void
}>

export const actions = (actor: Actor): Actions => {
  const { instance, places, target, commands, signal } = actor
  /** A repeated creation takes a new label, because the first key may be on a lost HSM, and return with it. */
  const newLabels = new Map<string, string>()
  const labelOf = (key: string): string => newLabels.get(key) ?? actor.labelOf(key)
  const own = connection(target)
  const users = userActions(target)
  const kms = kmsActions(target, users, actor.usesAlias === true)
  const nameOf = (key: string): string => kms.key(key)?.arn ?? labelOf(key)
  let [runs, repeats] = [0, 0]

  /** A repeat logs in again, because a search without a login would just find nothing. */
  const openSession = async (isRepeat: boolean): Promise<Thread> => {
    const program = await own.program()
    const session = await program.openSession()
    if (isRepeat) await logInAgain(program, session, target)
    return { program, session, labels: threadLabels('step'), key: undefined }
  }

  /** Opens a session for one action. That of a repeat stays open, because a new login would end with it. */
  const withSession = async (isRepeat: boolean, use: (thread: Thread) => Promise<string>): Promise<string> => {
    const thread = await openSession(isRepeat)
    try {
      return await use(thread)
    } finally {
      // A fault may have closed the session already.
      if (!isRepeat) void (await thread.program.call('C_CloseSession', thread.session))
    }
  }

  const createKey = (key: string, type: KeyType, isRepeat: boolean): Promise<string> => {
    if (type === 'kms') return kms.createKey(key, isRepeat)
    return withSession(isRepeat, async ({ program, session }) => {
      if (isRepeat && target.ledger.facts().keys.get(labelOf(key)) === 'unsure') {
        const found = await program.find(session, labelled(labelOf(key), {}))
        if (found.length >= (type === 'aes' ? 1 : 2)) return OK
        newLabels.set(key, `${actor.labelOf(key)}.${(repeats += 1)}`)
      }
      const label = labelOf(key)
      target.ledger.keyUnsure(label)
      await generate(program, session, type, label)
      target.ledger.keyMade(label, type !== 'aes')
      return OK
    })
  }

  /** The key's session stays open until the run ends. A key of an earlier attempt ends with its session. */
  const createSessionKey = async (key: string, isRepeat: boolean): Promise<string> => {
    const { program, session } = await openSession(isRepeat)
    try {
      await program.generateAes(session, labelled(labelOf(key), { CKA_TOKEN: false, CKA_ENCRYPT: true }))
      return OK
    } catch (error) {
      void (await program.call('C_CloseSession', session))
      throw error
    }
  }

  /** The labels of the keys whose deletion was sent, but not acknowledged. */
  const deleting = new Set<string>()

  const deleteKey = (key: string, isRepeat: boolean): Promise<string> => {
    const kmsKey = kms.key(key)
    if (kmsKey !== undefined) return kms.deleteBackingKey(kmsKey, isRepeat)
    const label = labelOf(key)
    if (!isRepeat) deleting.delete(label)
    return withSession(isRepeat, async ({ program, session }) => {
      const found = await program.find(session, labelled(label, {}))
      if (found.length === 0) return deleting.has(label) ? OK : 'CKR_KEY_HANDLE_INVALID'
      deleting.add(label)
      target.ledger.keyUnsure(label)
      // Both keys of a pair have the label.
      for (const handle of found) await program.done('C_DestroyObject', session, handle)
      // After a repeat, the deletion of one half may be unacknowledged.
      if (!isRepeat) target.ledger.keyDeleted(label)
      return OK
    })
  }

  const sign = (key: string, isRepeat: boolean): Promise<string> =>
    withSession(isRepeat, async (thread) => {
      const work = await useOf({ ...thread, key: labelOf(key) }, target)
      return work === undefined ? 'CKR_KEY_HANDLE_INVALID' : work(false)
    })

  const decrypt = async (key: string): Promise<string> => {
    const kmsKey = kms.key(key)
    return kmsKey === undefined ? 'CKR_KEY_HANDLE_INVALID' : target.keyStore.decrypt(kmsKey)
  }

  const deleteHsm = async (place: string): Promise<string> => {
    const hsmId = await places.hsm(place)
    return E.isLeft(hsmId) ? hsmId.left.message : codeOfResult(instance.deleteHsm(hsmId.right))
  }

  const deleteCluster = async (): Promise<string> => {
    const code = await codeOfResult(instance.deleteCluster())
    if (code === OK) target.ledger.clusterDeleted()
    return code
  }

  const restoreCluster = async (before: string): Promise<string> => {
    const code = await codeOfResult(instance.restoreCluster(kms.createdAt(before) ?? new Date()))
    if (code !== OK) return code
    target.ledger.clusterDeleted()
    own.close()
    users.close()
    const status = await instance.status()
    if (E.isRight(status)) places.number(status.right)
    return OK
  }

  const attempt = async (action: Action, isRepeat: boolean): Promise<string> => {
    switch (action.do) {
      case 'create-key': {
        const created =
          action.session === true
            ? createSessionKey(action.key, isRepeat)
            : createKey(action.key, action.type ?? 'aes', isRepeat)
        const code = await created.catch(codeOfError)
        commands.set(keyVariable(action.key), nameOf(action.key))
        return code
      }
      case 'run': {
        const { code, why } = await commands.run(`run ${(runs += 1)}`, action.command, action.timeout ?? TIMEOUT_MILLIS)
        return why === undefined ? code : `${code}: ${why}`
      }
      case 'explore': {
        const found = await instance.explore?.(action, commands.added(), signal)
        if (found === undefined) return 'this step needs an instance of its own, without NATS'
        if (signal.aborted) return INTERRUPTED
        if (E.isLeft(found)) return found.left.message
        const { isFinding, isReached, text } = found.right
        if (isFinding) return text
        return isReached ? OK : `${NOT_CHECKED}: ${text}`
      }
      case 'pause-load':
      case 'resume-load':
      case 'restart':
        return actor.onLoad?.(action.do) ?? OK
      case 'delete-key':
        return deleteKey(action.key, isRepeat).catch(codeOfError)
      case 'sign':
        return sign(action.key, isRepeat).catch(codeOfError)
      case 'decrypt':
        return decrypt(action.key)
      case 'create-user':
        return users.byAdmin((tool) => tool.createUser(action.user, action.role ?? 'crypto-user', isRepeat))
      case 'delete-user':
        return users.byAdmin((tool) => tool.deleteUser(action.user, action.role ?? 'crypto-user', isRepeat))
      case 'set-password':
        return users.byAdmin((tool) => tool.setPassword(action.user, action.role ?? 'crypto-user'))
      case 'lock-out':
        return users.lockOut(action.user, action.role ?? 'crypto-user')
      case 'log-in':
        return users.logIn(action.user, action.role ?? 'crypto-user')
      case 'log-out':
        return users.logOut(action.user)
      case 'connect-key-store':
        return kms.connect()
      case 'disconnect-key-store':
        return target.keyStore.disconnect()
      case 'start-database':
        return target.database.start()
      case 'check-rows':
        return target.database.check()
      case 'create-hsm':
        return codeOfResult(instance.createHsm(places.zone(action.zone)))
      case 'delete-hsm':
        return deleteHsm(action.hsm)
      case 'create-cluster':
        return codeOfResult(instance.createCluster())
      case 'finish-cluster':
        return codeOfResult(instance.finishCluster())
      case 'delete-cluster':
        return deleteCluster()
      case 'restore-cluster':
        return restoreCluster(action.before)
      case 'wait-until-agreed': {
        const agreed = await untilAgreed(instance, action.within ?? AGREEMENT_MILLIS_MAX, signal)
        return agreed === undefined ? 'the HSMs did not hold the same keys in time' : OK
      }
    }
  }

  const perform = (action: Action): Promise<Result> =>
    withRetries((isRepeat) => attempt(action, isRepeat), {
      signal,
      mayRepeat: (code) => mayRepeat(action, code),
    })

  return {
    close: () => {
      own.close()
      users.close()
    },
    labelOf: nameOf,
    perform,
    run: async (action) => (await perform(action)).code,
  }
}
