import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { ControlClient } from '@hsmlab/adapter-node/local'
import { verifyServedFiles } from '../../src/records/verify-files.ts'

/** Verifies against a region that streams these batches of damaged files, and then sends `answer`. */
const verify = (batches: ReadonlyArray<ReadonlyArray<object>>, answer: E.Either<object, object>): Promise<unknown> => {
  const call = async (_method: string, _params: object, receive: (event: object) => void) => {
    for (const [done, batch] of batches.entries()) receive({ done, total: 9, flaws: batch })
    return answer
  }
  return verifyServedFiles({ call } as unknown as ControlClient, 's3', () => undefined)
}

const COUNTS = { files: 9, unchecked: 0 }

test('the verdict on a running region lists the damaged files of all batches, and no others', async (t) => {
  const [a, b, c] = [{ file: 'a' }, { file: 'b' }, { file: 'c' }]
  t.deepEqual(await verify([[], [a, b], [], [c]], E.right(COUNTS)), E.right({ ...COUNTS, flaws: [a, b, c] }))
  t.deepEqual(await verify([[], []], E.right(COUNTS)), E.right({ ...COUNTS, flaws: [] }))
})

test('a region that stops during the check gives no verdict on its files', async (t) => {
  const stopped = E.left({ code: 'SwitchedOff', message: 'stopped' })
  t.deepEqual(await verify([[]], stopped), stopped)
})
