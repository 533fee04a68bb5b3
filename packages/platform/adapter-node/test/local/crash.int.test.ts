import { mkdtemp, rm, utimes, writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { NODE, spawnSync } from '@hsmlab/ports/programs'
import { findCrash, lastErrorIn, removeInstanceFile, writeInstanceFile } from '../../src/local/index.ts'

const PID = 17
const FULL_HEAP = 'FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory'
const STARTED_SECONDS = 1_800_000_000

/** The folder of an instance that has died. `leave` writes a file, a number of seconds after the start. */
const deadInstance = async (t: ExecutionContext) => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-crash-'))
  t.teardown(() => rm(folder, { recursive: true }))
  const socket = join(folder, 'control.sock')
  const sockets = { controlSocket: socket, clientSocket: socket, pkcs11Socket: socket }
  await writeInstanceFile(folder, { version: 1, pid: PID, ...sockets, endpoint: '', region: 'us-east-1' })
  await utimes(join(folder, 'instance.json'), STARTED_SECONDS, STARTED_SECONDS)
  const leave = async (name: string, text: string, seconds: number): Promise<void> => {
    await writeFile(join(folder, name), `${text}\n`)
    await utimes(join(folder, name), STARTED_SECONDS + seconds, STARTED_SECONDS + seconds)
  }
  const log = (crashedPid: number, seconds: number) => {
    const time = new Date((STARTED_SECONDS + seconds) * 1000)
    return leave('hsmlab.log', JSON.stringify({ time, crashedPid, crashedAt: time, stack: 'Error: logged' }), seconds)
  }
  return { folder, socket, leave, log }
}

test('the error that Node prints is found with its frames, and without the values that it quotes', (t) => {
  const program = `console.error('Error: earlier'); throw Object.assign(new TypeError('no "hunter2" here'), { code: 1 })`
  const [error, frame] = lastErrorIn(spawnSync(NODE, ['-e', program]).stderr)?.split('\n') ?? []
  t.is(error, 'TypeError: no "…" here')
  t.regex(frame ?? '', /^ +at /)
  t.is(lastErrorIn('(node:1) Warning: no Error: at all\n'), undefined)
})

test('a promise that is rejected with something other than an error counts as the last error', (t) => {
  t.regex(lastErrorIn(spawnSync(NODE, ['-e', 'Promise.reject({})']).stderr) ?? '', /^UnhandledPromiseRejection: /)
})

test('an instance that listens or was stopped has not crashed', async (t) => {
  const { folder, socket, log } = await deadInstance(t)
  await log(PID, 1)
  const server = createServer((client) => client.destroy())
  await new Promise<void>((listening) => server.listen(socket, listening))
  t.is(await findCrash(folder), undefined)
  await new Promise((closed) => server.close(closed))
  await removeInstanceFile(folder)
  t.is(await findCrash(folder), undefined)
})

test('a crash has the error from the log, or else the one from standard error', async (t) => {
  const { folder, leave, log } = await deadInstance(t)
  await leave('up.err', FULL_HEAP, 1)
  const time = new Date((STARTED_SECONDS + 1) * 1000).toISOString()
  t.deepEqual(await findCrash(folder), { pid: PID, error: { time, stack: FULL_HEAP }, isLogged: false })
  await log(PID, 1)
  t.deepEqual(await findCrash(folder), { pid: PID, error: { time, stack: 'Error: logged' }, isLogged: true })
})

test('a killed instance does not get the error of another one', async (t) => {
  const { folder, leave, log } = await deadInstance(t)
  await leave('up.err', FULL_HEAP, -1)
  for (const [pid, seconds] of [
    [PID, -1],
    [PID + 1, 1],
  ] as const) {
    await log(pid, seconds)
    t.deepEqual(await findCrash(folder), { pid: PID, error: undefined, isLogged: false })
  }
})
