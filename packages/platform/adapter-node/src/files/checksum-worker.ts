import { type MessagePort, parentPort } from 'node:worker_threads'
import type { ChecksumKind, RunningChecksum } from '@hsmlab/ports'
import { nodeChecksums } from './checksums.ts'

/** A message to the checksum thread. `stream` identifies the bytes of one object. */
export type ChecksumTask = Readonly<{ stream: number }> &
  Readonly<
    | { type: 'start'; kinds: ReadonlyArray<ChecksumKind> }
    /** The first `size` bytes of `memory`. */
    | { type: 'update'; memory: ArrayBuffer; size: number }
    | { type: 'digest' }
    | { type: 'drop' }
  >

/** A reply from the thread: each `update` returns its buffer for reuse, and `digest` returns the checksums. */
export type ChecksumReply =
  | 'ready'
  | Readonly<{ stream: number; memory: ArrayBuffer }>
  | Readonly<{ stream: number; digests: ReadonlyArray<readonly [kind: ChecksumKind, digest: Uint8Array]> }>

type Sums = ReadonlyArray<readonly [kind: ChecksumKind, running: RunningChecksum]>

const serve = (port: MessagePort): void => {
  const start = nodeChecksums()
  const streams = new Map<number, Sums>()
  const reply = (message: ChecksumReply, moved: ReadonlyArray<ArrayBuffer> = []): void => {
    port.postMessage(message, [...moved])
  }
  const perform = async (task: ChecksumTask): Promise<void> => {
    const { stream } = task
    const sums = streams.get(stream) ?? []
    switch (task.type) {
      case 'start':
        streams.set(stream, await Promise.all(task.kinds.map(async (kind) => [kind, await start(kind)] as const)))
        return
      case 'update':
        for (const [, running] of sums) running.update(new Uint8Array(task.memory, 0, task.size))
        return reply({ stream, memory: task.memory }, [task.memory])
      case 'digest':
        streams.delete(stream)
        return reply({ stream, digests: sums.map(([kind, running]) => [kind, running.digest()] as const) })
      case 'drop':
        streams.delete(stream)
        for (const [, running] of sums) running.drop()
    }
  }
  /** Tasks are serialized, because creating a hasher is asynchronous. */
  let last: Promise<void> = Promise.resolve()
  port.on('message', (task: ChecksumTask) => {
    last = last.then(() => perform(task))
  })
  reply('ready')
}

if (parentPort !== null) serve(parentPort)
