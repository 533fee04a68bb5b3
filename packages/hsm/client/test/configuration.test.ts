import { fc, testProp } from '@fast-check/ava'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { clientSettings, type ConfiguredCluster, librarySettings } from '../src/configuration.ts'
import { readClientConfiguration } from '../src/read-configuration.ts'

const published = {
  clusters: [
    {
      type: 'hsm1',
      cluster: {
        hsm_ca_file: '/opt/cloudhsm/etc/customerCA.crt',
        servers: [
          { hostname: '10.0.1.12', port: 2223, enable: true },
          { hostname: '10.0.2.7', port: 2223, enable: false },
        ],
        options: { disable_key_availability_check: false },
      },
    },
  ],
  logging: {
    log_type: 'file',
    log_file: '/opt/cloudhsm/run/cloudhsm-pkcs11.log',
    log_level: 'info',
    log_interval: 'daily',
  },
}

const [cluster] = published.clusters as unknown as readonly [ConfiguredCluster]
const withOptions = (options: ConfiguredCluster['cluster']['options']): ConfiguredCluster => ({
  ...cluster,
  cluster: { ...cluster.cluster, ...(options === undefined ? {} : { options }) },
})

const read = (json: unknown) => readClientConfiguration(JSON.stringify(json, undefined, 2))
const problem = (json: unknown): string => {
  const found = read(json)
  if (E.isLeft(found)) return `${found.left.line}: ${found.left.message}`
  return found.right.unknown.map(({ line, message }) => `${line}: ${message}`).join('\n')
}
const withCluster = (cluster: object) => ({ clusters: [{ type: 'hsm1', cluster }] })
const whole = { hsm_ca_file: 'x', servers: [] }

test("a file in AWS's published format is read unchanged", (t) => {
  t.deepEqual(read(published), E.right({ configuration: published, unknown: [] }))
})

test('logging is optional, and unknown settings are kept and reported', (t) => {
  const own = { clusters: published.clusters, more: 1 }
  const unknown = [{ line: 25, message: 'there is no setting more: it has no effect' }]
  t.deepEqual(read(own), E.right({ configuration: { logging: {}, ...own }, unknown }))
})

test("omitted members get the defaults of AWS's tools", (t) => {
  const own = { clusters: [{ cluster: { servers: [{ hostname: '10.0.1.12' }] } }] }
  const servers = [{ hostname: '10.0.1.12', port: 2223, enable: true }]
  const cluster = { hsm_ca_file: 'ca.crt', servers, options: {} }
  const configuration = { clusters: [{ type: 'hsm1', cluster }], logging: {} }
  t.deepEqual(readClientConfiguration(JSON.stringify(own), 'ca.crt'), E.right({ configuration, unknown: [] }))
  t.deepEqual(read({}), E.right({ configuration: { clusters: [], logging: {} }, unknown: [] }))
  t.is(problem(withCluster({ servers: [{}] })), '7: clusters.0.cluster.servers.0.hostname must be a text')
})

test('numbers and flags may be strings, keywords may be upper case, and null means unset', (t) => {
  const server = { hostname: '10.0.1.12', port: ' 2224', enable: 'False' }
  const options = { default_retry_mode: 'Off', disable_key_availability_check: 'true', enable_copy_object: null }
  const found = read({ clusters: [{ cluster: { servers: [server], options } }], logging: { log_level: 'DEBUG ' } })
  t.like(E.isRight(found) ? found.right.configuration : found, {
    clusters: [
      {
        cluster: {
          servers: [{ hostname: '10.0.1.12', port: 2224, enable: false }],
          options: { default_retry_mode: 'off', disable_key_availability_check: true },
        },
      },
    ],
    logging: { log_level: 'debug' },
  })
  t.is(
    problem(withCluster({ servers: [{ ...server, port: 'ssh' }] })),
    '9: clusters.0.cluster.servers.0.port must be a number',
  )
})

test('a file that was never configured has no address', (t) => {
  const found = read(withCluster({ servers: [{ hostname: '%%HSM_IP_ADDRESS%%' }] }))
  const [first] = E.isRight(found) ? found.right.configuration.clusters : []
  t.deepEqual(first === undefined ? undefined : clientSettings(first, '').servers, [])
})

test('a misspelled or misplaced setting is reported with a suggestion', (t) => {
  t.is(
    problem(withCluster({ ...whole, options: { disable_key_availabilty_check: true } })),
    '9: there is no setting disable_key_availabilty_check: did you mean disable_key_availability_check?',
  )
  t.is(
    problem(withCluster({ ...whole, disable_key_availability_check: true })),
    '8: there is no setting disable_key_availability_check: it belongs in clusters.*.cluster.options',
  )
})

test('an invalid value is reported with its line and path', (t) => {
  t.is(
    problem(withCluster({ ...whole, servers: [{ hostname: 1 }] })),
    '9: clusters.0.cluster.servers.0.hostname must be a text',
  )
  t.is(
    problem(withCluster({ ...whole, options: { default_retry_mode: 'on' } })),
    '9: clusters.0.cluster.options.default_retry_mode must be standard or off',
  )
  t.is(problem([]), '1: the file must be an object')
})

test('only enabled servers are used, and the availability check and retries are on by default', (t) => {
  t.deepEqual(clientSettings(cluster, 'PEM'), {
    servers: ['10.0.1.12'],
    hsmCaCertificate: 'PEM',
    retryMode: 'standard',
  })
  t.is(librarySettings(cluster.cluster.options).keyAvailabilityCheck, true)
})

test('the options switch the availability check and the retries off', (t) => {
  const off = withOptions({ disable_key_availability_check: true, default_retry_mode: 'off' })
  t.is(clientSettings(off, '').retryMode, 'off')
  t.is(librarySettings(off.cluster.options).keyAvailabilityCheck, false)
  t.is(clientSettings(withOptions({}), '').retryMode, 'standard')
})

test('the options enable features that CloudHSM’s library has off by default', (t) => {
  t.deepEqual(librarySettings(), {
    keyAvailabilityCheck: true,
    ecdsaWithWeakHashFunction: false,
    certificateStorage: false,
    copyObject: false,
    ecdhWithoutKdf: false,
    aesKeyWrapMapping: 'off',
    acceptNotPrivate: true,
  })
  const on = librarySettings({
    enable_ecdsa_with_weak_hash_function: true,
    enable_certificate_storage: true,
    enable_copy_object: true,
    ecdh_without_kdf: true,
    aes_key_wrap_mapping: 'zero-pad',
  })
  t.like(on, { ecdsaWithWeakHashFunction: true, certificateStorage: true, copyObject: true })
  t.like(on, { ecdhWithoutKdf: true, aesKeyWrapMapping: 'zero-pad' })
})

testProp('arbitrary JSON is accepted or refused without an exception', [fc.jsonValue()], (t, json) => {
  t.true(['Left', 'Right'].includes(read(json)._tag))
})
