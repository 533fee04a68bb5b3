/// <reference lib="webworker" />
import * as E from 'fp-ts/lib/Either.js'
import type { KeyHandle } from '@hsmlab/domain'
import { actionReader, responsibilities } from '@hsmlab/learn'
import { eventsUpTo, hsmKeyHistoryIn, keptHistory, keptLogs, type LineEvent, replayedHsm } from '@hsmlab/inspect/replay'
import { sha256 } from '@noble/hashes/sha2.js'
import { type Call, httpCalls } from '../operator/http-calls.ts'
import { portCalls } from '../playground/port-calls.ts'
import { auditLog } from './audit-log.ts'
import { encryptedIn } from './encrypted.ts'
import { hsmActions } from './hsm-actions.ts'
import { keyList } from './key-list.ts'
import { marksBetween } from './marks.ts'
import type { Answers, Asked, Begin, Question } from './questions.ts'
import { historyViewOf, withMembers } from './history-view.ts'

/** This worker caches and replays the logs, so that the page stays responsive. */

type Asks<Kind extends Question['kind']> = Extract<Question, { kind: Kind }>
type Answerer = (question: Question) => Promise<unknown>

const newestOf = (
  line: ReadonlyArray<LineEvent>,
  { atMicros, count, username }: Asks<'events'>,
): ReadonlyArray<LineEvent> => {
  const found: LineEvent[] = []
  for (let i = eventsUpTo(line, atMicros) - 1; i >= 0 && found.length < count; i -= 1) {
    const event = line[i]
    if (event === undefined) break
    if (username === undefined || ('username' in event.what && event.what.username === username)) found.push(event)
  }
  return found
}

const storyOf = async (
  call: Call,
  { name, fromMicros = 0, toMicros = Infinity }: Asks<'keyStory'>,
): Promise<Answers['keyStory']> => {
  const kept = keptLogs({ primitives: { sha256 } }, call)
  await kept.update(() => undefined)
  const reported = await hsmKeyHistoryIn(kept.logs(), name)
  if (E.isLeft(reported)) return reported
  const lines = reported.right.lines.filter(({ atMicros }) => fromMicros <= atMicros && atMicros < toMicros)
  return E.right({ ...reported.right, lines })
}

const answererFor = (call: Call): Answerer => {
  const keys = keyList()
  const audit = auditLog(call, keys.labelOf)
  const actions = hsmActions()
  const regionActions = actionReader(call)
  const kept = keptHistory({
    env: { primitives: { sha256 } },
    call,
    see: (log, fact) => {
      keys.see(fact)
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

  const update = async (): Promise<Answers['update']> => {
    const { changed, isNew: isNewRecord } = await kept.update()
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
    return { isNew, read, total, ...(firstMicros !== undefined && { firstMicros }) }
  }

  const newActions = async (): Promise<Answers['actions']> => {
    const [region, hsms] = [await regionActions.read(kept.regionLogs()), actions.all()]
    if (reported[0] === region && reported[1] === hsms) return undefined
    reported = [region, hsms]
    return [...region, ...hsms]
  }

  return async (question) => {
    switch (question.kind) {
      case 'update':
        return update()
      case 'history':
        return kept.at(question.atMicros, (moment) => historyViewOf(withMembers(moment)))
      case 'keys':
        return kept.at(question.atMicros, (moment) =>
          moment.isRead ? keys.page(withMembers(moment), `${version} ${question.atMicros}`, question) : undefined,
        )
      case 'keyLife':
        return kept.keyLife(question.handle as KeyHandle)
      case 'keyStory':
        return storyOf(call, question)
      case 'labels':
        return question.handles
          .map((handle) => [handle, keys.labelOf(handle)] as const)
          .filter(([, label]) => label !== '')
      case 'readAudit':
        return audit.readOn()
      case 'audit':
        return audit.page(question)
      case 'marks':
        return marksBetween(kept.events(), question.fromMicros, question.toMicros)
      case 'events':
        return newestOf(kept.events(), question)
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

addEventListener('message', ({ data }: MessageEvent<Begin | Asked>) => {
  if ('token' in data || 'gate' in data) {
    answer = answererFor('token' in data ? httpCalls(data.token) : portCalls(data.gate))
    return
  }
  void answer?.(data.question).then((found) => postMessage({ id: data.id, answer: found }))
})
