import { rm } from 'node:fs/promises'
import { availableParallelism } from 'node:os'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { builtContext, makeNodeImage, NODE_IMAGE } from '../support/compose/images.ts'
import { openTerminal } from '../support/compose/terminal.ts'
import { killGroup, launch } from '../support/run.ts'
import { toolOf } from '../support/tools.ts'

/** Returns a function that runs commands in a clone whose image is built, or `undefined` if the test was skipped. */
const builtClone = async (t: ExecutionContext): Promise<((lines: string) => Promise<string>) | undefined> => {
  const terminal = await openTerminal(t, { NODE_IMAGE })
  if (terminal === undefined) return undefined
  await makeNodeImage(terminal.dockerd, toolOf(t, 'busybox'))
  const clone = builtContext()
  t.teardown(() => rm(clone, { recursive: true, force: true }))
  await terminal.type(clone, 'docker compose build')
  return (lines) => terminal.type(clone, lines)
}

const UP = 'docker compose up --wait || { docker compose logs --tail 8; exit 1; }'
const RESTARTS = "docker inspect --format '{{.RestartCount}}' $(docker ps --quiet) | sort --unique"

test.serial('docker compose up --wait succeeds while every core is busy', async (t) => {
  const type = await builtClone(t)
  if (type === undefined) return
  for (let each = 0; each < 2 * availableParallelism(); each += 1) {
    const spinning = launch(NODE, ['-e', 'for (;;);'])
    t.teardown(() => killGroup(spinning))
  }
  await type(UP)
  t.is(await type(RESTARTS), '0\n')
  t.regex(await type('docker compose exec -T operator hsmlab status'), /All HSMs hold the same keys/)
})

test.serial('services that start while NATS is unresponsive wait for it instead of exiting', async (t) => {
  const type = await builtClone(t)
  if (type === undefined) return
  const nats = 'nats-us-east-1a nats-us-east-1b nats-us-east-1c'
  await type(`docker compose up --wait ${nats} && docker compose pause ${nats}`)
  await type('docker compose up --detach --no-deps hsm-node-us-east-1a controller')
  await type("until docker compose logs hsm-node-us-east-1a | grep -q 'waiting for NATS'; do sleep 1; done")
  await type(`docker compose unpause ${nats}`)
  await type('until [ -z "$(docker ps --quiet --filter health=unhealthy)" ]; do sleep 1; done')
  await type(UP)
  t.is(await type(RESTARTS), '0\n')
})
