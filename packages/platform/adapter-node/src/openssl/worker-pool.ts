/**
 * Only slow work runs on threads, and all HSMs of a process share one event loop. Passing a request to a thread and back costs more than
 * a P-256 signature, so a thread for each zone lowers the rate. That may change if an operation on the loop takes well over 100 µs.
 */

import { Worker } from 'node:worker_threads'
import type { CryptoResult } from '@hsmlab/crypto'
import { refuse } from '@hsmlab/pkcs11'
import { type HeavyJob, type HeavyReply, runHeavyJob } from './heavy-job.ts'

/** The maximum number of queued jobs. Beyond it, the HSM reports that it is busy. */
const QUEUE_MAX = 4096
/** Each worker holds one running job and one queued job, so that it never idles between jobs. */
const WORKER_JOBS_MAX = 2
/** After this many threads have died, no more are started and all jobs run on the main thread. */
const LOSSES_MAX = 10

const STOPPED = refuse('CKR_DEVICE_ERROR', "The HSM's crypto processor was stopped in the meantime.")
const OVERLOADED = refuse(
  'CKR_FUNCTION_FAILED',
  `More than ${QUEUE_MAX} operations wait for the HSM's crypto processor.`,
  'Make fewer calls at a time.',
)

type QueuedJob = Readonly<{ job: HeavyJob; settle: (result: CryptoResult) => void }>
type Member = { readonly worker: Worker; isReady: boolean; readonly pending: Array<QueuedJob> }

/**
 * Runs jobs that take over 100 µs. A job runs on this thread if no other work is waiting, because switching threads costs about as much as
 * it saves. Otherwise it runs on a worker thread.
 */
export interface WorkerPool {
  /** Fails with CKR_FUNCTION_FAILED if the queue is full, or with CKR_DEVICE_ERROR if the thread dies during the job. Never rejects. */
  readonly run: (job: HeavyJob) => Promise<CryptoResult>
  /** Records that a short operation ran, which shows that other callers need this thread. */
  readonly noteShort: () => void
  /** Stops the threads. Pending jobs fail with CKR_DEVICE_ERROR. */
  readonly close: () => Promise<void>
}

const workerFile = (): URL =>
  new URL(import.meta.url.endsWith('.ts') ? './heavy-worker.ts' : './heavy-worker.js', import.meta.url)

/** A pool of at most `size` threads, which start when jobs first overlap. */
export const workerPool = (size: number): WorkerPool => {
  const queue: Array<QueuedJob> = []
  const members = new Set<Member>()
  let losses = 0
  let shortOperations = 0
  let isScheduled = false
  let isClosed = false

  const lose = (member: Member): void => {
    if (members.delete(member)) losses++
    for (const { settle } of member.pending.splice(0)) settle(STOPPED)
    schedule()
  }

  const hire = (): void => {
    const worker = new Worker(workerFile())
    const member: Member = { worker, isReady: false, pending: [] }
    worker.unref()
    worker.on('message', (reply: HeavyReply) => {
      if (reply === 'ready') member.isReady = true
      else member.pending.shift()?.settle(reply)
      // A terminating worker must keep the process alive, or `close` may never resolve.
      if (member.pending.length === 0 && !isClosed) worker.unref()
      schedule()
    })
    worker.on('error', () => lose(member))
    worker.on('exit', () => lose(member))
    members.add(member)
  }

  const runHere = ({ job, settle }: QueuedJob): void => settle(runHeavyJob(job))

  const give = (member: Member, waiting: QueuedJob): void => {
    member.worker.ref()
    member.pending.push(waiting)
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread is no window
    member.worker.postMessage(waiting.job)
  }

  const leastBusy = (): Member | undefined => {
    let best: Member | undefined
    for (const member of members) {
      const isFree = member.isReady && member.pending.length < WORKER_JOBS_MAX
      if (isFree && (best === undefined || member.pending.length < best.pending.length)) best = member
    }
    return best
  }

  const isAlone = (): boolean =>
    queue.length === 1 && shortOperations === 0 && [...members].every(({ pending }) => pending.length === 0)

  const handOut = (): void => {
    while (members.size < size && losses < LOSSES_MAX) hire()
    for (let member = leastBusy(); member !== undefined; member = leastBusy()) {
      const next = queue.shift()
      if (next === undefined) return
      give(member, next)
    }
  }

  const drain = (): void => {
    isScheduled = false
    const alone = isAlone()
    shortOperations = 0
    if (!alone) handOut()
    const isAnyReady = [...members].some(({ isReady }) => isReady)
    if (!alone && isAnyReady) return
    const next = queue.shift()
    if (next === undefined) return
    runHere(next)
    schedule()
  }

  /** Dispatches after this turn's input has been read, when all jobs that arrived together are known. */
  const schedule = (): void => {
    if (isScheduled || queue.length === 0) return
    isScheduled = true
    setImmediate(drain)
  }

  return {
    run: (job) =>
      new Promise((resolve) => {
        if (isClosed || queue.length >= QUEUE_MAX) {
          resolve(isClosed ? STOPPED : OVERLOADED)
          return
        }
        queue.push({ job, settle: resolve })
        schedule()
      }),
    noteShort: () => {
      shortOperations++
    },
    close: async () => {
      isClosed = true
      for (const { settle } of queue.splice(0)) settle(STOPPED)
      await Promise.all([...members].map(({ worker }) => worker.terminate()))
    },
  }
}
