import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/event-sourcing'
import { CKA, CKK, CKO } from '@hsmlab/pkcs11'
import type { AsyncResult } from '@hsmlab/protocol/local'
import type { Commands } from '../command/commands.ts'
import { TIMEOUT_MILLIS } from '../file/own-programs.ts'
import { AGREEMENT_MILLIS_MAX } from '../file/scenario.ts'
import type { Action, KeyType, LoadStep } from '../file/steps.ts'
import { codeOfError, type Connection, connection } from '../load/connection.ts'
import { INTERRUPTED, OK } from '../load/samples.ts'
import type { LoadTarget } from '../load/target.ts'
import { type Thread, threadLabels, type Work, workIn } from '../load/work.ts'
import type { RunningInstance } from '../ports/instance.ts'
import type { Program, Template } from '../program/index.ts'
import { untilAgreed } from './agreement.ts'
import type { ClusterPlaces } from './cluster-places.ts'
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

/** Opens a session for one action. Resolves to CKR_OK or an error code. */
const withSession = async (own: Connection, use: (thread: Thread) => Promise<string>): Promise<string> => {
  try {
    const program = await own.program()
    const session = await program.openSession()
    try {
      return await use({ program, session, labels: threadLabels('step'), key: undefined })
    } finally {
      // A fault may have closed the session already.
      void (await program.call('C_CloseSession', session))
    }
  } catch (error) {
    return codeOfError(error)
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

export type Actions = Readonly<{
  /** Resolves to CKR_OK, or to the reason of the failure. */
  run: (action: Action) => Promise<string>
  /** The label that a key of the scenario has in the HSMs. */
  labelOf: (key: string) => string
  close: () => void
}>

export const actions = (actor: Actor): Actions => {
  const { instance, places, target, commands, labelOf, signal } = actor
  const own = connection(target)
  const users = userActions(target)
  const kms = kmsActions(target, users, actor.usesAlias === true)
  const nameOf = (key: string): string => kms.key(key)?.arn ?? labelOf(key)
  let runs = 0

  const createKey = (key: string, type: KeyType): Promise<string> => {
    if (type === 'kms') return kms.createKey(key)
    const label = labelOf(key)
    target.ledger.keyUnsure(label)
    return withSession(own, async ({ program, session }) => {
      await generate(program, session, type, label)
      target.ledger.keyMade(label, type !== 'aes')
      return OK
    })
  }

  /** The key's session stays open until the run ends. */
  const createSessionKey = async (key: string): Promise<string> => {
    try {
      const program = await own.program()
      await program.generateAes(
        await program.openSession(),
        labelled(labelOf(key), { CKA_TOKEN: false, CKA_ENCRYPT: true }),
      )
      return OK
    } catch (error) {
      return codeOfError(error)
    }
  }

  const deleteKey = (key: string): Promise<string> => {
    const kmsKey = kms.key(key)
    if (kmsKey !== undefined) return kms.deleteBackingKey(kmsKey)
    return withSession(own, async ({ program, session }) => {
      const label = labelOf(key)
      const found = await program.find(session, { CKA_LABEL: utf8Bytes(label) })
      if (found.length === 0) return 'CKR_KEY_HANDLE_INVALID'
      target.ledger.keyUnsure(label)
      // Both keys of a pair have the label.
      for (const handle of found) await program.done('C_DestroyObject', session, handle)
      target.ledger.keyDeleted(label)
      return OK
    })
  }

  const sign = (key: string): Promise<string> =>
    withSession(own, async (thread) => {
      const work = await useOf({ ...thread, key: labelOf(key) }, target)
      return work === undefined ? 'CKR_KEY_HANDLE_INVALID' : work()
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

  return {
    close: () => {
      own.close()
      users.close()
    },
    labelOf: nameOf,
    run: async (action) => {
      switch (action.do) {
        case 'create-key': {
          const code = await (action.session === true
            ? createSessionKey(action.key)
            : createKey(action.key, action.type ?? 'aes'))
          commands.set(keyVariable(action.key), nameOf(action.key))
          return code
        }
        case 'run': {
          const { code, why } = await commands.run(
            `run ${(runs += 1)}`,
            action.command,
            action.timeout ?? TIMEOUT_MILLIS,
          )
          return why === undefined ? code : `${code}: ${why}`
        }
        case 'explore': {
          const found = await instance.explore?.(action, commands.added(), signal)
          if (found === undefined) return 'this step needs an instance of its own, without NATS'
          if (signal.aborted) return INTERRUPTED
          return E.isLeft(found) ? found.left.message : (found.right ?? OK)
        }
        case 'pause-load':
        case 'resume-load':
        case 'restart':
          return actor.onLoad?.(action.do) ?? OK
        case 'delete-key':
          return deleteKey(action.key)
        case 'sign':
          return sign(action.key)
        case 'decrypt':
          return decrypt(action.key)
        case 'create-user':
          return users.byAdmin((tool) => tool.createUser(action.user, action.role ?? 'crypto-user'))
        case 'delete-user':
          return users.byAdmin((tool) => tool.deleteUser(action.user, action.role ?? 'crypto-user'))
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
    },
  }
}
