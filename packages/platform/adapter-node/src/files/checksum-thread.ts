import { Worker } from 'node:worker_threads'
import type { ChecksumKind, HasChecksums, RunningChecksums } from '@hsmlab/ports'
import type { ChecksumReply, ChecksumTask } from './checksum-worker.ts'

/** The number of bytes that are sent to the thread in one message. */
const BATCH_BYTES = 1024 ** 2
/** The maximum number of queued batches. The sender pauses at this limit, which bounds memory use. */
const BATCHES_MAX = 4
/** The thread retains no data, and a small heap triggers garbage collection early. */
const LIMITS = { maxOldGenerationSizeMb: 32, maxYoungGenerationSizeMb: 2 } as const

type Digests = ReadonlyMap<ChecksumKind, Uint8Array>
type Stream = {
  waiting: number
  /** Resumes the paused sender. */
  resume: (() => void) | undefined
  finish: ((digests: Digests) => void) | undefined
  fail: ((error: Error) => void) | undefined
  hasFailed: boolean
}

export type ChecksumThread = Readonly<{
  startAside: NonNullable<HasChecksums['startAside']>
  close: () => Promise<void>
}>

const workerFile = (): URL =>
  new URL(import.meta.url.endsWith('.ts') ? './checksum-worker.ts' : './checksum-worker.js', import.meta.url)

/** Computes checksums in a worker thread. The first call starts the thread, and calls are refused until it is ready. */
export const checksumThread = (): ChecksumThread => {
  const streams = new Map<number, Stream>()
  /** Buffers of finished batches, for reuse. */
  const spare: ArrayBuffer[] = []
  let worker: Worker | undefined
  let isReady = false
  let count = 0

  const end = (stream: number): void => {
    streams.delete(stream)
    if (streams.size === 0) worker?.unref()
  }
  const hear = (reply: ChecksumReply): void => {
    if (reply === 'ready') {
      isReady = true
      return
    }
    if ('memory' in reply && spare.length < BATCHES_MAX) spare.push(reply.memory)
    const found = streams.get(reply.stream)
    if (found === undefined) return
    if ('digests' in reply) {
      end(reply.stream)
      found.finish?.(new Map(reply.digests))
      return
    }
    found.waiting -= 1
    found.resume?.()
    found.resume = undefined
  }
  const lose = (): void => {
    ;[worker, isReady] = [undefined, false]
    for (const stream of streams.values()) {
      stream.hasFailed = true
      stream.resume?.()
      stream.fail?.(new Error('the thread that computes checksums has exited'))
    }
    streams.clear()
  }
  const hire = (): void => {
    worker = new Worker(workerFile(), { resourceLimits: LIMITS })
    worker.unref()
    worker.on('message', hear)
    worker.on('error', lose)
    worker.on('exit', lose)
  }

  return {
    startAside: (kinds) => {
      if (worker === undefined) hire()
      const to = worker
      if (!isReady || to === undefined) return undefined
      count += 1
      const name = count
      const stream: Stream = {
        waiting: 0,
        resume: undefined,
        finish: undefined,
        fail: undefined,
        hasFailed: false,
      }
      streams.set(name, stream)
      to.ref()
      const post = (task: ChecksumTask, moved: ReadonlyArray<ArrayBuffer> = []): void =>
        to.postMessage(task, [...moved])
      post({ type: 'start', stream: name, kinds })

      const room = (): Uint8Array<ArrayBuffer> => new Uint8Array(spare.pop() ?? new ArrayBuffer(BATCH_BYTES))
      let batch = room()
      let size = 0
      const flush = (): void => {
        if (size === 0) return
        post({ type: 'update', stream: name, memory: batch.buffer, size }, [batch.buffer])
        stream.waiting += 1
        ;[batch, size] = [room(), 0]
      }
      const running: RunningChecksums = {
        update: (part) => {
          for (let rest = part; rest.length > 0;) {
            const taken = rest.subarray(0, BATCH_BYTES - size)
            batch.set(taken, size)
            size += taken.length
            rest = rest.subarray(taken.length)
            if (size === BATCH_BYTES) flush()
          }
          if (stream.waiting < BATCHES_MAX || stream.hasFailed) return undefined
          return new Promise((resolve) => {
            stream.resume = resolve
          })
        },
        digests: () =>
          new Promise((resolve, reject) => {
            if (stream.hasFailed) return reject(new Error('the thread that computes checksums has exited'))
            ;[stream.finish, stream.fail] = [resolve, reject]
            flush()
            post({ type: 'digest', stream: name })
          }),
        drop: () => {
          if (!stream.hasFailed) post({ type: 'drop', stream: name })
          end(name)
        },
      }
      return running
    },
    close: async () => {
      await worker?.terminate()
    },
  }
}
