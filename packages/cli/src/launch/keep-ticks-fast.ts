import { executionAsyncResource } from 'node:async_hooks'

const held: object[] = []

/**
 * Holds one of the objects that `process.nextTick` makes. When a full garbage collection finds none, V8 forgets their shape,
 * and in Node 20 every later tick takes six times as long. Streams need ticks for each read and write. Node 24 stays fast.
 */
export const keepTicksFast = (): void => process.nextTick(() => held.push(executionAsyncResource()))
