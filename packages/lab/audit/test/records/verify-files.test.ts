import { readFileSync } from 'node:fs'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { ControlClient } from '@hsmlab/adapter-node/local'
import { utf8Bytes } from '@hsmlab/base'
import type { LogSource } from '../../src/logs/log-source.ts'
import { countMissingFiles, verifyServedFiles, verifyStoredFiles } from '../../src/records/verify-files.ts'
import { dataFolder, put } from '../support/data-folder.ts'
import { memoryLog } from '../support/memory-logs.ts'
import { DAMAGE } from '../support/results.ts'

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

const goldenLog = (service: string): ReadonlyArray<Uint8Array> =>
  readFileSync(new URL(`../../../../${service}/test/golden/v1.jsonl`, import.meta.url), 'utf8')
    .trim()
    .split('\n')
    .map((line) => utf8Bytes(line))

test('files that a log names and the data folder lacks are missing, and an unreadable log gives no verdict', async (t) => {
  const root = await dataFolder(t, [])
  const verdictOn = (source: LogSource) => verifyStoredFiles(root, source, () => undefined)
  for (const [log, service] of [
    ['s3', 'aws/s3'],
    ['ebs', 'aws/ec2'],
  ] as const) {
    const verdict = await verdictOn(memoryLog(log, goldenLog(service)))
    t.deepEqual(new Set(verdict?.flaws.map(({ is }) => is)), new Set(['missing']), log)
    const count = await countMissingFiles(root, memoryLog(log, goldenLog(service)))
    t.is(count, new Set(verdict?.flaws.map(({ file }) => file)).size, log)
    t.is(await verdictOn(memoryLog(log, [], { broken: DAMAGE })), undefined)
  }
  put(root, 'keys/region.json', '')
  t.is(await verdictOn(memoryLog('s3', [])), undefined)
})
