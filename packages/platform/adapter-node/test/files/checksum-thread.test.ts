import { createHash, randomBytes } from 'node:crypto'
import test from 'ava'
import type { RunningChecksums } from '@hsmlab/ports'
import { checksumThread } from '../../src/index.ts'

const KINDS = ['MD5', 'SHA256'] as const

/** The first calls come before the thread is ready. */
const ready = async (start: () => RunningChecksums | undefined): Promise<RunningChecksums> => {
  for (;;) {
    const running = start()
    if (running !== undefined) return running
    await new Promise((resolve) => void setTimeout(resolve, 10))
  }
}

test('the thread checksums several streams at once and applies backpressure to a fast sender', async (t) => {
  const { startAside, close } = checksumThread()
  t.teardown(close)
  const dropped = await ready(() => startAside(KINDS))
  await dropped.update(randomBytes(10))
  dropped.drop()
  const part = randomBytes(700_000)
  const sum = async (parts: number): Promise<void> => {
    const running = await ready(() => startAside(KINDS))
    const hashes = KINDS.map((kind) => createHash(kind))
    let pauses = 0
    for (let count = 0; count < parts; count += 1) {
      for (const hash of hashes) hash.update(part)
      const pause = running.update(part)
      if (pause !== undefined) pauses += 1
      await pause
    }
    const expected = hashes.map((hash, i) => [KINDS[i], new Uint8Array(hash.digest())] as const)
    t.deepEqual([...(await running.digests())], expected)
    t.is(pauses > 0, parts > 10)
  }
  await Promise.all([sum(0), sum(1), sum(40)])
})

test('when the thread exits, its checksums fail and the next call starts a new thread', async (t) => {
  const { startAside, close } = checksumThread()
  t.teardown(close)
  const running = await ready(() => startAside(KINDS))
  await running.update(randomBytes(10))
  await close()
  await t.throwsAsync(running.digests())
  t.is((await (await ready(() => startAside(KINDS))).digests()).size, 2)
})
