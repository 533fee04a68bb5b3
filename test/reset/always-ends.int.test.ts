import { writeFile } from 'node:fs/promises'
import test from 'ava'
import { type FaultName, faultNames, isLasting } from '@hsmlab/operator-api'
import { NODE } from '@hsmlab/ports/programs'
import { bin, makeHome, startInstance } from '../support/instance.ts'
import { ownAddress } from '../support/network.ts'
import { run } from '../support/run.ts'
import { casesOf } from './fault-cases.ts'
import { OPEN_WORK } from './open-work.ts'
import { checkStop, leaveBehind, resetRounds } from './rounds.ts'
import { openScene } from './scene.ts'

/** A checkpoint waits seconds for some faults. always-ends.long.ts combines it with all of them. */
const { 'a queued checkpoint': queuedCheckpoint, ...others } = OPEN_WORK
const QUICK_WORK = Object.values(others)
/** The lasting faults share this many rounds. */
const ROUNDS = 8

test.serial('a reset returns to the checkpoint under every fault, with every kind of open work', async (t) => {
  const listen = ownAddress()
  const scene = await openScene(t, await startInstance(t, { args: ['--listen', listen] }), listen)
  const check = await resetRounds(scene)
  const faults = faultNames.map((name) => casesOf(name, scene.hsm)[0])
  // These faults stop or restart an HSM, so each needs one that runs and has no delays.
  const isAlone = faults.map((fault) => !isLasting(fault) || /^kill|^self-test/.test(fault.fault))
  for (const fault of faults.filter((_, at) => isAlone[at])) await check(t, [fault], [OPEN_WORK['AWS calls']])
  const shared = faults.filter((_, at) => !isAlone[at])
  for (let round = 0; round < ROUNDS; round += 1) {
    await check(
      t,
      shared.filter((_, at) => at % ROUNDS === round),
      QUICK_WORK,
    )
  }
  await check(t, [{ fault: 'pause-service', service: 'audit' }], [queuedCheckpoint])
})

test.serial('SIGTERM stops an instance whose faults hold up every kind of open work', async (t) => {
  const listen = ownAddress()
  const instance = await startInstance(t, { permanent: true, args: ['--allow-reset', '--listen', listen] })
  const scene = await openScene(t, instance, listen)
  const names: ReadonlyArray<FaultName> = ['pause-az', 'pause-service', 'disk-slow', 'latency', 'call', 'aws']
  const faults = names.flatMap((name) => casesOf(name, scene.hsm))
  t.teardown(await leaveBehind(scene, faults, Object.values(OPEN_WORK)))
  await checkStop(t, instance, 'SIGTERM')
})

test.serial('a process that has printed "Stopped." exits, although a timer is left', async (t) => {
  const { file, data } = await makeHome(t)
  // The first output shows that the instance is ready.
  const preload = `setInterval(() => {}, 5000)
    const write = process.stdout.write.bind(process.stdout)
    process.stdout.write = (...args) => { if (args[0] !== '') process.kill(process.pid, 'SIGTERM'); process.stdout.write = write; return write(...args) }`
  await writeFile(file('timer.cjs'), `if (require('node:worker_threads').isMainThread) { ${preload} }`)
  const up = ['up', '--json', '--empty', '--no-console', '--port', '0', '--data', data]
  const { status, stderr } = await run(NODE, ['--require', file('timer.cjs'), bin('hsmlab'), ...up])
  t.is(status, 0, stderr)
  t.regex(stderr, /Stopped\.\n$/)
})
