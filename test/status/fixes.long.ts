import { mkdir, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { temporaryFolder } from '../support/ci/machine.ts'
import { commandWith, startDockerd } from '../support/compose/dockerd.ts'
import { HSMLAB_IMAGE, makeHsmlabImage, makeNatsImage, NATS_IMAGE } from '../support/compose/images.ts'
import { read } from '../support/repository.ts'
import { hasTools, optionalTool, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'

/** The first start has these variables. The shell that runs the fixes has none of them, and does not know the project. */
const VARIABLES = `HSMLAB_STRICT=true HSMLAB_PORT=4590 HSMLAB_ALLOW_ORIGIN='http://a.test, http://b.test' HSMLAB_IMAGE=${HSMLAB_IMAGE} NATS_IMAGE=${NATS_IMAGE}`
/** The second outage. Every service depends on this server. */
const OTHER = 'nats-us-east-1b'

const startLab = async (t: ExecutionContext, tool: 'compose v2' | 'docker-compose') => {
  const compose = optionalTool(t, tool)
  const dockerd = compose === undefined ? undefined : await startDockerd(t)
  if (compose === undefined || dockerd === undefined || !hasTools(t, 'nats-server')) return undefined
  await makeNatsImage(dockerd, toolOf(t, 'nats-server'), toolOf(t, 'busybox'))
  await makeHsmlabImage(dockerd, toolOf(t, 'busybox'))
  const folder = await temporaryFolder(t)
  await writeFile(join(folder, 'docker-compose.yml'), read('docker-compose.yml'))
  // docker-compose 1.29 checks that each build context exists.
  await mkdir(join(folder, 'scripts'))
  await symlink(compose, join(folder, 'scripts/compose'))
  const bash = commandWith(toolOf(t, 'bash'), dockerd.env, folder)
  const type = async (line: string) => (await bash('-c', line.replaceAll('docker compose ', 'scripts/compose '))).text
  t.teardown(() => type('docker compose -p lab down --timeout 1 --volumes').then(() => undefined))
  await type(`${VARIABLES} docker compose -p lab up --detach --no-build`)

  const idOf = (service: string) => `$(docker ps -aq -f label=com.docker.compose.service=${service})`
  const hsmlab = (args: string) => type(`docker exec ${idOf('operator')} hsmlab ${args} || true`)
  const causes = async () => {
    const text = await hsmlab('status --json')
    const { diagnosis } = (text.startsWith('{') ? JSON.parse(text) : {}) as Partial<InstanceStatus>
    return diagnosis?.causes.map(({ components }) => components.join()).toSorted()
  }
  /** The state and the settings of each container. */
  const containers = async () => {
    const format =
      '{{index .Config.Labels "com.docker.compose.service"}} {{.State.Status}} {{.Config.Image}} {{.HostConfig.PortBindings}}'
    const each = `{{range .Config.Env}}{{printf "%q" .}}{{"\\t"}}{{end}}{{range $name, $_ := .NetworkSettings.Networks}}{{$name}}{{end}}`
    const lines = (await type(`docker inspect -f '${format}{{"\\t"}}${each}' $(docker ps -aq)`)).trim().split('\n')
    return lines.map((line) => line.split('\t').toSorted().join(' ')).toSorted()
  }
  return {
    type,
    hsmlab,
    containers,
    docker: (action: string, service: string) => type(`docker ${action} ${idOf(service)}`),
    untilOutages: (...names: string[]) => until(causes, (seen) => seen?.join() === names.toSorted().join()),
    /** The command that status prints below `advice`, in the outage whose text starts with `outage`. */
    printed: async (outage: string, advice: string) => {
      const command = async () => {
        const own = (await hsmlab('status')).split('Outage: ').find((each) => each.startsWith(outage))
        return new RegExp(`${advice}.*:\\n +(.*)`).exec(own ?? '')?.[1] ?? ''
      }
      return until(command, (seen) => seen !== '')
    },
  }
}

const SERVER = 'The NATS server nats-us-east-1c'
const CASES = [
  ['kill', 'controller', 'Start its'],
  ['rm --force', 'region', 'Start its'],
  ['pause', 'client-proxy', 'is paused'],
  ['network disconnect lab_programs', 'client-proxy', 'Replace its'],
  ['network disconnect lab_region', 'controller', 'Replace its'],
  ['network disconnect lab_control', 'operator', 'Replace its', 'The operator'],
  ['kill', 'nats-us-east-1c', 'Restart a', SERVER],
  ['pause', 'nats-us-east-1c', 'Restart a', SERVER],
  ['rm --force', 'nats-us-east-1c', 'Replace a', SERVER],
  ['network disconnect lab_region', 'nats-us-east-1c', 'Replace', SERVER],
] as const

for (const tool of ['compose v2', 'docker-compose'] as const)
  test.serial(`under ${tool}, each fix of status ends its own outage, and changes nothing else`, async (t) => {
    const lab = await startLab(t, tool)
    if (lab === undefined) return
    const { type, hsmlab, containers, docker, untilOutages, printed } = lab
    await untilOutages()
    const during = async (title: string, run: () => Promise<unknown>) => {
      t.log(title)
      const before = await containers()
      await run()
      await untilOutages(OTHER).catch(async () => t.fail(`${title}\n${await hsmlab('status')}`))
      t.deepEqual(await containers(), before, title)
    }

    await docker('pause', OTHER)
    await during('beside a paused server', async () => {
      await docker('kill', 'client-proxy')
      await type(await printed('client-proxy', 'Start its'))
    })
    await docker('kill', OTHER)
    for (const [action, service, advice, outage = service] of CASES)
      await during(`${action} ${service}`, async () => {
        await docker(action, service)
        await type(await printed(outage, advice))
      })

    await during('an injected fault', async () => {
      await hsmlab('chaos cut proxy --from audit')
      await hsmlab('chaos pause-service proxy')
      await hsmlab((await printed('client-proxy', 'End the')).replace('hsmlab ', ''))
    })

    await during('an emptied volume', async () => {
      await docker('stop', 'region')
      await type(`docker run --rm -v lab_region:/data --entrypoint sh ${NATS_IMAGE} -c 'rm -r /data/*'`)
      await type(await printed('region', 'Start its'))
      const log = await printed('region', 'read its log')
      const refill = async () => /again with: ([\w -]+)/.exec(await type(log))?.[1] ?? ''
      await type(await until(refill, (command) => command !== ''))
      const outage = 'region is down. The volume region is empty'
      const steps = ['Stop the', 'accept the loss', 'Then start'].map((advice) => printed(outage, advice))
      await type((await Promise.all(steps)).join(' && '))
    })
    t.like(JSON.parse(await hsmlab('status --json')), { strict: true })
  })
