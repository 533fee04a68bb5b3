import { createHash } from 'node:crypto'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type Base64, fromBase64 } from '@hsmlab/base'
import { STATE_EVENT_BYTES_MAX } from '../src/methods/control-methods.ts'
import { logHandlers } from '../src/handlers/log-handlers.ts'

test('a state in parts is encoded between pauses, and is sent whole with its digest', async (t) => {
  const parts = [...Array.from({ length: 20 }, (_, i) => `${i}ü`.repeat(20_000)), 'x'.repeat(600_000), 'end']
  let [encoded, mostInOneSlice] = [0, 0]
  const state = parts.values().map((part) => {
    mostInOneSlice = Math.max(mostInOneSlice, ++encoded)
    return part
  })
  const pause = async (): Promise<void> => void (encoded = 0)
  const owner = { liveState: async () => E.right({ length: 7, state }) }
  const { liveState } = logHandlers(owner as never, { startHash: () => createHash('sha256') }, pause)
  const pieces: Uint8Array[] = []
  const emit = async ({ bytes }: Readonly<{ bytes: Base64 }>) => pieces.push(fromBase64(bytes)) > 0
  const result = await liveState({ log: 'controller' }, { emit } as never)
  t.deepEqual(result, E.right({ length: 7, digest: createHash('sha256').update(parts.join('')).digest('hex') }))
  t.true(Buffer.concat(pieces).toString() === parts.join(''))
  t.true(pieces.every(({ length }) => length <= STATE_EVENT_BYTES_MAX))
  t.true(mostInOneSlice <= 3)
})
