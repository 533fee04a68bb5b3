/// <reference lib="webworker" />
import * as E from 'fp-ts/lib/Either.js'
import type { KeyHandle } from '@hsmlab/domain'
import { actionReader, responsibilities } from '@hsmlab/learn'
import {
  aliasesEver,
  eventsUpTo,
  keptHistory,
  type KeyPage,
  kmsKeysIn,
  type LineEvent,
  type Logs,
  replayedHsm,
  timeMovesIn,
} from '@hsmlab/audit/replay'
import { sha256 } from '@noble/hashes/sha2.js'
import { type Call, httpCalls } from '../operator/http-calls.ts'
import { portCalls } from '../playground/port-calls.ts'
import { auditLog } from './audit-log.ts'
import { encryptedIn } from './encrypted.ts'
import { hsmActions } from './hsm-actions.ts'
import { hsmClustersIn } from './hsm-clusters.ts'
import { keyList } from './key-list.ts'
import { marksBetween } from './marks.ts'
import type { Answers, WorkerRequest, Begin, Question } from './questions.ts'
import { historyViewOf, withServingHsms } from './history-view.ts'
import { answerWithoutServer } from './without-server.ts'

/** This worker caches and replays the logs, so that the page stays responsive. */

type QuestionOf<Kind extends Question['kind']> = Extract<Question, { kind: Kind }>
type Answerer = (question: Question) => Promise<unknown>

/** These requests do not need the cached logs. */
const INDEPENDENT: ReadonlySet<Question['kind']> = new Set(['update', 'readAudit', 'audit', 'withoutServer'])

const RETRY_MILLIS = 10_000

const clusterOfEvent = ({ what, logs: [log = ''] }: LineEvent, clusterOfHsm: ReadonlyMap<string, string>) =>
  'clusterId' in what ? what.clusterId : clusterOfHsm.get('hsmId' in what ? what.hsmId : log)

const newestOf = (
  line: ReadonlyArray<LineEvent>,
  { atMicros, count, username, clusterId }: QuestionOf<'events'>,
  clusterOfHsm: ReadonlyMap<string, string>,
): ReadonlyArray<LineEvent> => {
  const found: LineEvent[] = []
  for (let i = eventsUpTo(line, atMicros) - 1; i >= 0 && found.length < count; i -= 1) {
    const event = line[i]
    if (event === undefined) break
    const isOfRegion = event.what._tag === 'KmsKeyChanged' && event.what.clusterId === undefined
    if (clusterId !== undefined && !isOfRegion && clusterOfEvent(event, clusterOfHsm) !== clusterId) continue
    if (username === undefined || ('username' in event.what && event.what.username === username)) found.push(event)
  }
  return found
}

const hasLog = ({ sources }: Logs, name: string): boolean => sources.some(({ log }) => log === name)

