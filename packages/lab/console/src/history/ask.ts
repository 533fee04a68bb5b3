import { signal } from '@preact/signals'
import type { WorkerResponse, Answers, Begin, Question } from './questions.ts'

export type Ask = <Kind extends Question['kind']>(question: Extract<Question, { kind: Kind }>) => Promise<Answers[Kind]>

/** The cause of a crash of the worker. The request that caused it gets no response. */
export const workerProblem = signal<string | undefined>(undefined)

/** Starts the worker that caches and replays the logs. */
export const openHistory = (begin: Begin): Ask => {
  const worker = new Worker(new URL('worker.js', import.meta.url), { type: 'module' })
  const waiting = new Map<number, (answer: unknown) => void>()
  let lastId = 0
  worker.addEventListener('message', ({ data: { id, answer } }: MessageEvent<WorkerResponse>) => {
    waiting.get(id)?.(answer)
    waiting.delete(id)
  })
  worker.addEventListener('error', (event) => {
    // A script that cannot be loaded gives a plain `Event`.
    const cause = event instanceof ErrorEvent ? event.message : 'its script could not be loaded'
    workerProblem.value = `The page's log reader has failed: ${cause}. Reload the page.`
  })
  worker.postMessage(begin, 'gate' in begin ? [begin.gate] : [])
  return (question) =>
    new Promise((resolve) => {
      lastId += 1
      waiting.set(lastId, resolve as (answer: unknown) => void)
      worker.postMessage({ id: lastId, question })
    })
}
