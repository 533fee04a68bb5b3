import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { listenAddressText, readListenAddress } from '@hsmlab/adapter-node/local'
import { readOrigins } from '../src/addresses/allowed-origins.ts'
import { instanceFileOf } from '../src/data-folder/instance-file.ts'
import { instanceSockets } from '../src/data-folder/instance-sockets.ts'
import { instanceVariables } from '../src/data-folder/instance-variables.ts'
import { clearRefusal, storedRefusal, storeRefusal } from '../src/link/refusal.ts'
import { consoleAccess } from '../src/operator/console-access.ts'
import { writeSwitches } from '../src/switches/write-switches.ts'
import { filesIn, folderWith } from './support/folders.ts'
import { right } from './support/results.ts'

test('a switch replaces its own setting in the clients that have it, and keeps their other settings', async (t) => {
  const root = folderWith(t)
  const settingsOf = (tool: string): unknown => JSON.parse(filesIn(root)[`etc/cloudhsm-${tool}.cfg`] ?? '')
  right(await writeSwitches(root, { copyObject: true }))
  for (const isOn of [false, true]) {
    right(await writeSwitches(root, { keyAvailabilityCheck: isOn, certificateStorage: true }))
    t.like(settingsOf('pkcs11'), {
      clusters: [{ cluster: { options: { disable_key_availability_check: !isOn, enable_copy_object: true } } }],
    })
    t.like(settingsOf('jce'), {
      clusters: [
        { cluster: { options: { disable_key_availability_check: !isOn, enable_certificate_storage: undefined } } },
      ],
    })
  }
})

test('a switch does not overwrite settings that cannot be parsed', async (t) => {
  const files = { 'etc/cloudhsm-pkcs11.cfg': '{' }
  const root = folderWith(t, files)
  t.true(E.isLeft(await writeSwitches(root, { copyObject: true })))
  t.deepEqual(filesIn(root), files)
})

test('origins are normalized as in a browser, and one invalid origin refuses the list', (t) => {
  t.deepEqual(readOrigins('HTTP://App.test:80/, https://*.test:443,https://app.test:80,'), [
    'http://app.test',
    'https://*.test',
    'https://app.test:80',
  ])
  for (const wrong of ['app.test', 'http://app.test/path', 'http://*.*.test', 'http://user@app.test'])
    t.is(readOrigins(`*,${wrong}`), undefined)
})

test('a listen address is an IP address or localhost, with an optional port from 1 to 65535', (t) => {
  t.deepEqual(
    ['::1', '[::1]:1', 'localhost:65535']
      .map(readListenAddress)
      .map((address) => address && listenAddressText(address)),
    ['[::1]:2223', '[::1]:1', 'localhost:65535'],
  )
  for (const wrong of ['', 'app.test', 'localhost:0', 'localhost:65536']) t.is(readListenAddress(wrong), undefined)
})

test('the console keeps its token and its CA, replaces a damaged token, and refuses invalid variables', async (t) => {
  const root = folderWith(t, { 'keys/console-token': 'abc' })
  const accessWith = (environment = {}) => consoleAccess(root, 'localhost', environment)
  const { token, ca } = right(await accessWith())
  t.regex(token, /^[\da-f]{32}$/)
  t.like(right(await accessWith({ HSMLAB_API_TOKEN: ' ' })), { token, ca })
  t.is(right(await accessWith({ HSMLAB_API_TOKEN: 'a'.repeat(32) })).token, 'a'.repeat(32))
  for (const wrong of [{ HSMLAB_API_TOKEN: 'short' }, { HSMLAB_CONSOLE_NAMES: 'app.test,app.test:80' }])
    t.true(E.isLeft(await accessWith(wrong)))
})

test('programs get the endpoint and the Region, and credentials only without IAM', (t) => {
  const file = instanceFileOf((name) => name, 'http://127.0.0.1:1', undefined, 'eu-west-1')
  for (const hasIam of [false, true]) {
    const variables = Object.fromEntries(
      instanceVariables(file, 'data', hasIam).map(({ name, value }) => [name, value]),
    )
    t.like(variables, { AWS_ENDPOINT_URL: file.endpoint, AWS_REGION: file.region, AWS_DEFAULT_REGION: file.region })
    t.is('AWS_ACCESS_KEY_ID' in variables, !hasIam)
  }
})

test('a shared folder gets the PKCS#11 socket, and never the control socket', (t) => {
  const socket = instanceSockets('/data', { sharedFolder: '/shared' })
  t.deepEqual(['pkcs11.sock', 'control.sock'].map(socket), ['/shared/pkcs11.sock', '/data/control.sock'])
})

test('a folder remembers only the final refusals of the operator', async (t) => {
  const root = folderWith(t)
  const stored = []
  for (const code of [
    'ServiceUnknown',
    'StaleFolder',
    'AlreadyRunning',
    'SettingsChanged',
    'WrongVersion',
    'ClockOff',
  ] as const) {
    await storeRefusal(root, { code, message: '' })
    if ((await storedRefusal(root)) !== undefined) stored.push(code)
    await clearRefusal(root)
  }
  t.deepEqual(stored, ['ServiceUnknown', 'StaleFolder', 'AlreadyRunning'])
})
