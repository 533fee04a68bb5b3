import { once } from 'node:events'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { freePorts } from '../support/free-ports.ts'
import { until } from '../support/until.ts'
import { bin, makeHome, startInstance, USER1 } from '../support/instance.ts'
import { killGroup, launch } from '../support/run.ts'

type Health = Readonly<{ status: string; missing: ReadonlyArray<string> }>

const statusOf = async (url: string): Promise<number> => {
  try {
    const answer = await fetch(url)
    await answer.text()
    return answer.status
  } catch {
    return 0
  }
}

test.serial('the first call after /health returns 200 can create a key', async (t) => {
  const home = await makeHome(t)
  const [port] = await freePorts(1)
  const child = launch(NODE, [bin('hsmlab'), 'up', '--data', home.data, '--port', String(port)])
  const ended = once(child, 'exit')
  t.teardown(async () => {
    killGroup(child)
    await ended
  })
  const statuses = new Set<number>()
  await until(
    async () => {
      const status = await statusOf(`http://127.0.0.1:${port}/health`)
      statuses.add(status)
      return status
    },
    (status) => status === 200,
  )
  t.true([...statuses].every((status) => [0, 503, 200].includes(status)))
  const args = ['key', 'generate-symmetric', 'aes', '--label', 'first', '--key-length-bytes', '32']
  const created = await home.cloudhsmCli(USER1, ...args)
  t.is(created.status, 0, created.text)
})

test.serial('/health reports the cause while too few HSMs serve, and recovers after the repair', async (t) => {
  const instance = await startInstance(t)
  const { endpoint } = instance.ready
  const zones = ['us-east-1a', 'us-east-1b']
  for (const zone of zones) await instance.hsmlab('chaos', 'kill-az', zone)
  await until(
    () => statusOf(`${endpoint}/health`),
    (status) => status === 503,
  )
  const health = (await (await fetch(`${endpoint}/health`)).json()) as Health
  t.true(health.missing.length > 0)
  t.is(await statusOf(`${endpoint}/_localstack/health`), 503)
  await instance.hsmlab('chaos', 'heal')
  await until(
    () => statusOf(`${endpoint}/health`),
    (status) => status === 200,
  )
  t.regex(await (await fetch(endpoint)).text(), new RegExp(instance.ready.clusters[0]!.clusterId))
})

test.serial('with --empty, 200 means that the endpoint is ready', async (t) => {
  const instance = await startInstance(t, { args: ['--empty'] })
  t.is(await statusOf(`${instance.ready.endpoint}/health`), 200)
})
