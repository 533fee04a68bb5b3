import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { harmLevelLog, levelDisk } from '../src/index.ts'
import { temporaryDirectory } from './temporary-directory.ts'

const ALL = { from: Uint8Array.of(0), to: Uint8Array.of(0xff) }
const value = new Uint8Array(500).fill(1)

/** Creates a closed log with ten records. */
const closedLog = async (t: ExecutionContext): Promise<string> => {
  const directory = await temporaryDirectory(t)
  const opened = await levelDisk(directory).open(true)
  if (E.isLeft(opened)) throw new Error(opened.left._tag)
  for (let i = 1; i <= 10; i += 1) await opened.right.batch([{ type: 'put', key: Uint8Array.of(i), value }])
  await opened.right.close()
  return directory
}

/** Returns the number of intact records, or the reason why the store does not open. */
const found = async (directory: string): Promise<number | string> => {
  const opened = await levelDisk(directory).open(false)
  if (E.isLeft(opened)) return opened.left._tag
  let sound = 0
  await opened.right.iterate(ALL, (entries) => {
    sound += entries.filter((entry) => Buffer.compare(entry.value, value) === 0).length
  })
  await opened.right.close()
  return sound
}

test('a torn log loses its newest records', async (t) => {
  const directory = await closedLog(t)
  t.is(await found(directory), 10)
  const torn = await closedLog(t)
  await harmLevelLog(torn, { type: 'tear', bytes: 7 })
  t.is(await found(torn), 9)
})

test('a flipped bit loses or alters records', async (t) => {
  const directory = await closedLog(t)
  await harmLevelLog(directory, { type: 'flip-bit' })
  t.not(await found(directory), 10)
})

test('a lost log is reported as missing, and the files beside it are kept', async (t) => {
  const directory = await closedLog(t)
  const { nvram } = levelDisk(directory)
  await nvram.write(Uint8Array.of(1))
  await harmLevelLog(directory, { type: 'lose' })
  t.is(await found(directory), 'StoreMissing')
  t.deepEqual(await readdir(directory), ['head'])
})

test('damaging a log that does not exist fails', async (t) => {
  const directory = await temporaryDirectory(t)
  await t.throwsAsync(harmLevelLog(join(directory, 'nowhere'), { type: 'flip-bit' }))
})
