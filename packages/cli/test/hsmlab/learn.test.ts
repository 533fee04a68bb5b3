import test, { type ExecutionContext } from 'ava'
import type { ActiveFault, InstanceStatus } from '@hsmlab/operator-api'
import { controlledBy, KILLED } from '../support/control-server.ts'
import { hsmlab } from '../support/run-hsmlab.ts'

const HSM = {
  hsmId: 'hsm-aaaaaaaaaaa',
  availabilityZone: 'us-east-1b',
  eniIp: '10.0.2.10',
  state: 'ACTIVE',
  chaos: 'none',
}
const STATUS = {
  version: '0.1.0',
  pid: 1,
  dataDirectory: "/home/ann/it's here",
  startedAtMicros: 1,
  controllerPosition: 0,
  keysInOneZone: 0,
  clusters: [
    {
      clusterId: 'cluster-aaaaaaaaaaa',
      state: 'ACTIVE',
      hsmType: 'hsm2m.medium',
      mode: 'FIPS',
      availabilityZones: ['us-east-1a', 'us-east-1b'],
      hsms: [HSM],
    },
  ],
  faults: [],
} as unknown as InstanceStatus

/** Returns the data folder of a fake instance in which the first step of key-on-one-hsm is done. */
const withTwoZonesKilled = async (t: ExecutionContext): Promise<string> => {
  const { data, shown } = await controlledBy(t, STATUS)
  shown.logins = STATUS.clusters.map(({ clusterId }) => ({
    clusterId,
    logins: [{ username: 'user1', state: 'holds' }],
  }))
  shown.faults = ['us-east-1b', 'us-east-1c'].map(
    (zone) => ({ ...KILLED, id: zone, fault: { fault: 'kill-az', zone } }) as ActiveFault,
  )
  return data
}

test('learn lists the exercises with their progress', async (t) => {
  const data = await withTwoZonesKilled(t)
  const { code, output } = await hsmlab(data, 'learn')
  t.is(code, 0)
  t.regex(output, /key-on-one-hsm +1 of 4 +A key on one HSM only\n/)
  t.regex(output, /^○ +sign-a-file [^]*Continue with: hsmlab learn sign-a-file/)
  const { json } = await hsmlab(data, 'learn --json')
  t.is((json as { exercises: unknown[] }).exercises.length, 10)
  t.like((await hsmlab(data, 'learn key-on-one-hsm --json')).json, { name: 'key-on-one-hsm', done: 1 })
})

test('learn EXERCISE shows the completed steps and the next step, and exits on Ctrl-C', async (t) => {
  const data = await withTwoZonesKilled(t)
  let stop = (): void => undefined
  const { code, output } = await hsmlab(data, `learn key-on-one-hsm --data ${data}`, {
    onStopSignal: (run) => void (stop = run),
    onOutput: (text) => {
      if (text.includes('○')) stop()
    },
  })
  t.is(code, 0)
  t.regex(output, /eval "\$\(hsmlab env --data '\/home\/ann\/it'\\''s here'\)"/)
  t.regex(output, /✓ [\d-]+ [\d:]+ {2}Take two zones away {2}kill-az us-east-1b and us-east-1c\n/)
  t.regex(output, /○ Make a key all the same\n/)
})

test('learn lists the valid names when an exercise is unknown', async (t) => {
  const { data } = await controlledBy(t, STATUS)
  const { code, errors } = await hsmlab(data, 'learn lose-zone')
  t.is(code, 2)
  t.regex(errors, /make-a-cluster, .*responsibilities/)
})

test('learn responsibilities includes figures from the running instance', async (t) => {
  const { data } = await controlledBy(t, STATUS)
  const { code, output } = await hsmlab(data, 'learn responsibilities')
  t.is(code, 0)
  t.regex(output, /How many HSMs, and where\n.* You\n.* You\n.* AWS\n.* 1 HSM in 1 zone; one fault stops you\n/)
  t.regex(output, /AWS: takes them; You: restore them/)
  t.notRegex(output, /.{81}/)
})
