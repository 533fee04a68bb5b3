import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { followClusters } from '@hsmlab/client'
import { rememberClusters } from '@hsmlab/client-proxy'
import { callClient, serveCalls, SILENCE_MILLIS_MAX } from '@hsmlab/control-channel'
import { type LocalHandlers, serveLocal } from '@hsmlab/operator-api'
import { sleep } from '@hsmlab/ports'
import { SECRETS } from '../../src/check/secrets.ts'
import { buildCluster } from '../../src/cluster/build-cluster.ts'
import { drive, pass } from '../../src/cluster/drive.ts'
import { CLIENT_ZONE, CONTROL_ZONE } from '../../src/cluster/places.ts'
import { type Process, startProcess } from '../../src/cluster/process.ts'
import { type Cryptography, newWorld } from '../../src/cluster/world.ts'
import { ground } from '../../src/ground.ts'
import { rngFrom } from '../../src/random/rng.ts'

const METHODS = {
  change: {
    params: t.strict({ id: t.number, secret: t.string, millis: t.number }),
    result: t.strict({ id: t.number }),
  },
  read: { params: t.strict({ lines: t.number, size: t.number }), event: t.string, result: t.strict({}) },
} as const

const ROUGH = { loss: 0.15, duplicate: 0.2, reorder: 0.3, replay: 0.2, alter: 0.05, delayMax: 300 }

/** A service that counts how often each change has run, and its caller. Both can be killed and started. */
const serviceAndCaller = (seed: string, cryptography: Cryptography = 'stand-in') => {
  const world = newWorld(ground, seed, cryptography)
  const [serviceKey, callerKey] = [world.verifier.x25519.generate(), world.verifier.x25519.generate()]
  const runs = new Map<number, number>()
  let incarnation = 0
  let service: Process | undefined
  const begin = (name: string, zone: string) =>
    startProcess(world, name, zone, { incarnation: (incarnation += 1), wallShiftMicros: () => 0 })

  const start = (): void => {
    if (service?.isAlive() === true) return
    const own = (service = begin('controller', CONTROL_ZONE))
    const handlers: LocalHandlers<typeof METHODS> = {
      change: async ({ id, millis }) => {
        runs.set(id, (runs.get(id) ?? 0) + 1)
        await sleep(own.clock, millis)
        return E.right({ id })
      },
      read: async ({ lines, size }, { emit }) => {
        for (let line = 0; line < lines; line += 1) await emit(String(line).padEnd(size))
        return E.right({})
      },
    }
    serveCalls(own, {
      service: 'controller',
      ownKey: serviceKey,
      callerKey: callerKey.publicKey,
      serve: (connection) => serveLocal(METHODS, { handlers, ended: () => undefined }, connection),
    })
  }
  const caller = (ownKey = callerKey) =>
    callClient(begin('region', CLIENT_ZONE), {
      service: 'controller',
      methods: METHODS,
      once: ['change'],
      ownKey,
      serviceKey: serviceKey.publicKey,
      restartMillis: 5000,
    })
  start()
  return { world, runs, start, caller, service: () => service }
}

const change = (id: number, millis = 0) => ({ id, secret: SECRETS.user, millis })

const history = async (seed: string, cryptography: Cryptography) => {
  const { world, runs, start, caller, service } = serviceAndCaller(seed, cryptography)
  const { network } = world.bus
  const rng = rngFrom(seed)
  const { call } = caller()
  const outcome = { answered: 0, refused: 0, violations: [] as string[] }
  const later = (heal: () => void): void => void world.clock.after(rng.between(10, 15_000), heal)
  const faults = [
    () => {
      service()?.kill()
      later(start)
    },
    () => later(service()?.pause() ?? start),
    () => later(network.cut(CLIENT_ZONE, CONTROL_ZONE)),
    () => later(network.cut(CONTROL_ZONE, CLIENT_ZONE)),
    () => {
      network.setFaults(ROUGH)
      later(network.calm)
    },
  ] as const
  const ask = async (id: number): Promise<void> => {
    const lines: string[] = []
    const isChange = rng.happens(0.7)
    const answer = isChange
      ? await call('change', change(id, rng.between(0, 2000)))
      : await call('read', { lines: 6, size: rng.happens(0.1) ? 100_000 : 10 }, (line) => void lines.push(line.trim()))
    outcome[E.isRight(answer) ? 'answered' : 'refused'] += 1
    const isRight = E.isLeft(answer)
      ? answer.left.code === 'ServiceAway' && '012345'.startsWith(lines.join(''))
      : isChange
        ? runs.get(id) === 1 && 'id' in answer.right && answer.right.id === id
        : lines.join('') === '012345'
    if (!isRight) outcome.violations.push(`call ${id}: ${JSON.stringify([answer, lines])}`)
  }

  const calls: Array<Promise<void>> = []
  for (let step = 0; step < 60; step += 1) {
    if (rng.happens(0.12)) rng.pick(faults)()
    else calls.push(ask(step))
    await world.clock.advance(rng.between(0, 1200))
  }
  await world.clock.advance(15_000)
  await drive(world, Promise.all(calls))
  const last = await drive(world, call('change', change(-1)))
  if (E.isLeft(last)) outcome.violations.push('no answer after all faults have ended')
  for (const [id, count] of runs) if (count > 1) outcome.violations.push(`change ${id} has run ${count} times`)
  return { ...outcome, violations: [...outcome.violations, ...world.misuse] }
}

