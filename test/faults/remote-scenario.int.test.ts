import { readFile, writeFile } from 'node:fs/promises'
import { request } from 'node:http'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import type { Report } from '@hsmlab/scenario'
import { temporaryFolder } from '../support/ci/machine.ts'
import { bin, startInstance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

const scenario = (tool: string): string => `name: remote
duration: 2s
strict: false
setup: { users: [{ name: bob }] }
load: [{ name: signers, kind: sign-p256, rate: 10/s }]
timeline:
  - { at: 0s, fault: kill-az, zone: zone-1, for: 1s }
  - { at: 0s, do: run, command: '${tool} --module "$HSMLAB_PKCS11_MODULE" -l -p user1:password1 --keygen --private --sensitive --key-type AES:32' }
  - { at: 1s, do: create-hsm, zone: zone-2 }
  - { at: 1s, do: wait-until-agreed }
assertions: [{ successRate: { atLeast: 100% } }, { hsms: { active: 4 } }, { audit: complete }, { replay: verifies }]
`

test('a scenario and its commands need only the URL, token and CA of a remote instance', async (t) => {
  const tool = requireTool(t, 'pkcs11-tool')
  if (tool === undefined) return
  const instance = await startInstance(t)
  const cwd = await temporaryFolder(t)
  await writeFile(`${cwd}/remote.yaml`, scenario(tool))
  const { HSMLAB_API_URL = '', HSMLAB_API_TOKEN } = instance.env
  const remote = { HSMLAB_URL: HSMLAB_API_URL.replace('http:', 'https:'), HSMLAB_CA: `${instance.data}/consoleCA.crt` }
  const env = { ...process.env, ...remote, HSMLAB_API_TOKEN }
  const result = await run(NODE, [bin('hsmlab'), 'chaos', 'run', 'remote.yaml'], { cwd, env })
  t.is(result.status, 0, result.text)
  t.is((await instance.status()).clusters[0]?.hsms.length, 4)
  const report = JSON.parse(await readFile(`${cwd}/hsmlab-reports/remote.json`, 'utf8')) as Report
  t.like(
    report.promises.find(({ id }) => id === 'P5'),
    { verdict: 'not checked' },
  )
})

test("the console's port forwards only to the instance's own sockets, and only with the token", async (t) => {
  const { HSMLAB_API_URL = '', HSMLAB_API_TOKEN = '' } = (await startInstance(t)).env
  const statusOf = (path: string, token: string): Promise<number | undefined> =>
    new Promise((resolve, reject) => {
      const headers = { host: new URL(HSMLAB_API_URL).host, authorization: `Bearer ${token}` }
      request(HSMLAB_API_URL, { method: 'CONNECT', path, headers })
        .on('connect', ({ statusCode }, socket) => {
          socket.destroy()
          resolve(statusCode)
        })
        .on('error', reject)
        .end()
    })
  t.is(await statusOf('pkcs11', HSMLAB_API_TOKEN), 200)
  t.is(await statusOf('pkcs11', 'another-token'), 401)
  t.is(await statusOf(new URL(HSMLAB_API_URL).host, HSMLAB_API_TOKEN), 404)
})