const answererFor = (call: Call): Answerer => {
  const keys = keyList()
  /** The HSMs whose keys are known, from their logs or from the instance. */
  const named = new Set<string>()
  let clusterOfHsm: ReadonlyMap<string, string> = new Map()
  const audit = auditLog(call, keys, (hsmId) => clusterOfHsm.get(hsmId))
  let isAuditRead = false
  /** The cache retries failed calls silently, so their cause is recorded here. */
  let failure: string | undefined
  const watchedCall: Call = async (...args) => {
    const result = await call(...args)
    // Without the live state, the cache reads the whole log instead.
    if (E.isLeft(result) && args[0] !== 'liveState') failure = result.left.message
    return result
  }
  const { promise: firstRead, resolve: setRead } = Promise.withResolvers<void>()
  const actions = hsmActions()
  const regionActions = actionReader(call)
  const kept = keptHistory({
    env: { primitives: { sha256 } },
    call: watchedCall,
    see: (log, fact) => {
      keys.see(fact)
      named.add(log)
      actions.see(log, fact)
    },
  })
  /** Incremented when the logs grow. */
  let version = 0
  let hasRead = false
  /** The actions that were last sent to the page. */
  let reported: readonly [unknown, unknown] = [undefined, undefined]

  let isReading = false
  /** Reads older records in the background. When all are loaded, the keys are labelled and sorted again. */
  const readPast = async (): Promise<void> => {
    if (isReading) return
    isReading = true
    while (await kept.readPast()) hasRead = true
    isReading = false
  }

  /** The page does not load the logs of HSMs that have left, so only the instance knows the keys that they alone held. */
  const completeNames = async (): Promise<void> => {
    const missing = [...clusterOfHsm.keys()].filter((hsmId) => !named.has(hsmId))
    if (missing.length === 0) return
    for (const hsmId of missing) named.add(hsmId)
    for (let [from, total] = [0, 1]; from < total;) {
      const answer = await call('keys', { from })
      if (E.isLeft(answer)) return void setTimeout(() => missing.forEach((hsmId) => named.delete(hsmId)), RETRY_MILLIS)
      const page = answer.right.page as KeyPage
      page.rows.forEach(keys.complete)
      ;[from, total] = [from + page.rows.length, page.total]
    }
    hasRead = true
  }

  const isKmsAway = async (): Promise<boolean> => {
    if (hasLog(kept.regionLogs(), 'kms')) return false
    const offered = await call('logs', { all: true })
    return E.isLeft(offered) || offered.right.logs.some(({ log }) => log === 'kms')
  }

  const update = async (): Promise<Answers['update']> => {
    const { changed, isNew: isNewRecord } = await kept.update()
    const logs = kept.regionLogs()
    const problem = failure ?? (hasLog(logs, 'controller') ? undefined : 'The controller does not answer.')
    failure = undefined
    void readPast()
    const { read, total } = kept.progress()
    const isNew = isNewRecord || (hasRead && read === total)
    if (read === total) hasRead = false
    for (const log of changed) {
      regionActions.forget(log)
      actions.forget(log)
    }
    if (isNew) version += 1
    const firstMicros = kept.events()[0]?.atMicros
    if (isNew) clusterOfHsm = await hsmClustersIn(logs)
    const result = {
      isNew,
      read,
      total,
      isKmsAway: await isKmsAway(),
      ...(firstMicros !== undefined && { firstMicros }),
      ...(problem !== undefined && { problem }),
      ...(isNew && { controller: { timeMoves: await timeMovesIn(logs), clusterOfHsm } }),
    }
    if (problem === undefined) setRead()
    return result
  }

  const newActions = async (): Promise<Answers['actions']> => {
    const [region, hsms] = [await regionActions.read(kept.regionLogs()), actions.all()]
    if (reported[0] === region && reported[1] === hsms) return undefined
    reported = [region, hsms]
    return [...region, ...hsms]
  }

  return async (question) => {
    if (!INDEPENDENT.has(question.kind)) await firstRead
    if (question.kind === 'keys' || question.kind === 'audit') void firstRead.then(completeNames)
    switch (question.kind) {
      case 'update':
        return update()
      case 'history':
        return kept.at(question.atMicros, historyViewOf)
      case 'keys':
        return kept.at(question.atMicros, (moment) =>
          moment.isRead ? keys.page(withServingHsms(moment), `${version} ${question.atMicros}`, question) : undefined,
        )
      case 'keyLife':
        return kept.keyLife(question.handle as KeyHandle)
      case 'withoutServer':
        return answerWithoutServer(call, question)
      case 'aliases':
        return (await kmsKeysIn(kept.regionLogs())).keys.map((each) => [each.key.arn, aliasesEver(each)])
      case 'labels':
        return question.handles
          .map((handle) => [handle, keys.labelOf(handle)] as const)
          .filter(([, label]) => label !== '')
      case 'readAudit': {
        const result = await audit.readOn()
        isAuditRead ||= result.problem === undefined
        return result
      }
      case 'audit': {
        const page = audit.page(question, version)
        return isAuditRead || page.counts.all > 0 ? page : undefined
      }
      case 'marks':
        return marksBetween(kept.events(), question.fromMicros, question.toMicros)
      case 'events':
        return newestOf(kept.events(), question, clusterOfHsm)
      case 'neighbour': {
        const line = kept.events()
        const { atMicros, isForward } = question
        return (isForward ? line[eventsUpTo(line, atMicros)] : line[eventsUpTo(line, atMicros - 2) - 1])?.atMicros
      }
      case 'encrypted':
        return encryptedIn(kept.regionLogs(), question.regionMicros)
      case 'actions':
        return newActions()
      case 'responsibilities':
        return kept.at(undefined, ({ region, hsms }) =>
          responsibilities({
            ...question,
            history: {
              ...region,
              hsms: hsms.map(({ hsmId, records, state }) => replayedHsm(hsmId, records, state)),
              broken: [],
            },
          }),
        )
    }
  }
}

let answer: Answerer | undefined

addEventListener('message', ({ data }: MessageEvent<Begin | WorkerRequest>) => {
  if ('token' in data || 'gate' in data) {
    answer = answererFor('token' in data ? httpCalls(data.token) : portCalls(data.gate))
    return
  }
  void answer?.(data.question).then((found) => postMessage({ id: data.id, answer: found }), reportError)
})
