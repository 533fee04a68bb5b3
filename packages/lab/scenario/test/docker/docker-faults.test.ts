import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type Fault, readFault } from '@hsmlab/operator-api'
import { type CompositionChoice, type DockerFaults, dockerFaults, findComposition } from '../../src/index.ts'
import { fakeDocker } from './fake-docker.ts'

const got = <A>(answer: E.Either<unknown, A>): A => {
  if (E.isLeft(answer)) throw new Error(JSON.stringify(answer.left))
  return answer.right
}
const faultOf = (values: object): Fault => got(readFault(values))
const inject = async (faults: DockerFaults, values: object): Promise<string> =>
  got(await faults.inject(faultOf(values))).id ?? ''

const started = async () => {
  const fake = fakeDocker({ project: 'a', folder: '/a' }, { project: 'b', folder: '/b' })
  const composition = got(await findComposition(fake.docker, { folder: '/a' }))
  return { ...fake, composition, faults: dockerFaults(composition) }
}

const ZONE = 'us-east-1a'
const OF_ZONE = ['a/nats-us-east-1a', 'a/hsm-node-us-east-1a']

test('killing a zone stops its NATS server and HSM node, and healing starts the server first', async (t) => {
  const { faults, done, harmed } = await started()
  const id = await inject(faults, { fault: 'kill-az', zone: ZONE })
  t.deepEqual(harmed(), OF_ZONE)
  got(await faults.heal(id))
  t.deepEqual(
    done.slice(2),
    OF_ZONE.map((each) => `start ${each}`),
  )
})

test('a container recovers only when all its faults are healed, in any order', async (t) => {
  const all = [
    { fault: 'kill-az', zone: ZONE },
    { fault: 'pause-az', zone: ZONE },
    { fault: 'cut', places: ZONE },
  ]
  const orders = [
    [0, 1, 2],
    [0, 2, 1],
    [1, 0, 2],
    [1, 2, 0],
    [2, 0, 1],
    [2, 1, 0],
  ]
  for (const [begins, ends] of orders.flatMap((one) => orders.map((other) => [one, other] as const))) {
    const { faults, harmed } = await started()
    const ids: string[] = []
    for (const i of begins) ids[i] = await inject(faults, all[i] ?? {})
    for (const i of ends) {
      t.deepEqual(harmed(), OF_ZONE)
      got(await faults.heal(ids[i] ?? ''))
    }
    t.deepEqual(harmed(), [])
  }
})

test('a heal fails if a container exits again, and names the containers that another fault keeps down', async (t) => {
  const { composition, docker } = await started()
  const exiting: typeof docker = async (args) => (args.join(' ') === 'start a/client-proxy' ? '' : docker(args))
  const faults = dockerFaults({ ...composition, docker: exiting }, undefined, 50)
  t.like(await faults.heal(await inject(faults, { fault: 'kill-service', service: 'proxy' })), {
    left: {
      code: 'NotBack',
      message: 'Not back after 0.05 s: client-proxy. See: docker compose -p a logs client-proxy',
    },
  })
  const zone = await inject(faults, { fault: 'kill-az', zone: ZONE })
  await inject(faults, { fault: 'kill-service', service: 'nats' })
  t.deepEqual(got(await faults.heal(zone)).notBack, [{ target: `nats-${ZONE}` }, { target: `hsm-node-${ZONE}` }])
})

test('a restart leaves nothing to heal', async (t) => {
  const { faults, done } = await started()
  t.is(await inject(faults, { fault: 'restart-service', service: 'proxy' }), '')
  t.deepEqual(done, ['kill a/client-proxy', 'start a/client-proxy'])
})

test('a later run finds and repairs the faults that an earlier run left active', async (t) => {
  const { faults, composition, harmed } = await started()
  await inject(faults, { fault: 'kill-service', service: 'nats' })
  await inject(faults, { fault: 'pause-service', service: 'proxy' })
  const later = dockerFaults(composition)
  t.like(got(await later.harmed()), [
    { service: 'client-proxy', state: 'paused', fix: 'docker compose -p a unpause client-proxy' },
    { service: 'nats-us-east-1a', state: 'stopped' },
    { service: 'nats-us-east-1b', state: 'stopped' },
  ])
  got(await later.healAll())
  t.deepEqual(harmed(), [])
})

test('a run heals its own faults at its end, and leaves the containers that the user has stopped', async (t) => {
  const { faults, composition, harmed } = await started()
  await inject(dockerFaults(composition), { fault: 'pause-service', service: 'proxy' })
  await inject(faults, { fault: 'kill-az', zone: ZONE })
  got(await faults.healOwn())
  t.deepEqual(harmed(), ['a/client-proxy'])
})

test('faults that docker cannot reproduce exactly are left to hsmlab', async (t) => {
  const { faults } = await started()
  for (const values of [
    { fault: 'cut', places: ZONE, oneWay: true },
    { fault: 'cut', places: ZONE, from: 'proxy' },
    { fault: 'cut', places: 'us-east-1a,us-east-1b' },
    { fault: 'cut', places: 'controller' },
    { fault: 'latency', places: ZONE, millis: 5 },
    { fault: 'kill-hsm', hsm: 'hsm-abcdefghijk' },
  ]) {
    t.false(faults.canDo(faultOf(values)), JSON.stringify(values))
  }
})

test("a fault on an unknown zone is refused with the zone's name", async (t) => {
  const { faults } = await started()
  t.like(await faults.inject(faultOf({ fault: 'kill-az', zone: 'us-west-2a' })), {
    left: { message: 'docker cannot do kill-az us-west-2a' },
  })
})

test('a composition is selected by name, data folder or nearest folder, and an ambiguous choice is refused', async (t) => {
  const { docker } = fakeDocker(
    { project: 'root', folder: '/lab', data: '/data' },
    { project: 'example', folder: '/lab/example' },
    { project: 'one', folder: '/twice' },
    { project: 'two', folder: '/twice' },
  )
  const found = async (choice: CompositionChoice): Promise<string> => {
    const answer = await findComposition(docker, choice)
    return E.isRight(answer) ? answer.right.project : answer.left.message
  }
  t.is(await found({ folder: '/lab/docs' }), 'root')
  t.is(await found({ folder: '/lab/example' }), 'example')
  t.is(await found({ folder: '/lab/example', data: '/data' }), 'root')
  t.is(await found({ folder: '/twice', project: 'two' }), 'two')
  t.regex(await found({ folder: '/twice' }), /^Several Compose projects run in \/twice: one .* COMPOSE_PROJECT_NAME/)
  t.regex(await found({ folder: '/laboratory' }), /^No Compose project .* docker compose up[^]* root in \/lab,/)
})

test('in another home Region, a zone is mapped to its containers by its position', async (t) => {
  const { composition, harmed } = await started()
  const faults = dockerFaults(composition, 'ap-northeast-1')
  t.false(faults.canDo(faultOf({ fault: 'kill-az', zone: ZONE })))
  await inject(faults, { fault: 'kill-az', zone: 'ap-northeast-1c' })
  t.deepEqual(harmed(), ['a/nats-us-east-1b', 'a/hsm-node-us-east-1b'])
})
