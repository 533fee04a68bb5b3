import { rmSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import { storedLogs } from '../src/repair/stored-logs.ts'
import { type Files, folderWith } from './support/folders.ts'

const KEY = toBase64(new Uint8Array(32))
const PAIR = { privateKey: KEY, publicKey: KEY }
/** The members of the key files of all three services. */
const KEYS = {
  logMacKey: KEY,
  rootKey: KEY,
  controllerSigningKey: KEY,
  signingKey: PAIR,
  channelKey: PAIR,
  doorKey: PAIR,
  racks: [],
}

const keyFile = (service: string, more: object = {}): Files => ({
  [`keys/${service}.json`]: JSON.stringify({ ...KEYS, ...more }),
})
const credentials = (title: string, keys: object = KEYS): Files => ({
  [`services/${title}/credentials.json`]: JSON.stringify({
    title,
    secret: 'secret',
    operator: { host: '', port: 0, fingerprint: '' },
    nats: { servers: [] },
    variables: {},
    keys,
  }),
})

const LOG_FOLDERS = { 'controller/head': '', 'key-uses/head': '', 'kms/head': '' }
const WHOLE = { ...LOG_FOLDERS, ...keyFile('region'), ...keyFile('controller'), ...keyFile('client-proxy') }

/** The names of the logs in a folder, or the code of the failure. */
const logsIn = async (root: string, regionRoot?: string) => {
  const found = await storedLogs(root, { hkdfSha256: (key) => key }, regionRoot)
  return E.isLeft(found) ? found.left.code : found.right.logs.map(({ identity }) => identity)
}
const logsWith = (t: ExecutionContext, files: Files) => logsIn(folderWith(t, files))

test('the logs of a data folder are found through their key files', async (t) => {
  t.deepEqual(await logsWith(t, WHOLE), ['controller', 'kms', 'key-uses'])
})

for (const service of ['controller', 'client-proxy', 'region']) {
  test(`damaged or missing keys of ${service} give a failure, so that its log is not skipped`, async (t) => {
    for (const damaged of ['', '{"signing', '{}'])
      t.is(await logsWith(t, { ...WHOLE, [`keys/${service}.json`]: damaged }), 'KeysUnreadable')
    const root = folderWith(t, WHOLE)
    rmSync(join(root, `keys/${service}.json`))
    t.is(await logsIn(root), 'KeysUnreadable')
  })
}

test('a log whose folder is missing is listed only if a key file says that it existed', async (t) => {
  t.deepEqual(await logsWith(t, { ...keyFile('region'), ...keyFile('client-proxy') }), [])
  const named = { ...keyFile('region', { logs: ['s3'] }), ...keyFile('client-proxy', { logs: ['key-uses'] }) }
  t.deepEqual(await logsWith(t, named), ['s3', 'key-uses'])
})

test('logs that a service left behind when it moved to another host are not listed', async (t) => {
  t.deepEqual(await logsWith(t, { ...WHOLE, 'keys/elsewhere': 'controller\nclient-proxy\n' }), ['kms'])
  t.is(await logsWith(t, { ...WHOLE, 'keys/elsewhere': 'region\n' }), 'KeptElsewhere')
})

test("the volume of one service is read with that service's credentials, and needs the volume of the region", async (t) => {
  const region = folderWith(t, { 'kms/head': '', ...credentials('region') })
  const controller = folderWith(t, { ...LOG_FOLDERS, ...credentials('controller') })
  t.is(await logsIn(controller), 'KeptElsewhere')
  t.deepEqual(await logsIn(controller, region), ['controller', 'kms'])
  t.is(await logsIn(folderWith(t, { ...LOG_FOLDERS, ...credentials('controller', {}) }), region), 'KeysUnreadable')
})
