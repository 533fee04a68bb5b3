import { mkdtempSync, rmSync } from 'node:fs'
import { request } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { freePort } from '@hsmlab/adapter-nats/testing'
import type { ControlMethods, LocalHandlers } from '@hsmlab/operator-api'
import { memoryLogger } from '@hsmlab/ports/memory'
import { serveConsole } from '../src/operator/serve-console.ts'

const status = async () => E.left({ code: 'Reached', message: 'The route answers.' })

/** Requests the route like a browser that reaches the console through another port. */
const ask = (port: number, host: string, token: string): Promise<string> =>
  new Promise((resolve, reject) => {
    const headers = { host, authorization: `Bearer ${token}` }
    const asked = request({ host: '127.0.0.1', port, path: '/door', method: 'POST', headers }, (response) => {
      let text = ''
      response.setEncoding('utf8').on('data', (part: string) => (text += part))
      response.on('end', () => resolve(text))
    })
    asked.on('error', reject)
    asked.end('{"id":1,"method":"status","params":{}}')
  })

test('a console in a container reports the address that its host has published', async (t) => {
  const root = mkdtempSync(join(tmpdir(), 'hsmlab-console-'))
  t.teardown(() => rmSync(root, { recursive: true, force: true }))
  const port = await freePort()
  const served = await serveConsole(
    { root, version: '0.3.0', logger: memoryLogger() },
    { port, isChosen: true, publishedAt: 'http://127.0.0.1:4581' },
    {
      status,
    } as unknown as LocalHandlers<ControlMethods>,
  )
  if (E.isLeft(served)) return t.fail(served.left._tag)
  t.teardown(served.right.close)
  t.is(served.right.url, 'http://127.0.0.1:4581/')
  const code = served.right.link(false).replace('http://127.0.0.1:4581/#code=', '')
  const token = await (await fetch(`http://127.0.0.1:${port}/login`, { method: 'POST', body: code })).text()
  t.regex(await ask(port, '127.0.0.1:4581', token), /The route answers/)
  t.regex(await ask(port, 'operator:4581', token), /answers at 127\.0\.0\.1/)
})
