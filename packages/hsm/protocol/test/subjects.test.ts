import test from 'ava'
import { type HsmPlace, subjects } from '../src/index.ts'

const HSM: HsmPlace = { hsmId: 'hsm-1', availabilityZone: 'zone-1' }
const {
  helloAt,
  proxyFrames,
  controlHandshake,
  controlFrames,
  controllerFrames,
  memberships,
  reach,
  log,
  calls,
  ...ofHsm
} = subjects

/** The subjects that only the services of one zone serve or publish to. */
const ofZone: ReadonlyArray<string> = [
  ...Object.values(ofHsm).map((subject) => subject(HSM)),
  proxyFrames('proxy-1', 'zone-1'),
  controlHandshake('zone-1'),
  controlFrames('zone-1'),
  controllerFrames('controller-1', 'zone-1'),
  log('cluster-1', HSM),
]
const names = [...ofZone, helloAt('10.0.0.12'), memberships, reach, calls('controller')]

test('all subjects are distinct', (t) => {
  t.is(new Set(names).size, names.length)
})

test('subjects are valid NATS subjects: tokens of letters, digits and dashes, without wildcards', (t) => {
  for (const name of names) t.regex(name, /^[a-z0-9-]+(\.[a-z0-9-]+)+$/)
})

test('subjects that are restricted to a zone have the zone as their second token', (t) => {
  for (const name of ofZone) t.is(name.split('.')[1], 'zone-1', name)
})

test('each octet of an address is a token, and the third identifies the zone', (t) => {
  t.is(helloAt('10.0.2.12'), 'eni.10.0.2.12.hello')
})
