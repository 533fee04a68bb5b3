import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { memoryLogger } from '@hsmlab/ports/memory'
import { NODE, spawn } from '@hsmlab/ports/programs'
import { type NewProcess, supervisedProcess } from '../src/processes/supervised-process.ts'

const RETRY_MILLIS = 20

const sleeper = (): NewProcess<number> => {
  const child = spawn(NODE, ['-e', 'setTimeout(() => {}, 60_000)'], { stdio: ['ignore', 'ignore', 'pipe'] })
  return { child, ready: once(child, 'spawn').then(() => E.right(child.pid ?? NaN)) }
}

/** A process whose starts fail while `world.canStart` is false. */
const supervised = async (t: ExecutionContext) => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-supervised-'))
  const world = { canStart: false, attempts: 0, spawned: [] as Array<NewProcess<number>> }
  const start = (): NewProcess<number> => {
    const started = sleeper()
    world.spawned.push(started)
    return started
  }
  const child = supervisedProcess({
    title: 'sleeper',
    logFile: join(folder, 'log'),
    logger: memoryLogger(),
    retryMillis: RETRY_MILLIS,
    prepare: async () => {
      world.attempts += 1
      return world.canStart ? E.right(start) : E.left('NATS does not answer')
    },
  })
  t.teardown(async () => {
    await child.kill()
    await rm(folder, { recursive: true })
  })
  return { child, world }
}

const until = async (holds: () => boolean): Promise<void> => {
  while (!holds()) await after(5)
}

test('a failed start reports its cause, and is repeated until the process runs', async (t) => {
  const { child, world } = await supervised(t)
  t.deepEqual(await child.keepRunning(), E.left('NATS does not answer'))
  await until(() => world.attempts > 2)
  t.false(child.isStarting(), 'calls do not wait for a process that fails to start')
  world.canStart = true
  await until(() => world.spawned.length > 0)
  await after(3 * RETRY_MILLIS)
  t.deepEqual(await child.keepRunning(), await world.spawned[0]?.ready)
  t.is(world.spawned.length, 1)
})

test('a process that dies while it cannot start returns later', async (t) => {
  const { child, world } = await supervised(t)
  world.canStart = true
  t.true(E.isRight(await child.keepRunning()))
  world.canStart = false
  world.spawned[0]?.child.kill('SIGKILL')
  await until(() => world.attempts > 2)
  world.canStart = true
  await until(() => world.spawned.length === 2)
})

test('a kill ends the attempts', async (t) => {
  const { child, world } = await supervised(t)
  t.true(E.isLeft(await child.keepRunning()))
  await child.kill()
  world.canStart = true
  await after(5 * RETRY_MILLIS)
  t.deepEqual(world.spawned, [])
})

test('a pause between two attempts holds the process back until it is resumed', async (t) => {
  const { child, world } = await supervised(t)
  t.true(E.isLeft(await child.keepRunning()))
  await child.pause?.()
  world.canStart = true
  await after(5 * RETRY_MILLIS)
  t.is(world.spawned.length, 0)
  await child.resume()
  await until(() => world.spawned.length === 1)
})
