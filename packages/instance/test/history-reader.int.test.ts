import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { NODE, ownProgram, type Program, spawn } from '@hsmlab/ports/programs'
import { historyReader } from '../src/operator/history-reader.ts'

const failureOf = async (program: Program, script: string): Promise<string> => {
  const { history } = historyReader('data', () =>
    spawn(program, ['-e', script], { stdio: ['ignore', 'pipe', 'ignore', 'ipc'] }),
  )
  const answer = await history('findings', {}, () => undefined)
  return E.isLeft(answer) ? answer.left.message : ''
}

test('a history process that throws is reported with its error', async (t) => {
  const script = 'process.send({ crash: "RangeError: too deep" }, () => process.exit(1))'
  t.regex(await failureOf(NODE, script), /ended with exit code 1: RangeError: too deep\./)
})

test('a history process that is killed is reported with the likely cause', async (t) => {
  t.regex(await failureOf(NODE, 'process.kill(process.pid, "SIGKILL")'), /SIGKILL, perhaps for lack of memory/)
})

test('a history process that cannot start is reported with the cause', async (t) => {
  const missing = ownProgram(join(tmpdir(), 'hsmlab-missing'))
  t.regex(await failureOf(missing, ''), /cannot start: \S+-missing: there is no such file/)
})

test('the real history process returns the error of a folder without data, and exits', async (t) => {
  const answer = await historyReader(join(tmpdir(), 'hsmlab-missing')).history('findings', {}, () => undefined)
  t.true(E.isLeft(answer) && answer.left.code !== 'HistoryNotRead', JSON.stringify(answer))
})
