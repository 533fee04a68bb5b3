import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { NODE, ownProgram, type Program, spawn } from '@hsmlab/ports/programs'
import { historyReader } from '../src/operator/history-reader.ts'

const failureOf = async (program: Program, script: string): Promise<string> => {
  const { history } = historyReader('data', () => spawn(program, ['-e', script], { stdio: 'pipe' }))
  const answer = await history('findings', {}, () => undefined)
  return E.isLeft(answer) ? answer.left.message : ''
}

test('a reader of the history that crashes, or cannot start, is reported with the cause', async (t) => {
  t.regex(await failureOf(NODE, 'throw new RangeError("too deep")'), /ended with exit code 1: RangeError: too deep\./)
  t.regex(await failureOf(NODE, 'process.kill(process.pid, "SIGKILL")'), /SIGKILL, perhaps for lack of memory/)
  t.regex(
    await failureOf(ownProgram(join(tmpdir(), 'hsmlab-missing')), ''),
    /cannot start: \S+-missing: there is no such file/,
  )
})
