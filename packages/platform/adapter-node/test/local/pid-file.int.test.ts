import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { requireProgram, SH, spawn } from '@hsmlab/ports/programs'
import { takePidFile } from '../../src/local/pid-file.ts'
import { isRunning } from '../../src/system/running-process.ts'

const makeFolder = async (t: ExecutionContext): Promise<string> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-pid-'))
  t.teardown(() => rm(folder, { recursive: true, force: true }))
  return folder
}

const STARTERS = 20

const takeAtOnce = (path: string) => Promise.all(Array.from({ length: STARTERS }, () => takePidFile(path)))

test('one of many concurrent callers gets the PID file, and the others get its PID', async (t) => {
  const folder = await makeFolder(t)
  for (let round = 0; round < 20; round++) {
    const path = join(folder, `${round}.pid`)
    const answers = await takeAtOnce(path)
    t.is(answers.filter(E.isRight).length, 1)
    t.deepEqual(
      answers.filter(E.isLeft).map(({ left }) => left),
      Array.from({ length: STARTERS - 1 }, () => ({ _tag: 'PidFileHeld', pid: process.pid })),
    )
  }
  t.is((await readdir(folder)).length, 20, 'nothing but the files that were taken')
})

test('exactly one caller takes over a stale PID file', async (t) => {
  const folder = await makeFolder(t)
  for (let round = 0; round < 20; round++) {
    const path = join(folder, `${round}.pid`)
    // Our own PID, but with a different start time.
    await writeFile(path, `${process.pid}\n1\n`)
    t.is((await takeAtOnce(path)).filter(E.isRight).length, 1)
  }
  t.is((await readdir(folder)).length, 20)
})

test('a zombie process does not hold a PID file', async (t) => {
  const sleep = requireProgram(t, 'sleep')
  if (sleep === undefined) return
  const path = join(await makeFolder(t), 'pid')
  // The child exits once its parent has become a program that never reaps children.
  const script = '(until read name </proc/$$/comm && [ "$name" = sleep ]; do :; done) & echo $!; exec "$0" 60'
  const parent = spawn(SH, ['-c', script, sleep])
  t.teardown(() => parent.kill())
  const [line] = (await once(parent.stdout, 'data')) as [Buffer]
  const pid = Number(line.toString())
  while (isRunning(pid)) await after(5)
  t.notThrows(() => process.kill(pid, 0), 'the kernel still lists it')
  await writeFile(path, `${pid}\n`)
  t.true(E.isRight(await takePidFile(path)))
})

test('a PID file that exists but cannot be read is reported', async (t) => {
  const path = join(await makeFolder(t), 'pid')
  await mkdir(path)
  const taken = await takePidFile(path)
  t.like(taken, { left: { _tag: 'PidFileUnavailable', path, cause: { code: 'EISDIR' } } })
})

test('a process counts as running until its last thread has exited', async (t) => {
  const python = requireProgram(t, 'python3')
  if (python === undefined) return
  // The main thread exits immediately, as can happen when a process is killed. The second thread waits.
  const script = `
import ctypes, threading, time
threading.Thread(target=time.sleep, args=(60,)).start()
ctypes.CDLL(None).pthread_exit(None)`
  const child = spawn(python, ['-c', script], { stdio: 'ignore' })
  t.teardown(() => child.kill('SIGKILL'))
  await once(child, 'spawn')
  const { pid = 0 } = child
  while (!readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ')) await after(5)
  t.true(isRunning(pid))
  child.kill('SIGKILL')
  await once(child, 'exit')
  t.false(isRunning(pid))
})
