import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { serveLocal } from '@hsmlab/operator-api'
import { connectToInstance, listenOnUnixSocket, writeInstanceFile } from '../../src/local/index.ts'

test('the socket of a data folder is found where the folder is mounted', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-mounted-'))
  t.teardown(() => rmSync(folder, { recursive: true, force: true }))
  const listening = await listenOnUnixSocket(join(folder, 'control.sock'), (connection) =>
    serveLocal({}, { handlers: {}, ended: () => {} }, connection),
  )
  if (E.isLeft(listening)) return t.fail(listening.left._tag)
  t.teardown(listening.right.close)
  const onHost = (name: string): string => join('/folder/of/the/host', name)
  await writeInstanceFile(folder, {
    version: 1,
    pid: process.pid,
    controlSocket: onHost('control.sock'),
    clientSocket: onHost('client.sock'),
    pkcs11Socket: onHost('pkcs11.sock'),
    endpoint: 'http://127.0.0.1:4580',
    region: 'us-east-1',
  })
  const found = await connectToInstance(folder, ({ controlSocket }) => controlSocket, {})
  if (E.isLeft(found)) return t.fail(found.left.message)
  found.right.close()
  const other = await connectToInstance(folder, ({ clientSocket }) => clientSocket, {})
  t.is(E.isLeft(other) ? other.left.code : '', 'NotRunning')
  t.regex(E.isLeft(other) ? other.left.message : '', /runs on .* but its client proxy is down/)
})
