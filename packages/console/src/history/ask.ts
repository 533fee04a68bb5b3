import type { Answered, Answers, Begin, Question } from './questions.ts'

export type Ask = <Kind extends Question['kind']>(question: Extract<Question, { kind: Kind }>) => Promise<Answers[Kind]>

/** Starts the worker that caches and replays the logs. */
export const openHistory = (begin: Begin): Ask => {
  const worker = new Worker(new URL('worker.js', import.meta.url), { type: 'module' })
  const waiting = new Map<number, (answer: unknown) => void>()
  let lastId = 0
  worker.addEventListener('message', ({ data: { id, answer } }: MessageEvent<Answered>) => {
    waiting.get(id)?.(answer)
    waiting.delete(id)
  })
  worker.postMessage(begin, 'gate' in begin ? [begin.gate] : [])
  return (question) =>
    new Promise((resolve) => {
      lastId += 1
      waiting.set(lastId, resolve as (answer: unknown) => void)
      worker.postMessage({ id: lastId, question })
    })
}