test('under faults, calls complete, changes run at most once, replies arrive intact and in order, and no secret leaks', async (check) => {
  let [answered, refused] = [0, 0]
  for (let seed = 1; seed <= 30; seed += 1) {
    const result = await history(`calls ${seed}`, seed === 1 ? 'real' : 'stand-in')
    check.deepEqual(result.violations, [], `seed ${seed}`)
    answered += result.answered
    refused += result.refused
  }
  check.log(`${answered} calls answered, ${refused} refused`)
  check.true(answered > refused && refused > 0)
})

test('a one-minute call completes, but a call to a paused service times out', async (check) => {
  const { world, caller, service } = serviceAndCaller('slow')
  const { call } = caller()
  check.deepEqual(await drive(world, call('change', change(1, 60_000))), E.right({ id: 1 }))
  service()?.pause()
  let answer: unknown
  void call('change', change(2)).then((given) => (answer = given))
  check.true(await pass(world, SILENCE_MILLIS_MAX + 2000, () => answer !== undefined))
  check.like(answer, { left: { code: 'ServiceAway' } })
})

test('a read-only call is answered by the new process after a service restarts', async (check) => {
  const { world, caller, service, start } = serviceAndCaller('restart')
  const { call } = caller()
  await drive(world, call('change', change(1)))
  service()?.kill()
  world.clock.after(3000, start)
  check.deepEqual(await drive(world, call('read', { lines: 0, size: 0 })), E.right({}))
})

test('a caller without the pinned key changes nothing', async (check) => {
  const { world, caller, runs } = serviceAndCaller('stranger', 'real')
  const answer = await drive(world, caller(world.verifier.x25519.generate()).call('change', change(1)))
  check.like(answer, { left: { code: 'ServiceAway' } })
  check.is(runs.size, 0)
})

test('a request that is too large for the bus is rejected with that reason', async (check) => {
  const { world, caller } = serviceAndCaller('long')
  const answer = await drive(world, caller().call('change', { ...change(1), secret: 'x'.repeat(1_000_000) }))
  check.like(answer, { left: { code: 'LineTooLong' } })
})

test('a client proxy gets the correct cluster CA from the controller despite network faults', async (check) => {
  const world = newWorld(ground, 'anchors', 'stand-in')
  const options = { syncPeriodMillis: 500, waivedFor: [], hasSecondProxy: false, snapshots: true }
  const { cluster, image } = await drive(world, buildCluster(world, options))
  const { trustAnchor, controllerKeys } = image().trust
  const clusterId = cluster.controller.cluster()?.clusterId ?? ''
  world.bus.network.setFaults({ ...ROUGH, alter: 0.3 })
  const asked = Array.from({ length: 20 }, (_, incarnation) => {
    const proxy = startProcess(world, `proxy ${incarnation}`, CLIENT_ZONE, { incarnation, wallShiftMicros: () => 0 })
    const follower = followClusters(
      { ...proxy, lastKnown: new Map<string, string>() },
      controllerKeys.signing.publicKey,
    )
    return rememberClusters(proxy.clock, follower)().then(({ customerCas }) => customerCas.get(clusterId))
  })
  const replies = (await drive(world, Promise.all(asked))).filter((each) => each !== undefined)
  check.true(replies.length > 10)
  check.deepEqual(new Set(replies), new Set([trustAnchor]))
})
