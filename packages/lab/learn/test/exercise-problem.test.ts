import test from 'ava'
import type { ClusterLogins, InstanceStatus } from '@hsmlab/operator-api'
import { type Exercise, exerciseProblem, EXERCISES } from '../src/index.ts'

type Instance = Readonly<{ zones?: string; keys?: number; changed?: string; folder?: string; slowZone?: string }>

const problemOf = (exercise: Exercise, instance: Instance, stepsDone = 0): string | undefined => {
  const { zones = 'abc', keys = 0, changed, folder = '.hsmlab', slowZone } = instance
  const clusterId = 'cluster-1'
  const status = {
    dataDirectory: `/home/ann/${folder}`,
    clusters: [{ clusterId, hsms: [...zones].map((zone) => ({ availabilityZone: `us-east-1${zone}`, keys })) }],
    faults: slowZone === undefined ? [] : [{ fault: { fault: 'latency', places: [slowZone] }, text: 'latency' }],
  } as unknown as InstanceStatus
  const logins = ['admin', 'user1'].map((username) => ({ username, state: username === changed ? 'changed' : 'holds' }))
  const done = Array.from({ length: stepsDone }, () => ({ atMicros: 0, note: '' }))
  return exerciseProblem({ exercise, done }, status, [{ clusterId, logins } as unknown as ClusterLogins])
}

const commandsOf = ({ steps }: Exercise): string => steps.map(({ command, look }) => `${command}\n${look}`).join('\n')

for (const exercise of EXERCISES) {
  const { name, own } = exercise
  const folder = own?.folder ?? '.hsmlab'
  const isEmpty = own?.options?.includes('--empty') === true

  test(`${name} is refused exactly if its commands have a password that was changed`, (t) => {
    for (const changed of ['admin', 'user1']) {
      const isNeeded = !isEmpty && commandsOf(exercise).includes(`${changed}:`)
      t.is(problemOf(exercise, { changed, folder })?.includes(`password of ${changed}`) ?? false, isNeeded)
    }
  })

  test(`${name} changes a whole cluster only on an instance without keys of the user`, (t) => {
    if (/configure-|disconnect|quorum|create-hsm|chaos heal$|alias\/hsmlab/m.test(commandsOf(exercise))) t.truthy(own)
    t.is(problemOf(exercise, { keys: 1 }) !== undefined, own !== undefined)
    t.is(problemOf(exercise, {}) !== undefined, isEmpty)
    t.is(problemOf(exercise, { keys: 1, folder }), undefined)
    t.is(problemOf(exercise, { keys: 1 }, 1), undefined)
  })
}

test('lose-a-zone needs its zone without faults of the user, and two other HSMs', (t) => {
  const isRefused = (instance: Instance, stepsDone = 0): boolean =>
    EXERCISES.some((each) => each.name === 'lose-a-zone' && problemOf(each, instance, stepsDone) !== undefined)
  t.deepEqual(
    ['a', 'ab', 'aab', 'bc', 'abc', 'abca'].map((zones) => isRefused({ zones })),
    [true, true, true, true, false, false],
  )
  t.true(isRefused({ slowZone: 'us-east-1a' }, 1))
  t.false(isRefused({ slowZone: 'us-east-1a' }, 2))
  t.false(isRefused({ slowZone: 'us-east-1b' }))
})
