import * as E from 'fp-ts/lib/Either.js'
import { type Base64, fromBase64, toBase64 } from '@hsmlab/base'
import {
  type AdminService,
  approvalRecords,
  consensusOf,
  keyOfRecord,
  type QuorumPolicy,
  type QuorumService,
  type TokenTimeouts,
} from '@hsmlab/domain/hsm'
import type { KeyHandle } from '@hsmlab/domain'
import type { ApprovalSignature } from '@hsmlab/protocol'
import type { Consensus, ClientResult } from '../api.ts'
import { ABSENT_MILLIS } from '../limits.ts'
import type { AskResult } from '../link/ask.ts'
import type { Quorum } from '../quorum-api.ts'
import type { ApplicationState, HsmSession } from '../state.ts'
import { challenges } from './challenges.ts'
import { askOnSession, changeAll } from './change-all.ts'
import { mergeTokens } from './merge-tokens.ts'
import { persist } from './persist.ts'
import { sessionsWhere } from './ready-sessions.ts'
import { isOpen, isReady } from './hsm-sessions.ts'
import { combineResults } from './combine-results.ts'
import { successfulAnswers, askAll } from './users.ts'

const policies = async (application: ApplicationState): ClientResult<ReadonlyArray<QuorumPolicy>> => {
  const answers = await askAll(application, isOpen, (hsmSession, within) =>
    askOnSession(application, hsmSession, 'quorumPolicy', {}, within),
  )
  return E.isLeft(answers) ? answers : successfulAnswers(answers.right)
}

/** Returns the value of each setting on which the HSMs agree. */
const agreedValues = <Name extends string>(
  names: ReadonlyArray<Name>,
  settings: ReadonlyArray<Readonly<Record<Name, number>>>,
): Readonly<Record<Name, Consensus<number>>> => {
  const values = names.map((name) => [name, consensusOf(settings.map((each) => each[name]))] as const)
  return Object.fromEntries(values) as Readonly<Record<Name, Consensus<number>>>
}

const withdraw = async (
  application: ApplicationState,
  hsmSessions: ReadonlyArray<HsmSession>,
  approvalData: Base64,
): Promise<void> => {
  const request = { approvalData }
  await Promise.all(
    hsmSessions.map((hsmSession) => askOnSession(application, hsmSession, 'deleteTokens', request, ABSENT_MILLIS)),
  )
}

/** HSMs without the key are skipped. Any other refusal withdraws the tokens already issued. */
const issue = async (
  application: ApplicationState,
  service: QuorumService,
  key: KeyHandle | 0,
): ClientResult<Base64> => {
  const issued: Array<Readonly<{ hsmSession: HsmSession; record: Uint8Array }>> = []
  const answers = await askAll(application, isReady, async (hsmSession, within) => {
    const answer = await askOnSession(application, hsmSession, 'issueToken', { service, key }, within)
    if (E.isRight(answer)) issued.push({ hsmSession, record: fromBase64(answer.right.record) })
    return answer
  })
  if (E.isLeft(answers)) return answers
  const inOrder = application.hsmSessions.flatMap((hsmSession) =>
    issued.filter((each) => each.hsmSession === hsmSession),
  )
  const approvalData = toBase64(Uint8Array.from(inOrder.flatMap(({ record }) => [...record])))
  const refused = answers.right.flatMap((answer) => (E.isLeft(answer) ? [answer.left.failure] : []))
  const why = refused.find(({ _tag }) => _tag !== 'CKR_OBJECT_HANDLE_INVALID') ?? (issued.length === 0 && refused[0])
  if (!why) return E.right(approvalData)
  await withdraw(
    application,
    inOrder.map(({ hsmSession }) => hsmSession),
    approvalData,
  )
  return E.left(why)
}

type SignedApproval = Readonly<{ approvalData: Base64; signatures: ReadonlyArray<ApprovalSignature> }>

const approveOn = (application: ApplicationState, hsmSession: HsmSession, approved: SignedApproval) =>
  persist(application, hsmSession, { silenceTimeout: ABSENT_MILLIS }, (to, { within }) =>
    askOnSession(application, to, 'approveToken', approved, within),
  )

/**
 * Approves a token for a key on one HSM and deletes the tokens on the others. The operation then runs on that HSM. So
 * the approval allows only one operation in the whole cluster.
 */
const approveForKey = async (application: ApplicationState, approved: SignedApproval): ClientResult<void> => {
  const hsmSessions = await sessionsWhere(application, isReady)
  if (E.isLeft(hsmSessions)) return hsmSessions
  const { approvedOn } = application
  const candidates =
    approvedOn !== undefined && hsmSessions.right.includes(approvedOn) ? [approvedOn] : hsmSessions.right
  let last: AskResult<unknown> | undefined
  for (const hsmSession of candidates) {
    last = await approveOn(application, hsmSession, approved)
    if (E.isRight(last)) {
      application.approvedOn = hsmSession
      await withdraw(
        application,
        hsmSessions.right.filter((other) => other !== hsmSession),
        approved.approvalData,
      )
      return E.right(undefined)
    }
    if (last.left.failure._tag !== 'CKR_OBJECT_HANDLE_INVALID') break
  }
  return combineResults('The token was approved', last === undefined ? [] : [last], { subject: 'the cluster' })
}

const approve = async (application: ApplicationState, approved: SignedApproval): ClientResult<void> => {
  const [record] = approvalRecords(fromBase64(approved.approvalData))
  if (record !== undefined && keyOfRecord(record) !== 0) return approveForKey(application, approved)
  const answers = await askAll(application, isReady, (hsmSession, within) =>
    askOnSession(application, hsmSession, 'approveToken', approved, within),
  )
  return E.isLeft(answers)
    ? answers
    : combineResults('The token was approved', answers.right, { subject: 'the cluster' })
}

export const quorumOf = (application: ApplicationState): Quorum => ({
  values: async () => {
    const found = await policies(application)
    if (E.isLeft(found)) return found
    const values = found.right.map((policy) => policy.values)
    return E.right(agreedValues(['user', 'quorum', 'cluster'], values))
  },
  setValue: (service: AdminService, value: number) =>
    changeAll(application, 'The quorum value was set', 'setQuorumValue', { service, value }),
  timeouts: async () => {
    const found = await policies(application)
    if (E.isLeft(found)) return found
    const timeouts = found.right.map((policy) => policy.timeouts)
    return E.right(agreedValues(['generated', 'approved'], timeouts))
  },
  setTimeouts: (timeouts: Partial<TokenTimeouts>) =>
    changeAll(application, 'The timeouts were set', 'setTokenTimeouts', timeouts),
  issue: (service, key) => issue(application, service, key),
  approve: (approvalData, signatures) => approve(application, { approvalData, signatures }),
  tokens: async () => {
    const answers = await askAll(application, isReady, (hsmSession, within) =>
      askOnSession(application, hsmSession, 'listTokens', {}, within),
    )
    if (E.isLeft(answers)) return answers
    const given = successfulAnswers(answers.right)
    return E.isLeft(given) ? given : E.right(mergeTokens(given.right.map(({ tokens }) => tokens)))
  },
  deleteTokens: async (scope) => {
    const answers = await askAll(application, isReady, (hsmSession, within) =>
      askOnSession(application, hsmSession, 'deleteTokens', { scope }, within),
    )
    return E.isLeft(answers)
      ? answers
      : combineResults('The tokens were deleted', answers.right, { subject: 'the cluster' })
  },
  register: (publicKey, approvalData, signature) =>
    changeAll(application, 'The key was registered', 'registerQuorumKey', { publicKey, approvalData, signature }),
  challenges: () => challenges(application),
})
