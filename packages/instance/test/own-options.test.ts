import { resolve } from 'node:path'
import test from 'ava'
import { differences, furtherOptions, hasOwnState } from '../src/private/own-options.ts'

const RUN = { port: 4590, empty: false, realTime: false, environment: {} }

test('options that the run has already are no difference, however their paths are written', (t) => {
  const run = { ...RUN, strict: true, fixturesFile: 'keys.yaml', switches: { copyObject: true } }
  const own = {
    strict: true,
    mode: 'FIPS',
    fixturesFile: resolve('keys.yaml'),
    switches: { copyObject: true },
  } as const
  t.deepEqual(differences(own, run), {})
  t.deepEqual(differences({ strict: true }, { ...RUN, environment: { HSMLAB_STRICT: 'true' } }), {})
})

test('each other option is a difference, with an absolute path', (t) => {
  const run = { ...RUN, strict: true, switches: { copyObject: true } }
  t.deepEqual(differences({ strict: false, iamFile: 'iam.json', switches: { certificateStorage: true } }, run), {
    strict: false,
    iamFile: resolve('iam.json'),
    switches: { certificateStorage: true },
  })
  t.deepEqual(differences({ mode: 'FIPS' }, { ...RUN, stateFile: 'state' }), { mode: 'FIPS' })
})

test('a variable is a difference if the suite has set it, and not if the suite has inherited it', (t) => {
  const environment = { HSMLAB_STRICT: 'false', HSMLAB_MODE: 'NON_FIPS' }
  t.deepEqual(differences({ environment }, { ...RUN, strict: true }), { strict: false, mode: 'NON_FIPS' })
  t.deepEqual(differences({ environment }, { ...RUN, strict: true, mode: 'FIPS', environment }), {})
})

test('a suite that turns rules off does not get the instance of a run with the default rules', (t) => {
  t.deepEqual(differences({ strict: false }, RUN), { strict: false })
  t.deepEqual(differences({ environment: { HSMLAB_ALLOW_RULE: 'failover' } }, RUN), { allowedRules: ['failover'] })
  t.deepEqual(differences({ allowedRules: [] }, { ...RUN, allowedRules: ['failover'] }), {})
})

test('a further instance combines the options of the run and the suite, and shares no address with the run', (t) => {
  const run = { ...RUN, strict: true, listen: '127.0.0.1', fixturesFile: 'keys.yaml', switches: { copyObject: true } }
  const own = { switches: { certificateStorage: true } }
  t.false(hasOwnState(own))
  t.true(hasOwnState({ empty: true }))
  t.like(furtherOptions(run, own, 'saved'), {
    strict: true,
    port: 0,
    listen: undefined,
    stateFile: 'saved',
    fixturesFile: undefined,
    switches: { copyObject: true, certificateStorage: true },
  })
})

test('a suite takes the home Region of the run, unless it names another one', (t) => {
  const run = { ...RUN, environment: { HSMLAB_REGION: 'eu-west-1' } }
  t.deepEqual(differences({ regions: [] }, run), {})
  t.deepEqual(differences({ regions: ['eu-west-1'] }, run), {})
  t.deepEqual(differences({ environment: { HSMLAB_REGION: 'us-east-1' } }, run), { regions: ['us-east-1'] })
})
