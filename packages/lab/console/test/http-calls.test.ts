import { mock } from 'node:test'
import { setImmediate as settle } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { HEARTBEAT_MILLIS } from '@hsmlab/operator-api'
import { httpCalls, SILENT } from '../src/operator/http-calls.ts'

/** Replaces `fetch` and the timers. A request has no response until the test writes to it. */
const fakeServer = (t: ExecutionContext) => {
  const writers: Array<(text: string) => void> = []
  mock.timers.enable({ apis: ['setTimeout'] })
  mock.method(globalThis, 'fetch', (_url: string, { signal }: Readonly<{ signal: AbortSignal }>) => {
    const { promise, resolve, reject } = Promise.withResolvers<Response>()
    const body = new ReadableStream<Uint8Array>({
      start: (stream) => {
        writers.push((text) => {
          resolve(new Response(body.locked ? null : body))
          stream.enqueue(new TextEncoder().encode(text))
        })
        signal.addEventListener('abort', () => {
          reject(new Error('aborted'))
          stream.error()
        })
      },
    })
    return promise
  })
  t.teardown(() => mock.reset())
  const call = httpCalls('token')
  return {
    /** Returns a function that reads the call's error code, or `pending`. */
    start: (): (() => string) => {
      let state = 'pending'
      void call('alarms', {}).then((result) => (state = E.isLeft(result) ? result.left.code : 'done'))
      return () => state
    },
    write: (request: number, text: string) => writers[request]?.(text),
    pass: async (millis: number): Promise<void> => {
      for (let passed = 0; passed < millis; passed += 100) {
        await settle()
        mock.timers.tick(100)
      }
      await settle()
    },
  }
}

test.serial('a call fails within nine seconds of silence, before and after its response has begun', async (t) => {
  const { start, write, pass } = fakeServer(t)
  const states = [start(), start()]
  write(0, ' ')
  await pass(9000)
  t.deepEqual(
    states.map((state) => state()),
    [SILENT, SILENT],
  )
})

test.serial('late heartbeats keep a call open, and also a call that the browser has queued', async (t) => {
  const { start, write, pass } = fakeServer(t)
  const [beating, queued, silent] = [start(), start(), start()]
  write(2, ' ')
  for (let beat = 0; beat < 5; beat += 1) {
    await pass(2 * HEARTBEAT_MILLIS)
    write(0, ' ')
  }
  t.deepEqual([beating(), queued(), silent()], ['pending', 'pending', SILENT])
  write(1, '{"id":1,"error":{"code":"Answered","message":""}}\n')
  await pass(100)
  t.is(queued(), 'Answered')
})
